package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.acceptance.support.TwoAccounts;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code index} command, and what becomes of optional indexes and diagnostic extensions in a backup. */
@Tag("slow")
@Tag("integrity")
class IndexCommandIT {
    private static String expect(int code, CommandResult result) {
        assertEquals(code, result.code(), result.out() + result.err());
        return result.out() + result.err();
    }

    private static void execute(TestDatabase database, String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void repairsAndSurvivesARestoreByAnOrdinaryRole(@TempDir Path folder) throws IOException, SQLException {
        Path data = folder.resolve("data");
        TestDatabase first = TestServers.database();
        try (var program = new LakeProgram(data, first.url())) {
            assertTrue(expect(1, program.run("index")).contains("No lake is running"));
            var lake = program.up();
            Path points = Takeout.file(folder.resolve("a.csv"), "time,lat,lon\n2024-03-01T10:00:00Z,52.5,13.4\n");
            LakeUnderTest.awaitEnd(lake.client(), lake.client().startImport(List.of(points)));
            execute(first, "drop index item_time; delete from pyramid");
            assertTrue(expect(3, program.run("index", "check")).contains("index rebuild item_time map"));
            expect(2, program.run("index", "rebuild"));
            expect(0, program.run("index", "rebuild", "item_time", "map"));
            assertTrue(expect(1, program.run("index", "drop", "item_time")).contains("cannot be dropped"));
            assertTrue(expect(1, program.run("index", "cancel")).contains("No index job is running"));
            expect(0, program.run("index", "add", "import_file_content_hash"));
            assertTrue(expect(0, program.run("index", "advise")).contains("no recommendations"));
            assertEquals(
                    2,
                    DatabaseContent.number(
                            first, "select count(*) from pg_extension where extname in ('amcheck', 'pgstattuple')"));
            expect(0, program.run("backup"));
        }

        TestDatabase second = TestServers.database();
        String role = second.name() + "_owner";
        execute(
                second,
                "create role %s login password 'secret'; alter database %s owner to %1$s"
                        .formatted(role, second.name()));
        var ordinary = new TestDatabase(second.host(), second.port(), second.name(), role, "secret");
        try (var program = new LakeProgram(data, ordinary.url())) {
            String backup = new BackupFolder(data.resolve("backups"))
                    .entries()
                    .getFirst()
                    .name();
            assertFalse(expect(0, program.run("restore", backup)).contains("amcheck"));
            program.up();
            JsonObject list = program.run("index", "list", "import_file_content_hash", "--json")
                    .json();
            assertEquals(List.of("valid"), TwoAccounts.column(list, "indexes", "status"));
            assertTrue(expect(0, program.run("index", "check")).contains("amcheck extension is not available"));
        }
    }
}
