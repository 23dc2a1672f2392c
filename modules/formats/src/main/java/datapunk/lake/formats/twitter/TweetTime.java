package datapunk.lake.formats.twitter;

import datapunk.lake.formats.TimestampParser;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the two ways in which archives write the time of a post. */
final class TweetTime {
    private static final Pattern WITH_NAMES =
            Pattern.compile("\\w{3} (\\w{3}) (\\d\\d) (\\d\\d:\\d\\d:\\d\\d [+-]\\d{4}) (\\d{4})");
    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    /** Monthly files write midnight for all posts before this day. */
    private static final String FIRST_TIMED_DAY = "2010-11-05";

    private TweetTime() {}

    /** The milliseconds of {@code Tue Apr 07 10:28:04 +0000 2020} or {@code 2016-05-03 05:21:50 +0000}. */
    static OptionalLong millis(String text) {
        Matcher parts = WITH_NAMES.matcher(text);
        if (!parts.matches()) {
            return TimestampParser.millis(text);
        }
        int month = MONTHS.indexOf(parts.group(1)) + 1;
        return TimestampParser.millis(
                parts.group(4) + (month < 10 ? "-0" : "-") + month + "-" + parts.group(2) + " " + parts.group(3));
    }

    /** Whether it gives only the date. */
    static boolean isDate(String text) {
        return text.endsWith(" 00:00:00 +0000") && text.compareTo(FIRST_TIMED_DAY) < 0;
    }
}
