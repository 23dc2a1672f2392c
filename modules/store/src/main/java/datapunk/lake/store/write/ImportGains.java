package datapunk.lake.store.write;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.KindCodes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds out what the pages gain from an import, by counting before its first file and at its end. Its report cannot tell
 * that, because several records make up one photo, and a re-read replaces records.
 */
final class ImportGains {
    /** Plans say nothing about the time that an import covers, and photos have their times in the gallery. */
    private static final Set<ObservationKind> UNTIMED =
            EnumSet.of(ObservationKind.EVENT, ObservationKind.TASK, ObservationKind.BOOKING, ObservationKind.MEDIA);

    private static final String[] TIMED = KindCodes.of(Stream.of(ObservationKind.values())
            .filter(kind -> kind.isMeasured()
                    || Set.of(ObservationKind.FIX, ObservationKind.STAY).contains(kind)
                    || (ObservationKind.ENTRIES.contains(kind) && !UNTIMED.contains(kind)))
            .toList());

    private final WriteConnections connections;

    /** Saves a transaction for each further file of these imports. */
    private final Set<UUID> counted = ConcurrentHashMap.newKeySet();

    ImportGains(WriteConnections connections) {
        this.connections = connections;
    }

    /** Counts what the account has, unless the import has begun to write. */
    void begin(int shard, UUID id) throws SQLException {
        if (!counted.contains(id)) {
            connections.transaction(c -> new Statements(c, ImportGains.class).update("gains_begin", shard, id));
            counted.add(id);
        }
    }

    /** Stores the gain, within the transaction that closes the import. */
    void end(Connection connection, int shard, UUID id) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set local jit = off"); // Compiling the statement takes longer than running it.
        }
        new Statements(connection, ImportGains.class).update("gains_end", shard, id, TIMED);
        counted.remove(id);
    }
}
