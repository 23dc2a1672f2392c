package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.health.CalendarDay;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The times of one file. Real exports show that steps, distance, heart rate and workouts are in UTC, while sleep, weight and
 * the JSON file of calories have the time on the user's clock. Times are passed as the milliseconds they would have in UTC.
 */
final class FitbitTimes {
    static final Feed FEED = Feed.measured("fitbit");

    /** The copies have their own feed, because values within one feed add up where they differ. */
    static final Feed CSV = Feed.measured("fitbit.csv");

    /** Stands for a text that is no time. */
    static final long INVALID = Long.MIN_VALUE;

    static final long MINUTE = 60_000;

    /** Measurements at the time on the user's clock, which queries count on their date. */
    private static final Feed LOCAL = Feed.measured("fitbit.local");

    /** Measurements in a zone that the user chose. They need not line up with their CSV copies. */
    private static final Feed CONVERTED = Feed.measured("fitbit.converted");

    private static final Feed DAYS = CalendarDay.feed("fitbit.day");
    private static final String PATTERN = "00/00/00 00:00:00";

    private final Sink sink;
    private final ZonelessTimes zoneless;
    private final Optional<ZoneId> zoneOfUtcTimes;
    private String reported = "";
    private long previous = Long.MIN_VALUE;

    /** The zone option is meant for the local times of an export. It changes UTC times only in a file imported by itself. */
    FitbitTimes(Content content, Sink sink) {
        this.sink = sink;
        this.zoneless = new ZonelessTimes(content.options(), sink);
        this.zoneOfUtcTimes = content.options().zone().filter(_ -> content.isAlone());
    }

    /** The time of {@code 12/31/17 16:42:00} or of an ISO text without a zone, or {@link #INVALID}. */
    static long parse(String text) {
        if (text.length() != PATTERN.length() || text.charAt(2) != '/') {
            return text.indexOf('-') > 0 ? TimestampParser.millis(text).orElse(INVALID) : INVALID;
        }
        for (int i = 0; i < PATTERN.length(); i++) {
            char c = text.charAt(i);
            if (PATTERN.charAt(i) == '0' ? c < '0' || c > '9' : c != PATTERN.charAt(i)) {
                return INVALID;
            }
        }
        try {
            return 1000
                    * LocalDateTime.of(
                                    2000 + two(text, 6),
                                    two(text, 0),
                                    two(text, 3),
                                    two(text, 9),
                                    two(text, 12),
                                    two(text, 15))
                            .toEpochSecond(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            return INVALID;
        }
    }

    private static int two(String digits, int at) {
        return (10 * (digits.charAt(at) - '0')) + digits.charAt(at + 1) - '0';
    }

    /** A counter covers the minute that starts at its time. Phones also report counts at other instants. */
    static Span span(ObservationKind kind, long time) {
        return kind.isCounter() && time % MINUTE == 0 ? Span.between(time, time + MINUTE) : Span.at(time);
    }

    /** The resting heart rate of the date of a time. */
    static MeasurementRecord resting(long time, double value, long position) {
        long start = Math.floorDiv(time, Fix.DAY) * Fix.DAY;
        return new MeasurementRecord(
                DAYS, ObservationKind.RESTING_HEART_RATE, Span.between(start, start + Fix.DAY), value, null, position);
    }

    /** The instant of a time that Fitbit writes in UTC. */
    long utc(long time) {
        if (zoneOfUtcTimes.isPresent()) {
            report("Fitbit writes these times in UTC, but they were read in the zone that you chose.");
            return inSeries(time, zoneOfUtcTimes.get());
        }
        report("The times of steps, distance, heart rate and workouts have no zone and were read as UTC, as Fitbit"
                + " writes them. --zone changes this only for a file that is imported by itself.");
        return time;
    }

    /** A measurement at a time that Fitbit writes in UTC. */
    MeasurementRecord atUtc(ObservationKind kind, long time, double value, long position) {
        Feed feed = zoneOfUtcTimes.isPresent() ? CONVERTED : FEED;
        return new MeasurementRecord(feed, kind, span(kind, utc(time)), value, null, position);
    }

    /** A measurement at a time on the user's clock. */
    MeasurementRecord atLocal(ObservationKind kind, long time, double value, long position) {
        Optional<ZoneId> zone = zoneless.requested();
        if (zone.isPresent()) {
            return new MeasurementRecord(
                    CONVERTED, kind, span(kind, inSeries(time, zone.get())), value, null, position);
        }
        report("Calories and weight have local times without a zone, and count on the dates in the files. Use"
                + " --zone to convert them.");
        return new MeasurementRecord(LOCAL, kind, span(kind, time), value, null, position);
    }

    /** The span of an item on the user's clock. Adds its offset from UTC, or marks it for conversion on display. */
    Span local(long start, long end, AttributesBuilder attributes) {
        long instant = zoneless.local(start, attributes);
        Optional<ZoneId> zone = zoneless.requested();
        if (zone.isEmpty()) {
            return Span.between(start, end);
        }
        attributes.putJson("utcOffsetMinutes", Long.toString((start - instant) / MINUTE));
        return Span.between(instant, Math.max(instant, WallClock.toInstant(end, zone.get())));
    }

    private long inSeries(long time, ZoneId zone) {
        previous = WallClock.toInstant(time, zone, previous);
        return previous;
    }

    private void report(String sentence) {
        if (!sentence.equals(reported)) {
            reported = sentence;
            sink.assumed(sentence);
        }
    }
}
