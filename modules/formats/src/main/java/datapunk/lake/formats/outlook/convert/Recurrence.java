package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The pattern of a series, after MS-OXOCAL. Its times are local, in minutes since 1601. For example, the frequency
 * "weekly", the period 2 and the mask 0b1010 become {@code FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,WE}. An occurrence that was
 * changed is listed twice: among the deleted ones, and as an exception.
 */
final class Recurrence {
    /** In the order in which Windows numbers them. */
    static final List<String> WEEKDAYS = List.of("SU", "MO", "TU", "WE", "TH", "FR", "SA");

    private static final LocalDateTime EPOCH = LocalDateTime.of(1601, 1, 1, 0, 0);
    private static final LocalDateTime LATEST = LocalDateTime.of(4501, 1, 1, 0, 0);
    private static final int MINUTES_PER_DAY = 1440;
    private static final int YEARLY = 0x200d;
    private static final int UNTIL_DAY = 0x2021;
    private static final int UNTIL_COUNT = 0x2022;
    private static final int LAST_WEEK = 5;
    /** The calendars whose months are not the Gregorian ones: Hijri, Hebrew and the lunar ones from here on. */
    private static final int FIRST_LUNAR_CALENDAR = 14;

    private static final int BY_DAY = 0;
    private static final int BY_WEEK = 1;
    private static final int BY_MONTH_DAY = 2;
    private static final int BY_MONTH_WEEK = 3;
    private static final int BY_MONTH_END = 4;
    private static final int BY_HIJRI_WEEK = 11;

    private static final int NEW_SUBJECT = 0x01;
    private static final int NEW_LOCATION = 0x10;
    private static final int LAST_NUMERIC_CHANGE = 0x100;
    private static final int VERSION_WITH_HIGHLIGHT = 0x3009;

    /** An occurrence that differs from its series. A text is missing if it is that of the series. */
    record Change(
            LocalDateTime start,
            LocalDateTime end,
            LocalDateTime originalStart,
            Optional<String> subject,
            Optional<String> location) {}

    private final Bytes bytes;
    private int offset;
    private final Optional<String> rule;
    private final Optional<LocalDate> lastDay;
    private final List<LocalDate> deletedDays = new ArrayList<>();
    private final LocalDate firstDay;

    /** Reads the part that appointments and tasks have in common. */
    Recurrence(Bytes bytes) throws DamageException {
        this.bytes = bytes;
        int pattern = bytes.readShort(6);
        int calendar = bytes.readShort(8);
        offset = 22 + (pattern == BY_DAY ? 0 : pattern == BY_MONTH_WEEK || pattern == BY_HIJRI_WEEK ? 8 : 4);
        int endType = readInt();
        int count = readInt();
        int firstWeekday = readInt();
        for (int left = readInt(); left > 0; left--) {
            deletedDays.add(readTime().toLocalDate());
        }
        skip(4L * readInt());
        firstDay = readTime().toLocalDate();
        LocalDate end = readTime().toLocalDate();
        lastDay = endType == UNTIL_DAY ? Optional.of(end) : Optional.empty();
        // A task can also recur some time after it was completed.
        boolean isFixed = bytes.readInt(18) == 0;
        boolean isGregorian = calendar != 6 && calendar != 8 && calendar < FIRST_LUNAR_CALENDAR;
        rule = isFixed && isGregorian
                ? writePattern(pattern, firstWeekday)
                        .map(known -> endType == UNTIL_COUNT ? known + ";COUNT=" + count : known)
                : Optional.empty();
    }

    private Optional<String> writePattern(int pattern, int firstWeekday) throws DamageException {
        int period = Math.max(1, bytes.readInt(14));
        int detail = bytes.readInt(22);
        String months = bytes.readShort(4) == YEARLY
                ? writeFrequency("YEARLY", period / 12) + ";BYMONTH=" + firstDay.getMonthValue()
                : writeFrequency("MONTHLY", period);
        return Optional.ofNullable(
                switch (pattern) {
                    case BY_DAY -> writeFrequency("DAILY", period / MINUTES_PER_DAY);
                    case BY_WEEK ->
                        writeFrequency("WEEKLY", period) + writeWeekdays(detail) + ";WKST="
                                + WEEKDAYS.get(Math.floorMod(firstWeekday, 7));
                    case BY_MONTH_DAY -> months + writeMonthDay(detail);
                    case BY_MONTH_WEEK ->
                        months + writeWeekdays(detail) + ";BYSETPOS="
                                + (bytes.readInt(26) == LAST_WEEK ? -1 : bytes.readInt(26));
                    case BY_MONTH_END -> months + ";BYMONTHDAY=-1";
                    default -> null;
                });
    }

    private static String writeFrequency(String unit, int interval) {
        return "FREQ=" + unit + (interval > 1 ? ";INTERVAL=" + interval : "");
    }

    private static String writeWeekdays(int mask) {
        return IntStream.range(0, 7)
                .filter(day -> (mask >> day & 1) != 0)
                .mapToObj(WEEKDAYS::get)
                .collect(Collectors.joining(",", ";BYDAY=", ""));
    }

    /** In a month without that day, Outlook takes the last one, whereas iCalendar would skip the month. */
    private static String writeMonthDay(int day) {
        if (day <= 28 || day >= 31) {
            return ";BYMONTHDAY=" + (day >= 31 ? -1 : day);
        }
        return IntStream.rangeClosed(28, day)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(",", ";BYMONTHDAY=", ";BYSETPOS=-1"));
    }

    /** The rule without its last day. Empty if iCalendar cannot express it. */
    Optional<String> getRule() {
        return rule;
    }

    Optional<LocalDate> getLastDay() {
        return lastDay;
    }

    /** The first appointment of a series, and its occurrences that were deleted or changed. */
    record Series(LocalDateTime start, LocalDateTime end, List<LocalDateTime> deleted, List<Change> changes) {}

    /** Reads the part that only appointments have. Call it once. */
    Series readSeries(MapiProperties appointment) throws DamageException {
        skip(4);
        int version = readInt();
        int startMinute = Math.floorMod(readInt(), MINUTES_PER_DAY);
        LocalDateTime end = firstDay.atStartOfDay().plusMinutes(Math.max(startMinute, readInt()));
        List<Change> changes = new ArrayList<>();
        for (int left = readShort(); left > 0; left--) {
            changes.add(readChange(appointment));
        }
        // Old versions of Outlook end here. Later ones repeat the changed texts in UTF-16.
        if (offset + 4 < bytes.size()) {
            skip(readInt());
            for (int i = 0; i < changes.size(); i++) {
                changes.set(i, readUnicodeTexts(changes.get(i), version));
            }
        }
        Set<LocalDate> changedDays = changes.stream()
                .map(change -> change.originalStart().toLocalDate())
                .collect(Collectors.toSet());
        List<LocalDateTime> deleted = deletedDays.stream()
                .filter(day -> !changedDays.contains(day))
                .map(day -> day.atStartOfDay().plusMinutes(startMinute))
                .toList();
        return new Series(firstDay.atStartOfDay().plusMinutes(startMinute), end, deleted, changes);
    }

    /** Flags say what has changed. Each is followed by a text or by four bytes, in the order of the flags. */
    private Change readChange(MapiProperties appointment) throws DamageException {
        LocalDateTime start = readTime();
        LocalDateTime end = readTime();
        LocalDateTime originalStart = readTime();
        int flags = readShort();
        Map<Integer, String> texts = new HashMap<>();
        for (int flag = 1; flag <= LAST_NUMERIC_CHANGE; flag <<= 1) {
            if ((flags & flag & (NEW_SUBJECT | NEW_LOCATION)) != 0) {
                skip(2);
                texts.put(flag, appointment.decode(skip(readShort())));
            } else if ((flags & flag) != 0) {
                skip(4);
            }
        }
        return new Change(
                start,
                end,
                originalStart,
                Optional.ofNullable(texts.get(NEW_SUBJECT)),
                Optional.ofNullable(texts.get(NEW_LOCATION)));
    }

    private Change readUnicodeTexts(Change change, int version) throws DamageException {
        if (version >= VERSION_WITH_HIGHLIGHT) {
            skip(readInt());
        }
        skip(readInt());
        if (change.subject().isEmpty() && change.location().isEmpty()) {
            return change;
        }
        skip(12);
        Optional<String> subject = change.subject().isPresent() ? Optional.of(readUnicodeText()) : Optional.empty();
        Optional<String> location = change.location().isPresent() ? Optional.of(readUnicodeText()) : Optional.empty();
        skip(readInt());
        return new Change(change.start(), change.end(), change.originalStart(), subject, location);
    }

    private String readUnicodeText() throws DamageException {
        return skip(2L * readShort()).decode(StandardCharsets.UTF_16LE);
    }

    private LocalDateTime readTime() throws DamageException {
        LocalDateTime time = EPOCH.plusMinutes(Integer.toUnsignedLong(readInt()));
        return time.isAfter(LATEST) ? LATEST : time;
    }

    private int readInt() throws DamageException {
        return skip(4).readInt(0);
    }

    private int readShort() throws DamageException {
        return skip(2).readShort(0);
    }

    /** Returns the bytes that it has passed. */
    private Bytes skip(long length) throws DamageException {
        Bytes passed = bytes.slice(offset, Math.clamp(length, -1, Integer.MAX_VALUE));
        offset += passed.size();
        return passed;
    }
}
