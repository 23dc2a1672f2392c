package datapunk.lake.formats.time;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.Shape;
import java.time.ZoneId;
import java.util.Optional;
import java.util.OptionalLong;
import org.locationtech.jts.geom.Coordinate;

/**
 * Applies the rule of docs/using/timeline.md to the times of one file that have no zone, and reports what it assumes. Such a time
 * is passed as the milliseconds it would have in UTC. Not thread-safe.
 */
public final class ZonelessTimes {
    /** What readers without the zone option report. */
    public static final String READ_AS_UTC = "Times without a zone were read as UTC.";

    private static final String OPTION = " Use --zone to change this.";
    private static final String UTC = READ_AS_UTC + OPTION;
    private static final String BY_POSITION =
            "Local times were converted using the time zone at their location." + OPTION;
    private static final String BY_DAY =
            "Local times without a location are shown in the time zone you were in that day or, if that"
                    + " is unknown, in your current time zone." + OPTION;

    private final Optional<ZoneId> requested;
    private final Sink sink;
    private String reported = "";
    private long previous = Long.MIN_VALUE;

    /** The times of a file that is read with these options. */
    public ZonelessTimes(ReadOptions options, Sink sink) {
        this.requested = options.zone();
        this.sink = sink;
    }

    /** The zone that the user asked for. */
    public Optional<ZoneId> requested() {
        return requested;
    }

    /** The instant of a time in a format whose times are UTC by default. */
    public long utc(long time) {
        if (requested.isPresent()) {
            return inSeries(time, requested.get());
        }
        report(UTC);
        return time;
    }

    /** The flags of a position whose time went through {@link #utc(long)} unless it had a zone. */
    public int flags(boolean hasZone) {
        return hasZone || requested.isPresent() ? 0 : RecordFlags.TIME_ASSUMED_UTC;
    }

    /** The instant that a parser has just read, in a format whose times are UTC by default. */
    public long utc(TimestampParser parsed) {
        return parsed.hasZone() ? parsed.millis() : utc(parsed.millis());
    }

    /** The instant of a text, if it is one, in a format whose times are UTC by default. A date stays as it is. */
    public OptionalLong utc(String text) {
        var parser = new TimestampParser();
        if (!parser.parse(text)) {
            return OptionalLong.empty();
        }
        // Not part of the series: the start of a workout is read after its points.
        long last = previous;
        previous = Long.MIN_VALUE;
        long instant = text.indexOf(':') < 0 ? parser.millis() : utc(parser);
        previous = last;
        return OptionalLong.of(instant);
    }

    /** The instant of a wall-clock time in a track. The position is in degrees. */
    public long local(long time, double longitude, double latitude) {
        return inSeries(time, zoneAt(longitude, latitude));
    }

    /** The zone of a wall-clock time; empty if there is no position and the conversion is left to the view. */
    public Optional<ZoneId> zoneOf(Optional<Shape> position) {
        if (position.isPresent()) {
            Coordinate at = position.get().geometry().getCoordinate();
            return Optional.of(zoneAt(at.x, at.y));
        }
        if (requested.isEmpty()) {
            report(BY_DAY);
        }
        return requested;
    }

    private ZoneId zoneAt(double longitude, double latitude) {
        return requested.orElseGet(() -> {
            report(BY_POSITION);
            return WallClock.zoneAt(longitude, latitude);
        });
    }

    /** The time to store for a wall-clock time without a position. Marks the item if the view has to convert it. */
    public long local(long time, AttributesBuilder attributes) {
        Optional<ZoneId> zone = zoneOf(Optional.empty());
        if (zone.isPresent()) {
            return WallClock.toInstant(time, zone.get());
        }
        attributes.putJson("utcAssumed", "true");
        return time;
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
