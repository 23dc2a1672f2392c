package datapunk.lake.formats.scrobbles;

import datapunk.lake.formats.TimestampParser;
import datapunk.lake.model.Feed;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the files of all tools that export from Last.fm have in common. */
final class LastFm {
    static final Feed FEED = new Feed("lastfm", Feed.Precision.SECOND, false);

    /** A time as Last.fm shows it, in UTC. */
    static final Pattern WRITTEN_TIME = Pattern.compile("(\\d\\d?) ([A-Z][a-z]{2}) (\\d{4}),? (\\d\\d?):(\\d\\d)");

    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

    private LastFm() {}

    /** The milliseconds of a Unix time, or of a time such as {@code 13 Jun 2025 00:55}. */
    static OptionalLong time(String text) {
        OptionalLong exact = TimestampParser.millis(text);
        if (exact.isPresent()) {
            return exact;
        }
        Matcher written = WRITTEN_TIME.matcher(text);
        if (!written.matches()) {
            return OptionalLong.empty();
        }
        try {
            var time = LocalDateTime.of(
                    Integer.parseInt(written.group(3)),
                    MONTHS.indexOf(written.group(2)) + 1,
                    Integer.parseInt(written.group(1)),
                    Integer.parseInt(written.group(4)),
                    Integer.parseInt(written.group(5)));
            return OptionalLong.of(1000 * time.toEpochSecond(ZoneOffset.UTC));
        } catch (DateTimeException _) {
            return OptionalLong.empty();
        }
    }
}
