package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.pg.Migrations;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lake whose paths were stored when their names were no part of their natural key, after its update. */
@Tag("integrity")
class PathNamesIT {
    private static final int OLD_MIGRATIONS = 3;
    private static final UUID OLD_IMPORT = UUID.fromString("bc15a6cf-0758-4af3-a546-f01769311f68");

    @TempDir
    private Path folder;

    private final TestDatabase database = TestServers.database();
    private Path file;

    @BeforeEach
    void storeAsTheOldVersionDid() throws SQLException, IOException {
        file = folder.resolve("routes.gpx");
        try (InputStream routes = PathNamesIT.class.getResourceAsStream("routes.gpx")) {
            Files.copy(Objects.requireNonNull(routes), file);
        }
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            new Migrations(Schema.class, Schema.MIGRATIONS.subList(0, OLD_MIGRATIONS)).apply(connection);
            statement.execute(Sql.of(PathNamesIT.class, "routes_v003"));
        }
    }

    private List<String> items(TestDatabase of) throws SQLException {
        return hashes(of, "item");
    }

    private static List<String> hashes(TestDatabase of, String table) throws SQLException {
        return RealLake.tableHashes(of).stream()
                .filter(line -> line.startsWith(table))
                .toList();
    }

    @Test
    void theUpdatedLakeEqualsOneThatImportsTheSameFileToday() throws Exception {
        TestDatabase fresh = RealLake.newDatabase();
        try (var lake = new RealLake(fresh)) {
            assertEquals(
                    new Counts(6, 6, 0, 0, 0),
                    lake.load(file).files().getFirst().counts());
        }
        try (var lake = new RealLake(database)) {
            assertEquals(items(fresh), items(database));
            assertEquals(hashes(fresh, "support"), hashes(database, "support"));

            Ledger again = lake.load(file);
            assertEquals(new Counts(6, 0, 6, 0, 0), again.files().getFirst().counts());
            assertEquals(items(fresh), items(database));
        }
        assertEquals("t", database.queryText("select everything from change order by gen desc limit 1"));
    }

    @Test
    void theSameRoutesInAnotherFileAreDuplicatesAndUndoIsExact() throws Exception {
        Files.writeString(file, "\n", StandardOpenOption.APPEND);
        try (var lake = new RealLake(database)) {
            List<String> before = items(database);
            Ledger other = lake.load(file);
            assertEquals(new Counts(6, 0, 6, 0, 0), other.files().getFirst().counts());

            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, other.id()));
            assertEquals(before, items(database));
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, OLD_IMPORT));
            assertEquals("0", database.queryText("select count(*) from item"));
        }
    }
}
