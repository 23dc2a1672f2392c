package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.pg.ReadConnection;
import datapunk.lake.pg.Sql;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds items of a period, and in an area if there is one, in the order of their start; those without time come last. */
public final class ItemScan {
    /** Columns of the result. */
    public static final int ID = 0;

    public static final int KIND = 1;
    public static final int FEED = 2;
    public static final int START = 3;
    public static final int END = 4;
    public static final int PARENT = 5;
    /** GeoJSON. */
    public static final int SHAPE = 6;

    public static final int TITLE = 7;
    public static final int BODY = 8;
    public static final int PEOPLE = 9;
    public static final int LINKS = 10;
    public static final int MEDIA = 11;
    /** A JSON object. It lacks the content hashes, with which guesses of a masked secret could be checked. */
    public static final int ATTRIBUTES = 12;

    private static final int PLACE = 13;

    /** Passed on one by one, because PostgreSQL reads the long texts of every candidate to form a whole row. */
    private static final String COLUMNS =
            "i.id, i.stream, i.t_end, i.parent, i.geom, i.title, i.body, i.people, i.links, i.media, i.attributes";

    private static final long EARLIEST = -200_000_000_000_000L;
    private static final long LATEST = 253_402_300_799_999L;
    private static final UUID FIRST_ID = new UUID(0, 0);
    private static final UUID LAST_ID = new UUID(-1, -1);

    private ItemScan() {}

    /**
     * Which items are wanted.
     *
     * @param ewkb area, or null for everywhere
     * @param kinds only these kinds, none for all
     * @param newestFirst whether the latest comes first
     * @param after the last item of the page before
     * @param limit at most this many
     * @param brief whether only the beginning of a text is wanted; a month may hold gigabytes of mail
     */
    public record Wanted(
            Period period,
            byte @Nullable [] ewkb,
            List<String> kinds,
            boolean newestFirst,
            Optional<Cursor> after,
            int limit,
            boolean brief) {
        /** The items of these kinds in a period, with the beginnings of their texts. */
        public static Wanted brief(Period period, List<String> kinds) {
            return new Wanted(period, null, kinds, false, Optional.empty(), Integer.MAX_VALUE, true);
        }

        /** All items of a period. */
        public static Wanted all(Period period, int limit) {
            return new Wanted(period, null, List.of(), false, Optional.empty(), limit, false);
        }
    }

    /** Where a page ends. The next one begins after it. @param start null without time */
    public record Cursor(@Nullable OffsetDateTime start, UUID id) {
        /** A cursor at a time, UTC milliseconds. */
        public static Cursor of(long millis, UUID id) {
            return new Cursor(time(millis), id);
        }

        /** The cursor of a row. */
        public static Cursor of(Row row) {
            OffsetDateTime place = row.getOffsetDateTime(PLACE);
            boolean timed = !place.equals(OffsetDateTime.MAX) && !place.equals(OffsetDateTime.MIN);
            return new Cursor(timed ? place : null, row.getUUID(ID));
        }

        /** Reads what {@link #text} wrote; fault {@code cursor-unknown} when the text is something else. */
        public static Cursor parse(String text) {
            ItemId id = ItemId.parse(text)
                    .orElseThrow(() -> Fault.user(
                                    "cursor-unknown",
                                    "Invalid cursor or ID. Use the exact value from a previous response.")
                            .exception());
            return new Cursor(id.time() == ItemId.NO_TIME ? null : time(id.time()), id.item());
        }

        /** The cursor as text that needs no escaping in a URL. */
        public String text() {
            return new ItemId(start == null ? ItemId.NO_TIME : start.toInstant().toEpochMilli(), id).text();
        }
    }

    /** Reads items. */
    public static RowBatches read(LakeSnapshot snapshot, Wanted wanted) {
        return new RowBatches(
                snapshot.memory(),
                wanted.limit(),
                (last, limit) -> begin(snapshot, wanted, last.map(Cursor::of).or(wanted::after), limit));
    }

    private static ReadConnection.Rows begin(LakeSnapshot snapshot, Wanted wanted, Optional<Cursor> after, int limit) {
        boolean newest = wanted.newestFirst();
        String order = newest ? "desc" : "asc";
        String timeless = newest ? "-infinity" : "infinity";
        String keys = Sql.of(ItemScan.class, wanted.ewkb() == null ? "items_by_time" : "items_by_area")
                .formatted(COLUMNS, order, newest ? "<" : ">", timeless);
        String sql = Sql.of(ItemScan.class, "items")
                .formatted(keys, order, newest ? "<" : ">", wanted.brief() ? "left(k.body, 600)" : "k.body", timeless);
        // Null after an item without time: the driver sends the largest time as a finite one.
        OffsetDateTime start =
                after.isPresent() ? after.get().start() : newest ? OffsetDateTime.MAX : OffsetDateTime.MIN;
        UUID id = after.map(Cursor::id).orElse(newest ? LAST_ID : FIRST_ID);
        Period period = wanted.period();
        @Nullable
        Object[] values = {
            time(period.from()),
            time(period.to()),
            period.always(),
            wanted.kinds().toArray(new String[0]),
            start,
            id,
            limit
        };
        if (wanted.ewkb() != null) {
            values = Arrays.copyOf(values, values.length + 1);
            values[values.length - 1] = Buffer.buffer(wanted.ewkb());
        }
        return snapshot.beginBatch(wanted.ewkb() == null, sql, values);
    }

    /** A time of a row, UTC milliseconds. @param column {@link #START}, or {@link #END} where it is not null */
    public static long millis(Row row, int column) {
        return row.getOffsetDateTime(column).toInstant().toEpochMilli();
    }

    /** A time as the database takes it. @param millis UTC milliseconds, cut to the years that it knows */
    public static OffsetDateTime time(long millis) {
        return Instant.ofEpochMilli(Math.clamp(millis, EARLIEST, LATEST)).atOffset(ZoneOffset.UTC);
    }
}
