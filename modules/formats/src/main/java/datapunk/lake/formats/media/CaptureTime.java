package datapunk.lake.formats.media;

import datapunk.lake.formats.TimestampParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Chooses among the times in a media file the one at which it was taken, and finds its offset from UTC. */
final class CaptureTime {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    /** By how much the last GPS time may differ from the camera's clock. */
    private static final long TOLERANCE = 5 * MINUTE;
    /** The offsets in use that are not whole hours, in minutes. */
    private static final Set<Integer> FRACTIONAL =
            Set.of(-570, -210, -150, 210, 270, 330, 345, 390, 525, 570, 630, 765, 825);

    private static final OptionalInt ZERO = OptionalInt.of(0);
    /** Elsewhere an offset of zero is what programs write when they do not know the zone. */
    private static final Set<Source> MEAN_ZERO =
            Set.of(Source.EXIF_ORIGINAL, Source.EXIF_DIGITIZED, Source.VIDEO_CREATED, Source.GPS, Source.MODIFIED);

    /** Where a time comes from, the most reliable first. */
    enum Source {
        EXIF_ORIGINAL,
        XMP_ORIGINAL,
        IPTC_CREATED,
        VIDEO_CREATED,
        EXIF_DIGITIZED,
        XMP_DIGITIZED,
        IPTC_DIGITIZED,
        PNG_CREATED,
        /** UTC by specification. */
        VIDEO_HEADER,
        /** UTC by specification. */
        GPS,
        MODIFIED,
        FILE_NAME,
        /** Some phones name their files in UTC. */
        FILE_NAME_UTC
    }

    /**
     * A time in the file.
     *
     * @param clock milliseconds that the clock showed, as if it were in UTC
     * @param offset minutes from UTC, if known
     */
    record Time(Source source, long clock, OptionalInt offset, boolean isDateOnly) {
        /** Whether the clock is in UTC, so that the offset says nothing about the local time. */
        boolean isUtc() {
            return source == Source.VIDEO_HEADER || source == Source.GPS || source == Source.FILE_NAME_UTC;
        }

        /** Whether it is from the name of the file, not from its content. */
        boolean isFromName() {
            return source == Source.FILE_NAME || source == Source.FILE_NAME_UTC;
        }
    }

    private final List<Time> times = new ArrayList<>();

    /** Adds an instant in UTC milliseconds. */
    void add(Source source, long instant) {
        times.add(new Time(source, instant, OptionalInt.of(0), false));
    }

    /** Adds the clock time in the name of the file. */
    void addFromName(Source source, long clock, boolean isDateOnly) {
        times.add(new Time(source, clock, source == Source.FILE_NAME_UTC ? ZERO : OptionalInt.empty(), isDateOnly));
    }

    /** Adds a time such as {@code 2021:07:04 18:15:00} or one of ISO 8601. Zeros and blanks stand for none. */
    void add(Source source, String text) {
        var parser = new TimestampParser();
        if (parse(text, parser)) {
            // IPTC requires an offset, so programs that do not know it write zero.
            boolean isFiller =
                    parser.offsetMinutes() == 0 && (source == Source.IPTC_CREATED || source == Source.IPTC_DIGITIZED);
            times.add(new Time(
                    source,
                    parser.millis() + parser.offsetMinutes() * MINUTE,
                    parser.hasZone() && !isFiller ? OptionalInt.of(parser.offsetMinutes()) : OptionalInt.empty(),
                    text.strip().length() == 10));
        }
    }

    /** The milliseconds of such a text, if it is a time. */
    static OptionalLong millis(String text) {
        var parser = new TimestampParser();
        return parse(text, parser) ? OptionalLong.of(parser.millis()) : OptionalLong.empty();
    }

    private static boolean parse(String text, TimestampParser parser) {
        String time = text.strip();
        if (time.length() < 10) {
            return false;
        }
        String date = time.substring(0, 10).replace(':', '-').replace('/', '-').replace('.', '-');
        return date.charAt(4) == '-' && parser.parse(date + time.substring(10));
    }

    /** Whether Exif has the capture time with its own offset or one from the GPS time, which no other field outranks. */
    boolean isCertain() {
        return times.stream()
                .filter(time -> time.source() == Source.EXIF_ORIGINAL)
                .anyMatch(time -> time.offset().isPresent()
                        || times.stream()
                                .anyMatch(gps -> gps.source() == Source.GPS
                                        && offsetFrom(gps, time).isPresent()));
    }

    /** The time at which it was taken, with the offset that any of the other times shows for it. */
    Optional<Time> best() {
        times.sort(Comparator.comparing(Time::source));
        return times.stream().findFirst().map(this::withTimeOfDay).map(this::withOffset);
    }

    private Time withTimeOfDay(Time time) {
        if (!time.isDateOnly()) {
            return time;
        }
        return times.stream()
                .filter(other -> !other.isDateOnly() && other.source() != Source.MODIFIED)
                .filter(other -> Math.floorDiv(other.clock(), DAY) == Math.floorDiv(time.clock(), DAY))
                .findFirst()
                .orElse(time);
    }

    private Time withOffset(Time time) {
        if (time.offset().isPresent() || time.isDateOnly()) {
            return time;
        }
        // The GPS time is measured, while editors write their own zone, or zero, beside the camera's time.
        return times.stream()
                .sorted(Comparator.comparing(other -> other.source() != Source.GPS))
                .flatMapToInt(other -> offsetFrom(other, time).stream())
                .mapToObj(offset -> new Time(time.source(), time.clock(), OptionalInt.of(offset), false))
                .findFirst()
                .orElse(time);
    }

    private static OptionalInt offsetFrom(Time other, Time time) {
        OptionalInt offset = other.isUtc()
                ? offsetOf(time.clock() - other.clock())
                : Math.abs(time.clock() - other.clock()) < 1000 ? other.offset() : OptionalInt.empty();
        return offset.equals(ZERO) && !MEAN_ZERO.contains(other.source()) ? OptionalInt.empty() : offset;
    }

    /** The offset in use on earth that is near this difference in milliseconds. An old GPS fix has none. */
    private static OptionalInt offsetOf(long difference) {
        long minutes = Math.round(difference / (15.0 * MINUTE)) * 15;
        boolean exists =
                minutes >= -12 * 60 && minutes <= 14 * 60 && (minutes % 60 == 0 || FRACTIONAL.contains((int) minutes));
        return exists && Math.abs(difference - minutes * MINUTE) <= TOLERANCE
                ? OptionalInt.of((int) minutes)
                : OptionalInt.empty();
    }
}
