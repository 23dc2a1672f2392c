package datapunk.lake.store.export;

import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.query.entry.PeriodAppointments;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** One page of the items of a stream. Those whose time is not part of their key come last. */
final class ItemPage {
    private static final UUID FIRST_ID = new UUID(0, 0);
    private static final String TIMELESS = "item_keys_timeless";

    private ItemPage() {}

    static List<Observation> read(LakeSnapshot snapshot, ExportApi.ReadRecords asked) {
        Optional<Item> after = asked.after().map(Item.class::cast);
        UUID id = after.map(Item::id).orElse(FIRST_ID);
        if (after.filter(ItemPage::isTimeless).isPresent()) {
            return read(snapshot, asked, TIMELESS, asked.period().from(), id);
        }
        long from = after.map(item -> item.span().start().orElseThrow())
                .orElse(asked.period().from());
        List<Observation> timed = read(snapshot, asked, "item_keys", from, id);
        return timed.isEmpty() ? read(snapshot, asked, TIMELESS, asked.period().from(), FIRST_ID) : timed;
    }

    private static boolean isTimeless(Item item) {
        return !item.kind().hasFixedTime() || item.span().start().isEmpty();
    }

    private static List<Observation> read(
            LakeSnapshot snapshot, ExportApi.ReadRecords asked, String keys, long from, UUID after) {
        String table = switch (asked.versions()) {
            case HIDDEN -> "hidden_item";
            case SHOWN -> "current_item";
            default -> "item";
        };
        String sql = Sql.of(ItemPage.class, "items")
                .formatted(table, Sql.of(ItemPage.class, keys).formatted(table));
        var feed = Feed.measured(asked.stream().feed());
        List<Object> values = new ArrayList<>(List.of(
                (int) asked.stream().id(),
                ItemScan.time(from),
                ItemScan.time(asked.period().to()),
                after,
                asked.versions() != ExportApi.Versions.SHOWN));
        if (keys.equals(TIMELESS)) {
            boolean isByOccurrence = asked.stream().kind() == ObservationKind.EVENT
                    && !asked.period().always();
            List<UUID> appointments = isByOccurrence ? PeriodAppointments.select(snapshot, asked.period()) : List.of();
            values.add(asked.period().always());
            values.add(appointments.toArray(UUID[]::new));
            values.add(!isByOccurrence);
        }
        return snapshot.beginText(sql, values.toArray()).get().stream()
                .<Observation>map(row -> item(row, feed, asked.stream().kind()))
                .toList();
    }

    private static Item item(Row row, Feed feed, ObservationKind kind) {
        return new Item(
                row.getUUID("id"),
                row.getUUID("payload"),
                feed,
                kind,
                new Span(millis(row, "starts"), millis(row, "ends")),
                Optional.ofNullable(row.getBuffer("shape")).map(bytes -> Shape.ofEwkb(bytes.getBytes())),
                new Texts(
                        row.getString("title"),
                        row.getString("body"),
                        List.of(row.getArrayOfStrings("people")),
                        List.of(row.getArrayOfStrings("links")),
                        List.of(row.getArrayOfStrings("media"))),
                compact(row.getString("attributes")),
                Optional.ofNullable(row.getUUID("parent")),
                0);
    }

    /** Removes the spaces that PostgreSQL adds. With them, an import would mask some IDs as card numbers. */
    private static String compact(String json) {
        var out = new StringBuilder(json.length());
        boolean inString = false;
        boolean escaped = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            inString ^= c == '"' && !escaped;
            escaped = c == '\\' && !escaped;
            if (inString || c != ' ') {
                out.append(c);
            }
        }
        return out.toString();
    }

    private static OptionalLong millis(Row row, String column) {
        Long millis = row.getLong(column);
        return millis == null ? OptionalLong.empty() : OptionalLong.of(millis);
    }
}
