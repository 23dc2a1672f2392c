package datapunk.lake.cache.pages;

/** Why a result is suggested. The learned model stores the numbers, so new rules go to the end. */
public enum PageRule {
    /** The user goes on paging through the days in the same direction. */
    NEXT_DAY(.8),
    /** The user goes to a day beside the open one. */
    ADJACENT_DAY(.4),
    /** The user opens the first day of the open trip. */
    FIRST_DAY_OF_TRIP(.25),
    /** The user opens another day of the open trip. */
    DAY_OF_TRIP(.16),
    /** The user opens today after the start page. */
    TODAY(.3),
    /** The user needs a result again that a change has invalidated. */
    INVALIDATED(.4),
    /** The user moves the map. */
    PAN(.3),
    /** The user zooms in. */
    ZOOM_IN(.4),
    /** The user zooms out. */
    ZOOM_OUT(.25);

    private final double prior;

    PageRule(double prior) {
        this.prior = prior;
    }

    /** The probability before anything is learned. */
    double prior() {
        return prior;
    }
}
