package datapunk.lake.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.dump.DumpCheck;
import datapunk.lake.backup.dump.PostgresClient;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupFinder;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.restore.BackupRestore;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.bus.FaultException;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.Shell;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of databases that hold more than the lake, and backups and databases of other versions. */
@Tag("integrity")
class SharedDatabaseIT {
    /** What the official PostGIS image does in its database, and tables of somebody else. */
    private static final String IMAGE = "create extension postgis_topology; create extension fuzzystrmatch;"
            + " create extension postgis_tiger_geocoder; create schema other; create table other.t as select 1 n";

    private static final String FIX = "insert into block (shard_key, stream, day, part, n, hash, t, lon, lat)"
            + " values (1, 1, 1, 0, 1, '', '{1}', '{2}', '{3}')";

    @TempDir
    Path data;

    private static void execute(TestDatabase database, String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String value(TestDatabase database, String query) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    private static TestDatabase image() throws SQLException {
        TestDatabase database = TestServers.database();
        execute(database, IMAGE);
        return database;
    }

    /** The same database for a new role without privileges. */
    private static TestDatabase role(TestDatabase admin) throws SQLException {
        String name = "role_" + UUID.randomUUID().toString().replace("-", "");
        execute(admin, "create role " + name + " login password 'secret'");
        return new TestDatabase(admin.host(), admin.port(), admin.name(), name, "secret");
    }

    private static TestDatabase owner(TestDatabase admin) throws SQLException {
        TestDatabase owner = role(admin);
        execute(admin, "alter database " + admin.name() + " owner to " + owner.user());
        return owner;
    }

    private Backup backUp(TestDatabase database) throws SQLException {
        Schema.prepare(Database.at(database.url()));
        execute(database, FIX);
        DatabaseAddress address = DatabaseAddress.parse(database.url());
        assertEquals(Optional.empty(), DumpCheck.programs(address, true));
        var lake = new SmallLake(database, data);
        BackupPlaces places = lake.places(data.resolve("backups"));
        return new BackupWriter(lake.describe(), places.orderManual(places.preferred()), (_, _) -> {}).write();
    }

    private void restore(Path backup, TestDatabase into) throws IOException, SQLException {
        var lake = new SmallLake(into, data);
        Backup found =
                Backup.open(new BackupFinder(lake.places(data)).find(backup.toString(), false), RecoveryKey::generate);
        new BackupRestore(
                        new LakeRestore(data, "place", (_, _) -> {}),
                        lake.describe().stores(),
                        found)
                .intoDatabase(DatabaseAddress.parse(into.url()), true);
        assertEquals("{2}", value(into, "select lon from block"));
    }

    private static void edit(Backup backup, Consumer<JsonObject> change) throws IOException {
        Path file = Path.of(backup.location()).resolve(Manifest.NAME);
        var manifest = new JsonObject(Files.readString(file));
        change.accept(manifest);
        Files.writeString(file, manifest.encode());
    }

    @Test
    void anOwnerWithoutSuperuserBacksUpAndRestoresBesideTheImagesExtensions() throws Exception {
        TestDatabase admin = image();
        execute(admin, "create table private (n serial)");
        TestDatabase owner = owner(admin);
        execute(owner, "create extension hstore; create table notes as select 'a=>b'::hstore tags");
        Backup backup = backUp(owner);

        TestDatabase target = owner(image());
        restore(Path.of(backup.location()), target);
        assertEquals("b", value(target, "select tags -> 'a' from notes"));
        assertEquals("t", value(target, "select to_regclass('private') is null"));
    }

    @Test
    void aBackupOfTheFirstFormatRestoresWithoutItsForeignSchemas() throws Exception {
        TestDatabase source = image();
        Backup backup = backUp(source);
        DurableFiles.delete(Path.of(backup.location(), "database"));
        Shell.Result dumped = Shell.run(
                PostgresClient.find(backup.manifest().postgres())
                        .bin()
                        .resolve("pg_dump")
                        .toString(),
                "--format=directory",
                "--no-owner",
                "--no-privileges",
                "--exclude-table-data=*.spatial_ref_sys",
                "--file=" + Path.of(backup.location(), "database"),
                source.url());
        assertTrue(dumped.ok(), dumped::output);
        var files = new JsonObject();
        try (Stream<Path> inside = Files.list(Path.of(backup.location(), "database"))) {
            for (Path file : inside.toList()) {
                files.put(
                        "database/" + file.getFileName(),
                        JsonObject.of(
                                "bytes",
                                Files.size(file),
                                "sha256",
                                new Sha256().add(file).hex()));
            }
        }
        edit(backup, manifest -> {
            manifest.put("files", files).remove("format");
            manifest.put("originals", new JsonObject()).remove("inventory");
            manifest.getJsonObject("tables").put("other.t", 1);
        });

        restore(Path.of(backup.location()), image());
        TestDatabase plain = owner(TestServers.database());
        restore(Path.of(backup.location()), plain);
        assertEquals(
                "plpgsql,postgis", value(plain, "select string_agg(extname, ',' order by extname) from pg_extension"));
    }

    @Test
    void whatANewerVersionMadeIsRefusedBeforeAnythingChanges() throws Exception {
        TestDatabase source = TestServers.database();
        Backup backup = backUp(source);
        TestDatabase target = TestServers.database();
        edit(backup, manifest -> manifest.put("migrations", JsonArray.of("V999_future")));
        assertNewer(assertThrows(BackupException.class, () -> restore(Path.of(backup.location()), target)));
        edit(backup, manifest -> manifest.clear().put("format", Cover.FORMAT + 1));
        assertNewer(assertThrows(BackupException.class, () -> restore(Path.of(backup.location()), target)));
        assertNewer(assertThrows(BackupException.class, () -> restore(data.resolve("backups"), target)));
        assertEquals("t", value(target, "select to_regclass('migration') is null"));

        execute(source, "update migration set name = 'V999_future' where name = '" + Schema.MIGRATIONS.getLast() + "'");
        assertNewer(assertThrows(
                FaultException.class,
                () -> Schema.prepare(Database.at(source.url()), () -> {
                    throw new AssertionError("an update has begun");
                })));
    }

    private static void assertNewer(RuntimeException refusal) {
        String said = String.valueOf(refusal.getMessage());
        assertTrue(said.contains("newer version") && said.contains("Nothing was changed"), said);
    }

    @Test
    void aMissingGrantIsNamedAndIsEnough() throws Exception {
        TestDatabase admin = TestServers.database();
        TestDatabase user = role(admin);
        execute(admin, "revoke create on schema public from public");
        String said = assertThrows(FaultException.class, () -> Schema.prepare(Database.at(user.url())))
                .fault()
                .detail();
        assertFalse(said.contains("secret"), said);
        assertEquals(Optional.empty(), DumpCheck.programs(DatabaseAddress.parse(user.url()), true));
        execute(admin, said.substring(said.indexOf("grant usage")));
        assertEquals(1, backUp(user).manifest().contents().fixes());
    }
}
