package datapunk.lake.connections;

import datapunk.lake.bus.Fault;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Runs the module's SQL. Blocks. */
record ConnectionTable(WriteConnections pool, SecretCipher cipher) {
    static final Fault UNKNOWN =
            Fault.missing("connection-unknown", "This connection does not exist, or has been removed.");

    /** The statements of one transaction. */
    interface Work<T> {
        T run(Statements sql) throws SQLException;
    }

    <T> T read(Work<T> work) {
        try {
            return pool.read(connection -> work.run(new Statements(connection, ConnectionTable.class)));
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    <T> T write(Work<T> work) {
        try {
            return pool.transaction(connection -> work.run(new Statements(connection, ConnectionTable.class)));
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    List<StoredConnection> list(Statements sql, Owner owner) throws SQLException {
        return sql.query("list", cipher.readKeyId(), owner.shard()).list(StoredConnection::read);
    }

    StoredConnection find(Statements sql, Owner owner, UUID id) throws SQLException {
        return list(sql, owner).stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(UNKNOWN::exception);
    }
}
