package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.pg.Statements;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerException;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Copies to the same version, which needs no second installation. {@code DbUpgradeIT} in app changes the version. */
@Tag("integrity")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresUpgradeIT {
    private Path data;
    private Path current;

    @BeforeAll
    void createServer(@TempDir Path folder) {
        data = folder;
        current = DatabaseSwap.current(data);
        try (var _ = start()) {
            connect(current, "lake").execute("""
                    create table note (id serial, body text, place geometry);
                    insert into note (body, place) values ('Grüße', 'POINT(12.5 55.6)'), (null, null);
                    create role grafana login password 'chart';
                    create schema "My Views";
                    create view "My Views".notes as select body from note;
                    grant usage on schema "My Views" to grafana;
                    grant select on "My Views".notes to grafana""");
            connect(current, "lake").execute("create database other");
            connect(current, "other").execute("create table own as select 42 as answer");
        }
    }

    @Test
    void keepsRolesAndOtherDatabasesAndAcceptsNoWriteMeanwhile() throws Exception {
        TestDatabase lake = connect(current, "lake");
        List<String> steps = new ArrayList<>();
        PostgresUpgrade.Result result = upgrade(step -> {
            steps.add(step);
            assertThrows(BackupException.class, () -> LakeRestore.settle(data));
            assertThrows(ServerException.class, this::start);
            assertThrows(SQLException.class, lake::connect);
            if (step.startsWith("backing up")) {
                var refused = assertThrows(
                        IllegalStateException.class,
                        () -> connect(DatabaseSwap.isolation(data), "lake").execute("delete from note"));
                assertTrue(refused.getMessage().contains("read-only"), refused::getMessage);
            }
        });
        assertTrue(steps.containsAll(List.of("backing up the database", "comparing the contents")), steps::toString);
        assertEquals(3, result.rows());
        assertTrue(Files.exists(result.aside().resolve("data/PG_VERSION")));
        try (var _ = start()) {
            assertEquals("3", query(lake, "select nextval('note_id_seq')"));
            assertEquals("42", query(connect(current, "other"), "select answer from own"));
            assertEquals(
                    "Grüße",
                    query(
                            new TestDatabase(lake.host(), lake.port(), "lake", "grafana", "chart"),
                            "select max(body) from \"My Views\".notes"));
        }
    }

    @Test
    void discardsACopyWithOneChangedValue() throws SQLException {
        var refused = assertThrows(
                BackupException.class,
                () -> upgrade(step -> {
                    if (step.startsWith("comparing")) {
                        connect(DatabaseSwap.fresh(data), "lake")
                                .execute("update note set body = '' where body is null");
                    }
                }));
        assertTrue(refused.getMessage().contains("differs from the original in public.note."), refused::getMessage);
        assertTrue(Files.notExists(DatabaseSwap.fresh(data)));
        try (var _ = start()) {
            assertEquals("1", query(connect(current, "lake"), "select count(body) from note"));
        }
    }

    @Test
    void checksTheFreeSpaceBeforeAnyStep() throws IOException {
        Path sparse = current.resolve("data/base/1/sparse");
        try (var file = new RandomAccessFile(sparse.toFile(), "rw")) {
            file.setLength(data.toFile().getUsableSpace());
            var refused = assertThrows(BackupException.class, () -> upgrade(Assertions::fail));
            assertTrue(refused.getMessage().contains("Not enough space for the upgrade"), refused::getMessage);
        } finally {
            Files.delete(sparse);
        }
    }

    private PostgresUpgrade.Result upgrade(Consumer<String> atNewStep) throws IOException {
        Set<String> seen = new HashSet<>();
        var restore = new LakeRestore(data, "folder", (step, _) -> {
            if (seen.add(step)) {
                atNewStep.accept(step);
            }
        });
        return new PostgresUpgrade(restore)
                .run(ServerSearch.ofThisMachine().newest().orElseThrow(), _ -> {});
    }

    private PrivatePostgres start() {
        return PrivatePostgres.startIn(current, ServerSettings.forTests());
    }

    private TestDatabase connect(Path server, String name) {
        try {
            int port = Integer.parseInt(Files.readString(server.resolve("port")).strip());
            return new TestDatabase("127.0.0.1", port, name, "lake", new PostgresFolder(current).secret());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String query(TestDatabase database, String sql) throws SQLException {
        try (Connection connection = database.connect()) {
            return Statements.inline(connection).query(sql).texts().getFirst().getFirst();
        }
    }
}
