package datapunk.lake.backup;

import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.bucket.Buckets;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** A database with one point, and a data folder. */
public record SmallLake(TestDatabase database, Path data) {

    /** Creates the schema and the point. */
    public static SmallLake create(Path data) throws SQLException {
        var lake = new SmallLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), data);
        lake.execute("insert into block (shard_key, stream, day, part, n, hash, t, lon, lat)"
                + " values (1, 1, 1, 0, 1, '', '{1}', '{1}', '{1}')");
        return lake;
    }

    /** What a backup needs to know of it. */
    public BackedUpLake describe() {
        return new BackedUpLake(
                DatabaseAddress.parse(database.url()),
                data,
                "place",
                "1.2",
                new FileStores(OriginalStore.in(data.resolve("uploads")), Buckets.NONE, data.resolve("tmp")),
                data.resolve("connections.key"),
                "#lake.oidc.secret=from-the-environment\nlake.port=8443\n");
    }

    /** Its places, with this as {@code lake.backup.folder}. */
    public BackupPlaces places(Path configured) {
        return new BackupPlaces(data, new BackupFolder(configured), Buckets.NONE);
    }

    /** Runs a statement. */
    public void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Writes a file, and records it as the place of an item, like a scan after the import of its folder. */
    public Path addInPlace(Path file, String item) throws IOException, SQLException {
        Files.createDirectories(DurableFiles.folder(file));
        Files.writeString(file, "the bytes of " + item);
        execute("""
                with source as (
                    insert into media_source (shard_key, id, origin, place, path, key, name, bytes, modified)
                    values (1, gen_random_uuid(), 'path', 'place', '%s', '', '', %d, %d) returning id, bytes)
                insert into media_file (shard_key, item, source, stream, t, type, path, entry, start, length, packing)
                select 1, md5('%s')::uuid, id, 1, now(), 'image/jpeg', '', 0, 0, bytes, 'none' from source""".formatted(
                        file, Files.size(file), Files.getLastModifiedTime(file).toMillis(), item));
        return file;
    }

    /** Puts a file into the store of originals, as an upload that waits for its import. */
    public Path addStored(String text) throws IOException, SQLException {
        execute("insert into original_lock values (1, 'place', '1/"
                + new Sha256().add(text).hex() + "', false, now())");
        return addStray(text);
    }

    /** Puts a file there that the database does not know, as a restore leaves it. */
    public Path addStray(String text) throws IOException {
        Path account = Files.createDirectories(data.resolve("uploads/1"));
        return Files.writeString(account.resolve(new Sha256().add(text).hex()), text);
    }

    /** Runs a program, and returns whether it succeeded. */
    public static boolean run(String... words) throws IOException, InterruptedException {
        return new ProcessBuilder(words).inheritIO().start().waitFor() == 0;
    }
}
