package datapunk.lake.store.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Stores the corrections of a request once, unless they conflict. The caller holds the lock of corrections. */
public final class CorrectionRequest {
    private final Connection connection;
    private final int shard;
    private final List<Seen> seen;
    private final List<UUID> ids;

    /** Works in the caller's transaction. */
    public CorrectionRequest(Connection connection, StoreApi.Correct request) {
        this.connection = connection;
        this.shard = request.owner().shard();
        this.seen = request.seen();
        String name = request.key().isEmpty()
                ? UUID.randomUUID().toString()
                : request.key()
                        + request.corrections().stream().map(CorrectionJson::of).toList();
        this.ids = IntStream.range(0, request.corrections().size())
                .mapToObj(index -> UUID.nameUUIDFromBytes((name + index).getBytes(UTF_8)))
                .toList();
    }

    /** The IDs of the corrections. A repeated request with a key has the same ones. */
    public List<UUID> ids() {
        return ids;
    }

    /** Whether the same request has already succeeded. */
    public boolean isStored() throws SQLException {
        return Statements.inline(connection)
                .returnsRow(
                        "select from correction where shard_key = ? and id = any (?)", shard, ids.toArray(UUID[]::new));
    }

    /** Adds the request's corrections, which have the stored IDs of their targets; fault {@code edit-conflict}. */
    public void add(List<Correction> resolved) throws SQLException {
        if (!seen.stream().allMatch(Seen::isEmpty)) {
            checkSeen(resolved);
        }
        var rows = new CorrectionRows(connection, shard);
        for (int i = 0; i < resolved.size(); i++) {
            rows.add(ids.get(i), resolved.get(i));
        }
    }

    private void checkSeen(List<Correction> resolved) throws SQLException {
        var values = new CorrectedValues(connection, shard);
        for (int i = 0; i < resolved.size(); i++) {
            Optional<JsonObject> stored = seen.get(i).isEmpty() ? Optional.empty() : values.find(resolved.get(i));
            if (stored.isPresent()) {
                seen.get(i).check(stored.get(), CorrectionJson.of(resolved.get(i)));
            }
        }
    }
}
