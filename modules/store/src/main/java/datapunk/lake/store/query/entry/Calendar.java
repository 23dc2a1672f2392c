package datapunk.lake.store.query.entry;

import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Series;
import io.vertx.sqlclient.Row;
import java.lang.ref.SoftReference;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * When the appointments of an account take place, parsed once and kept in memory. It holds ids and times, but no texts.
 * It is used only if its hash is that of the appointments in the query's snapshot, so it needs no invalidation.
 */
record Calendar(String hash, List<Appointment> appointments) {
    private static final Map<Owner, SoftReference<Calendar>> LAST = new ConcurrentHashMap<>();

    private static final int ID = 0;
    private static final int START = 1;
    private static final int END = 2;
    private static final int ALL_DAY = 3;
    private static final int FLOATING = 4;
    private static final int UTC_ASSUMED = 5;
    private static final int ZONE = 6;
    private static final int RRULE = 7;
    private static final int RDATE = 8;
    private static final int EXDATE = 9;
    private static final int UID = 10;
    private static final int RECURRENCE_ID = 11;

    /**
     * A single appointment or a series.
     *
     * @param isWallClock whether its times are what a clock showed, not UTC
     */
    record Appointment(UUID id, boolean isWholeDay, boolean isWallClock, Occurrences occurrences) {}

    /** The appointments in a snapshot. */
    static List<Appointment> of(LakeSnapshot snapshot) {
        String hash = snapshot.rows("entry_calendars").iterator().next().getString(0);
        if (hash == null) {
            LAST.remove(snapshot.owner());
            return List.of();
        }
        SoftReference<Calendar> last = LAST.get(snapshot.owner());
        Calendar calendar = last == null ? null : last.get();
        if (calendar == null || !calendar.hash().equals(hash)) {
            calendar = new Calendar(hash, parse(snapshot.rows("entry_series")));
            LAST.put(snapshot.owner(), new SoftReference<>(calendar));
        }
        return calendar.appointments();
    }

    private static List<Appointment> parse(List<Row> rows) {
        Map<String, String> replaced = rows.stream()
                .filter(row -> !text(row, RECURRENCE_ID).isEmpty())
                .collect(Collectors.groupingBy(
                        row -> text(row, UID),
                        Collectors.mapping(row -> text(row, RECURRENCE_ID), Collectors.joining(","))));
        return rows.stream().map(row -> appointment(row, replaced)).toList();
    }

    /** The appointment of a row, without the occurrences that other items with its UID replace. */
    private static Appointment appointment(Row row, Map<String, String> replaced) {
        boolean isLocal = row.getBoolean(ALL_DAY) || row.getBoolean(FLOATING);
        String exceptions = text(row, EXDATE);
        if (text(row, RECURRENCE_ID).isEmpty()) {
            exceptions += "," + replaced.getOrDefault(text(row, UID), "");
        }
        OptionalLong end =
                row.getOffsetDateTime(END) == null ? OptionalLong.empty() : OptionalLong.of(ItemScan.millis(row, END));
        var series = new Series(
                new Span(OptionalLong.of(ItemScan.millis(row, START)), end),
                isLocal ? ZoneOffset.UTC : zone(text(row, ZONE)),
                text(row, RRULE),
                text(row, RDATE),
                exceptions);
        return new Appointment(
                row.getUUID(ID),
                row.getBoolean(ALL_DAY),
                row.getBoolean(FLOATING) || row.getBoolean(UTC_ASSUMED),
                new Occurrences(series));
    }

    private static String text(Row row, int column) {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static ZoneId zone(String name) {
        try {
            return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException _) {
            return ZoneOffset.UTC;
        }
    }
}
