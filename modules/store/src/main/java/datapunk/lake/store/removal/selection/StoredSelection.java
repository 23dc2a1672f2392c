package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Action;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.Selection;
import datapunk.lake.bus.store.removal.SelectionApi.Status;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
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

/** A row of {@code selection}. {@code run} is the number of its latest action. */
record StoredSelection(Selection view, ZoneId zone, OriginalsPolicy originals, boolean attachments, int run) {
    static StoredSelection read(ResultSet row) throws SQLException {
        var preview = new JsonObject(row.getString("preview"));
        var view = new Selection(
                row.getObject("id", UUID.class),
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
                row.getBoolean("attachments"),
                row.getInt("run"));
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
        return isRunning() && run == earlier.run && view.done() == earlier.view.done();
    }

    private static Map<String, Integer> readCounts(JsonObject preview, String name) {
        JsonObject counts = preview.getJsonObject(name);
        return counts.fieldNames().stream().collect(Collectors.toUnmodifiableMap(key -> key, counts::getInteger));
    }

    private static <E extends Enum<E>> E parse(Class<E> type, String code) {
        return Enum.valueOf(type, code.toUpperCase(Locale.ROOT));
    }
}
