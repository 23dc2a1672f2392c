package datapunk.lake.backup.dump;

import datapunk.lake.bus.FaultException;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Finds out whether a dump would succeed, without writing one. Each method blocks and returns what is wrong. */
public final class DumpCheck {
    private DumpCheck() {}

    /**
     * Checks that {@code pg_dump} is new enough for the server.
     *
     * @param connect whether to run it too, which shows that it accepts the TLS files and may read the tables
     */
    public static Optional<String> programs(DatabaseAddress address, boolean connect) {
        var database = new Database(address);
        try (Connection connection = database.open()) {
            connection.setAutoCommit(true);
            PostgresClient client = PostgresClient.of(connection, address, 0);
            if (connect) {
                client.tryDump(DumpScope.find(connection).orElse(DumpScope.NOTHING));
            }
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(database.explain(e).fault().detail());
        } catch (FaultException | IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Checks that there is a {@code pg_dump} for the private server of a data folder, which need not run. */
    public static Optional<String> privatePrograms(Path data) {
        var server = new PostgresFolder(PrivatePostgres.folderOf(data.resolve("postgres")));
        try {
            PostgresClient.find(
                    server.isNew()
                            ? ServerSearch.ofThisMachine()
                                    .newest()
                                    .map(ServerSearch.Postgres::major)
                                    .orElse(0)
                            : server.readMajor());
            return Optional.empty();
        } catch (FaultException | IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
