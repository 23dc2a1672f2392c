package datapunk.lake.store.originals;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.originals.OriginalsApi.ForgetOriginals;
import datapunk.lake.bus.store.originals.OriginalsApi.Originals;
import datapunk.lake.bus.store.originals.OriginalsApi.ReleasedOriginal;
import datapunk.lake.bus.store.originals.OriginalsApi.ReleasedOriginals;
import datapunk.lake.bus.store.originals.OriginalsApi.SettleOriginals;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Answers {@link OriginalsApi}, one transaction for each call. Blocks. */
public final class OriginalRows {
    private static final Duration HOLD_TIME = Duration.ofHours(1);

    private final WriteConnections connections;
    private final Places places;

    /** Works on the originals within reach of this process. */
    public OriginalRows(WriteConnections connections, Places places) {
        this.connections = connections;
        this.places = places;
    }

    /** See {@link OriginalsApi#HOLD}. */
    public Done hold(Originals originals) throws SQLException {
        return connections.transaction(c -> {
            if (!lock(c, originals.keys(), false, HOLD_TIME).equals(originals.keys())) {
                throw Fault.user("upload-busy", "An earlier copy of this file is being deleted. Try again in a minute.")
                        .exception();
            }
            return Done.DONE;
        });
    }

    /** See {@link OriginalsApi#END_HOLD}. */
    public Done endHold(Originals originals) throws SQLException {
        return connections.transaction(c -> update(c, "end_hold", places.store(), array(originals.keys())));
    }

    /** Removes the holds on the originals of an import, within the transaction that creates it. */
    public void imported(Connection connection, OpenImport open) throws SQLException {
        List<String> keys = open.inputs().stream()
                .filter(InputPath::kept)
                .map(input -> OriginalsApi.key(input.path()))
                .toList();
        if (!keys.isEmpty()) {
            update(connection, "unlock", open.owner().shard(), places.store(), array(keys), false);
        }
    }

    /** See {@link OriginalsApi#LIST_RELEASED}. */
    public ReleasedOriginals released() throws SQLException {
        if (connections.read(this::candidates).isEmpty()) {
            return new ReleasedOriginals(List.of());
        }
        try {
            return lockReleased();
        } catch (SQLException e) {
            if (!SqlFaults.isFenced(e)) {
                throw e;
            }
            return released(); // without the account that has just been fenced
        }
    }

    private ReleasedOriginals lockReleased() throws SQLException {
        return connections.transaction(c -> {
            List<Candidate> candidates = candidates(c);
            if (candidates.isEmpty()) {
                return new ReleasedOriginals(List.of());
            }
            Set<String> keys = candidates.stream().map(Candidate::key).collect(Collectors.toSet());
            // Only under the lock is it certain that no new import is about to need them.
            Set<String> locked = lock(c, keys, true, OriginalsApi.DELETION_TIME.multipliedBy(2));
            Set<String> needed = keys(c, "needed", array(locked), places.shared(), places.folder());
            return new ReleasedOriginals(candidates.stream()
                    .filter(one -> locked.contains(one.key()))
                    .map(one ->
                            new ReleasedOriginal(one.owner(), one.importId(), one.key(), needed.contains(one.key())))
                    .toList());
        });
    }

    private record Candidate(Owner owner, Optional<UUID> importId, String key) {}

    private List<Candidate> candidates(Connection connection) throws SQLException {
        List<Candidate> found = new Statements(connection, OriginalRows.class)
                .query("released", places.folder(), places.store(), places.store())
                .list(row -> new Candidate(
                        new Owner(row.getInt(1)), Optional.ofNullable(row.getObject(2, UUID.class)), row.getString(3)));
        // After a crash, an import's original also has an expired lock.
        Set<String> imported = found.stream()
                .filter(one -> one.importId().isPresent())
                .map(Candidate::key)
                .collect(Collectors.toSet());
        found.removeIf(one -> one.importId().isEmpty() && imported.contains(one.key()));
        return found;
    }

    /** See {@link OriginalsApi#FORGET}. */
    public Done forget(ForgetOriginals forget) throws SQLException {
        return connections.transaction(c -> {
            int shard = forget.owner().shard();
            if (forget.importId().isPresent()) {
                update(
                        c,
                        "forget",
                        array(forget.keys()),
                        shard,
                        forget.importId().get());
            }
            return update(c, "unlock", shard, places.store(), array(forget.keys()), true);
        });
    }

    /** See {@link OriginalsApi#LIST_UNSETTLED}. */
    public Originals unsettled() throws SQLException {
        return connections.read(c -> new Originals(keys(c, "unsettled", array(places.earlier()))));
    }

    /** See {@link OriginalsApi#SETTLE}. */
    public Done settle(SettleOriginals found) throws SQLException {
        var sizes = new JsonObject();
        found.sizes().forEach(sizes::put);
        return connections.transaction(
                c -> update(c, "settle", sizes.encode(), array(places.earlier()), places.store()));
    }

    /** Locks and returns those keys that are not locked for the opposite purpose. */
    private Set<String> lock(Connection connection, Set<String> keys, boolean deleting, Duration time)
            throws SQLException {
        return keys(connection, "lock", places.store(), deleting, time.toSeconds(), array(keys));
    }

    private static Object array(Collection<String> texts) {
        return texts.toArray(String[]::new);
    }

    private static Set<String> keys(Connection connection, String name, Object... values) throws SQLException {
        return new HashSet<>(new Statements(connection, OriginalRows.class)
                .query(name, values)
                .list(row -> row.getString(1)));
    }

    private static Done update(Connection connection, String name, Object... values) throws SQLException {
        new Statements(connection, OriginalRows.class).update(name, values);
        return Done.DONE;
    }
}
