package datapunk.lake.formats.time;

import datapunk.lake.formats.ReadOptions;

/** What the import report says when the dates of a file fit several orders. */
public final class DateOrderGuess {
    /** The sentence for a requested order that does not fit the dates. */
    public static final String IMPOSSIBLE = "--date-order had no effect: the dates cannot be in that order.";

    private DateOrderGuess() {}

    /** The sentences for a file that was read in this order. */
    public static String sentence(ReadOptions.DateOrder assumed) {
        return "The date order is ambiguous; assumed "
                + switch (assumed) {
                    case DMY -> "day first (dmy). Use --date-order mdy or ymd";
                    case MDY -> "month first (mdy). Use --date-order dmy or ymd";
                    case YMD -> "year first (ymd). Use --date-order dmy or mdy";
                }
                + " to change it.";
    }
}
