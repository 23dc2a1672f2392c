package datapunk.lake.store.export;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.expansion.FileUses;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Answers {@link ExportApi#FIND_RELATED}. */
final class RelatedItems {
    private final Statements statements;
    private final int shard;
    private final List<UUID> selected;

    /** The first and the last millisecond of the period. For a selection, the last comes before the first. */
    private final long first;

    private final long last;
    private final Map<ItemId, ObservationKind> related = new HashMap<>();

    RelatedItems(Connection connection, ExportApi.FindRelated asked) {
        this.statements = new Statements(connection, RelatedItems.class);
        this.shard = asked.owner().shard();
        this.selected = asked.items();
        this.first = asked.period().map(Period::from).map(RelatedItems::clamp).orElse(Fix.DAY);
        this.last = asked.period().map(period -> clamp(period.to() - 1)).orElse(0L);
    }

    private static long clamp(long time) {
        return Math.clamp(time, ItemId.FIRST_TIME, ItemId.LAST_TIME);
    }

    private static int toDay(long time) {
        return (int) Math.floorDiv(time, Fix.DAY);
    }

    private static ItemId readId(ResultSet row) throws SQLException {
        return toId(row.getLong(1), row.getObject(2, UUID.class));
    }

    private static ItemId toId(long stored, UUID id) {
        return new ItemId(stored == Long.MIN_VALUE ? ItemId.NO_TIME : stored, id);
    }

    ExportApi.Related find() throws SQLException {
        List<UUID> items = new ArrayList<>(selected);
        List<Part> owners = Part.read(statements, "related_owners", first, last, shard);
        for (FileUses.UsedFile file : new FileUses(statements.connection(), shard).ofOwners(owners, List.of())) {
            related.put(
                    toId(file.part().time(), file.part().id()),
                    file.part().stream().kind());
            items.add(file.part().id());
        }
        Set<String> folders = new HashSet<>();
        statements
                .query("related_photos", shard, first, last, items.toArray(UUID[]::new))
                .forEach(row -> {
                    related.put(readId(row), ObservationKind.MEDIA);
                    if (row.getArray(3) != null) {
                        folders.addAll(List.of((String[]) row.getArray(3).getArray()));
                    }
                });
        UUID[] parts = related.keySet().stream().map(ItemId::item).toArray(UUID[]::new);
        String[] albums = folders.toArray(String[]::new);
        List<String> names = statements.queryList("related_names", String.class, shard, parts);
        add(ObservationKind.MEMORY, statements.query("related_albums", shard, albums, names.toArray(String[]::new)));
        add(ObservationKind.DEVICE_STATE, statements.query("related_devices", shard, toDay(first), toDay(last)));
        Set<ItemId> unrelated = new HashSet<>(
                statements.query("related_others", shard, first, last).list(RelatedItems::readId));
        unrelated.removeAll(related.keySet());
        return new ExportApi.Related(
                Map.copyOf(related),
                Set.copyOf(unrelated),
                Set.copyOf(names),
                statements.queryList(
                        "related_edits",
                        String.class,
                        shard,
                        parts,
                        albums,
                        first,
                        last,
                        toDay(first),
                        toDay(last),
                        selected.toArray(UUID[]::new)));
    }

    private void add(ObservationKind kind, Statements.Query items) throws SQLException {
        items.forEach(row -> related.put(readId(row), kind));
    }
}
