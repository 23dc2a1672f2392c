package datapunk.lake.formats.booking;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTimestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A day, or a time on it with or without an offset, as a booking writes it. */
record StatedTime(LocalDate day, Optional<LocalTime> time, Optional<ZoneOffset> offset) {
    private static final Pattern ISO = Pattern.compile("(?i)(\\d{4})-?(\\d\\d)-?(\\d\\d)"
            + "(?:[T ]+(\\d\\d?):?(\\d\\d)(?::?(\\d\\d)(?:[.,]\\d+)?)?)?"
            + " ?(?:(Z|UTC|GMT)|(?:UTC|GMT)?([-+] ?)(\\d\\d?)(?::?(\\d\\d))?Z?)?(?:\\[.*])?");
    private static final int MAX_LENGTH = 80;

    /** Parses ISO 8601, or another date whose order is certain. */
    static Optional<StatedTime> parse(String value) {
        String text = PlainText.clean(value);
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher iso = ISO.matcher(text);
        try {
            return (iso.matches() ? Optional.of(readIso(iso)) : parseWritten(text))
                    .filter(stated -> stated.day.getYear() > 1970 && stated.day.getYear() < 2200);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Parses the first of some values that can be read. */
    static Optional<StatedTime> parseFirst(String... values) {
        return Stream.of(values).flatMap(value -> parse(value).stream()).findFirst();
    }

    private static StatedTime readIso(Matcher iso) {
        IntUnaryOperator number = group -> iso.group(group) == null ? 0 : Integer.parseInt(iso.group(group));
        var day = LocalDate.of(number.applyAsInt(1), number.applyAsInt(2), number.applyAsInt(3));
        if (iso.group(4) == null) {
            return new StatedTime(day, Optional.empty(), Optional.empty());
        }
        LocalDateTime local = day.atTime(
                        number.applyAsInt(4) == 24 ? 0 : number.applyAsInt(4),
                        number.applyAsInt(5),
                        number.applyAsInt(6))
                .plusDays(number.applyAsInt(4) / 24);
        int sign = iso.group(8) != null && iso.group(8).startsWith("-") ? -1 : 1;
        Optional<ZoneOffset> offset = iso.group(7) == null && iso.group(8) == null
                ? Optional.empty()
                : Optional.of(ZoneOffset.ofHoursMinutes(sign * number.applyAsInt(9), sign * number.applyAsInt(10)));
        return new StatedTime(local.toLocalDate(), Optional.of(local.toLocalTime()), offset);
    }

    private static Optional<StatedTime> parseWritten(String text) {
        List<StatedTime> readings = Stream.of(CsvTimestamp.Order.DAY_MONTH_YEAR, CsvTimestamp.Order.MONTH_DAY_YEAR)
                .map(CsvTimestamp::new)
                .filter(parser -> parser.parse(CsvCell.of(text)))
                .map(StatedTime::readParsed)
                .distinct()
                .toList();
        // Only dates that begin with their day are written with points.
        boolean isCertain = readings.size() == 1 || text.matches("\\d\\d?\\.\\d\\d?\\..*");
        return readings.stream().findFirst().filter(_ -> isCertain);
    }

    private static StatedTime readParsed(CsvTimestamp parsed) {
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(parsed.offsetMinutes() * 60);
        LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(parsed.millis()), offset);
        return new StatedTime(
                local.toLocalDate(),
                Optional.of(local.toLocalTime()).filter(_ -> parsed.hasTimeOfDay()),
                Optional.of(offset).filter(_ -> parsed.hasZone()));
    }

    /** Returns the same instant on the clock of a zone. A time without an offset is taken to be on that clock. */
    StatedTime moveTo(ZoneId zone) {
        if (time.isEmpty()) {
            return this;
        }
        ZonedDateTime moved = day.atTime(time.get())
                .atZone(offset.isPresent() ? offset.get() : zone)
                .withZoneSameInstant(zone);
        return new StatedTime(moved.toLocalDate(), Optional.of(moved.toLocalTime()), Optional.of(moved.getOffset()));
    }

    /** Returns the milliseconds that it has with this offset. A day begins at midnight. */
    long toMillis(ZoneOffset applied) {
        return day.atTime(time.orElse(LocalTime.MIDNIGHT)).toInstant(applied).toEpochMilli();
    }

    /** Writes it to the minute and without its offset, such as {@code 2027-03-04T20:15}. */
    String formatLocal() {
        return time.map(clock -> day + "T" + clock.truncatedTo(ChronoUnit.MINUTES))
                .orElse(day.toString());
    }
}
