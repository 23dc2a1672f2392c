package datapunk.lake.timeline.stated;

import java.util.Locale;

/** The rules that decide what becomes of a stay or move that a source states, in the order in which they are tried. */
public enum Rule {
    PART_OF_STAY(false, "A stay within another one of the same source, such as a shop in a mall, is a part of it."),
    SHORT_STOP(false, "Who stays for less than ten minutes makes a stop on the way."),
    SAME_STAY(true, "If points or another source tell of the same stay too, it is one stay."),
    POINTS_ELSEWHERE(false, "If most points of that time are elsewhere, they are right."),
    NO_TIME_LEFT(false, "Nobody is at two places at once: stays that points tell of come first."),
    STATED_STAY(true, "A stay that only one source states is shown as it is stated."),
    STATED_MOVE(true, "A reported move is shown with its travel mode."),
    POINTS_ON_THE_WAY(false, "If the reported mode is unknown or impossible, the points decide how you travelled."),
    IMPOSSIBLE_MODE(true, "If the reported mode is impossible and there are no points, the move gets a possible one."),
    NO_ROUTE(false, "A move is not shown if neither points nor its source say where it went."),
    DURING_STAY(false, "A move during a stay did not leave the place.");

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
