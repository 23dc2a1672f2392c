package datapunk.lake.timeline.stated;

import java.util.Locale;

/** The rules that decide what becomes of a stay or move that a source states, in the order in which they are tried. */
public enum Rule {
    PART_OF_STAY(
            false, "A stay inside another stay from the same source, such as a shop in a mall, is merged into it."),
    SHORT_STOP(false, "A stay of less than ten minutes counts as a stop during a move."),
    SAME_STAY(true, "A stay that is also found in the points or in another source is shown once."),
    POINTS_ELSEWHERE(false, "A reported stay is ignored if most points from that time are elsewhere."),
    NO_TIME_LEFT(false, "If stays overlap, those derived from points take priority."),
    STATED_STAY(true, "A stay reported by only one source is shown as reported."),
    STATED_MOVE(true, "A reported move is shown with its travel mode."),
    POINTS_ON_THE_WAY(
            false, "If the reported mode is unknown or impossible, the travel mode is derived from the points."),
    IMPOSSIBLE_MODE(true, "If the reported mode is impossible and there are no points, a plausible mode is used."),
    NO_ROUTE(false, "A move is hidden if neither the points nor its source provide a route."),
    DURING_STAY(false, "A move during a stay is treated as part of that stay.");

    private final boolean shown;
    private final String text;

    Rule(boolean shown, String text) {
        this.shown = shown;
        this.text = text;
    }

    /** Whether what is stated can be seen, by itself or as a part of something. */
    public boolean isShown() {
        return shown;
    }

    /** The rule in one sentence. */
    public String text() {
        return text;
    }

    /** Its name in SQL and the API, which never changes. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
