package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.Selection;
import datapunk.lake.bus.store.removal.SelectionApi.Status;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import io.vertx.core.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A row of {@code selection}. {@code run} is the number of its latest action, which has dealt with the members up to {@code position}. */
record StoredSelection(
        Selection view, ZoneId zone, OriginalsPolicy originals, Reach reach, int run, int position, int members) {
    static StoredSelection read(ResultSet row) throws SQLException {
        var preview = new JsonObject(row.getString("preview"));
        var view = new Selection(
                row.getObject("id", UUID.class),
                row.getString("name"),
                row.getObject("updated", OffsetDateTime.class).toInstant(),
                row.getInt("total"),
                new Preview(
                        readCounts(preview, "kinds"),
                        readCounts(preview, "includes"),
                        readCounts(preview, "stays"),
                        preview.getBoolean("indexing")),
                Optional.ofNullable(row.getString("action")).map(code -> parse(Action.class, code)),
                parse(Status.class, row.getString("status")),
                row.getInt("done"),
                row.getInt("hidden"),
                row.getInt("missing"),
                row.getString("error"));
        return new StoredSelection(
                view,
                ZoneId.of(row.getString("zone")),
                parse(OriginalsPolicy.class, row.getString("originals")),
                Reach.of(readSpared(row), row.getBoolean("attachments")),
                row.getInt("run"),
                row.getInt("position"),
                row.getInt("members"));
    }

    private static Spared readSpared(ResultSet row) throws SQLException {
        return new Spared(
                Stream.of((String[]) row.getArray("spared_kinds").getArray())
                        .map(code -> ObservationKind.of(code).orElseThrow())
                        .collect(Collectors.toSet()),
                Stream.of((String[]) row.getArray("spared").getArray())
                        .map(id -> ItemId.parse(id).orElseThrow())
                        .collect(Collectors.toSet()));
    }

    Spared spared() {
        return reach.spared();
    }

    /** Keeps a part of the results from being taken for all. What an action has begun can be continued and undone. */
    StoredSelection requireComplete() {
        if (view.preview().indexing() && view.status() == Status.READY) {
            throw SelectionApi.INCOMPLETE.exception();
        }
        return this;
    }

    boolean isRunning() {
        return view.status() == Status.RUNNING;
    }

    /** Whether the action is still the same, and no other process has advanced it. */
    boolean isAt(StoredSelection earlier) {
        return isRunning() && run == earlier.run && position == earlier.position;
    }

    private static Map<String, Integer> readCounts(JsonObject preview, String name) {
        JsonObject counts = preview.getJsonObject(name);
        return counts.fieldNames().stream().collect(Collectors.toUnmodifiableMap(key -> key, counts::getInteger));
    }

    private static <E extends Enum<E>> E parse(Class<E> type, String code) {
        return Enum.valueOf(type, code.toUpperCase(Locale.ROOT));
    }
}
