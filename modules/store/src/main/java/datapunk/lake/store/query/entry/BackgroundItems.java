package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Records that are no entries: steps of redirects, frames, previews, other profiles' plays and copies of offline plays. */
public final class BackgroundItems {
    private static final Set<ObservationKind> KINDS = Set.of(ObservationKind.WEB_VISIT, ObservationKind.WATCH);

    private BackgroundItems() {}

    /** Removes them from some records. */
    static void remove(LakeSnapshot snapshot, List<Told> records) {
        var times = records.stream()
                .filter(told -> KINDS.contains(told.entry().kind()))
                .flatMapToLong(told -> told.stored().stream())
                .summaryStatistics();
        if (times.getCount() > 0) {
            Set<ItemId> found =
                    snapshot
                            .rows("entry_background", ItemScan.time(times.getMin()), ItemScan.time(times.getMax() + 1))
                            .stream()
                            .map(row -> new ItemId(row.getLong(0), row.getUUID(1)))
                            .collect(Collectors.toSet());
            records.removeIf(told -> found.contains(told.storedId()));
        }
    }

    /** Finds one by its ID, such as that of a search result. */
    static Optional<List<Told>> find(LakeSnapshot snapshot, ItemId id) {
        return snapshot.rows("entry_item", id.item(), ItemScan.time(id.time())).stream()
                .filter(row -> row.getOffsetDateTime(ItemScan.START) != null)
                .filter(_ ->
                        snapshot
                                .rows("entry_background", ItemScan.time(id.time()), ItemScan.time(id.time() + 1))
                                .stream()
                                .anyMatch(row -> row.getUUID(1).equals(id.item())))
                .map(row -> List.of(Told.of(row)))
                .findFirst();
    }

    /** Lists the Netflix profiles, and which of their plays are shown. */
    public static Answer listProfiles(LakeSnapshot snapshot) {
        List<Row> rows = snapshot.rows("viewing_profiles");
        Optional<Boolean> previews = Optional.ofNullable(rows.getFirst().getBoolean(3));
        return JsonAnswer.of(snapshot, out -> {
            out.writeBooleanField("chosen", previews.isPresent());
            out.writeBooleanField("previews", previews.orElse(false));
            out.writeArrayFieldStart("profiles");
            for (Row row : rows) {
                if (row.getString(0) != null) {
                    out.writeStartObject();
                    out.writeStringField("name", row.getString(0));
                    out.writeNumberField("plays", row.getLong(1));
                    out.writeBooleanField("shown", row.getBoolean(2));
                    out.writeEndObject();
                }
            }
            out.writeEndArray();
        });
    }
}
