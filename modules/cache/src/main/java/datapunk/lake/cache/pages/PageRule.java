package datapunk.lake.cache.pages;

/** Why a result is suggested. */
public enum PageRule {
    /** The user goes on paging through the days in the same direction. */
    NEXT_DAY(0, .8),
    /** The user goes to a day beside the open one. */
    ADJACENT_DAY(1, .4),
    /** The user opens the first day of the open trip. */
    FIRST_DAY_OF_TRIP(2, .25),
    /** The user opens another day of the open trip. */
    DAY_OF_TRIP(3, .16),
    /** The user opens today after the start page. */
    TODAY(4, .3),
    /** The user needs a result again that a change has invalidated. */
    INVALIDATED(5, .4),
    /** The user moves the map. */
    PAN(6, .3),
    /** The user zooms in. */
    ZOOM_IN(7, .4),
    /** The user zooms out. */
    ZOOM_OUT(8, .25),
    /** The user opens a map of one of the towns with most nights. */
    HOME_TOWN(9, .4);

    private final int number;
    private final double prior;

    PageRule(int number, double prior) {
        this.number = number;
        this.prior = prior;
    }

    /** Identifies the rule in the stored model, so it must not change. */
    int number() {
        return number;
    }

    /** The probability before anything is learned. */
    double prior() {
        return prior;
    }
}
