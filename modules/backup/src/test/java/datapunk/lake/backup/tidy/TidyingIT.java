package datapunk.lake.backup.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.FreeSpace;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.pg.Statements;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.store.schema.Schema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted data leaves the files of a managed database, and the databases beside it expire. */
@Tag("integrity")
class TidyingIT {
    private static final String MARKER = "quincemarker";

    /** Rewriting the table waits for as long as another session has this lock. */
    private static final String GATED_INDEX = """
            create function pass_gate(text) returns text language sql immutable as 'select $1 from pg_advisory_xact_lock(7)';
            create index on device (pass_gate(label))
            """;

    @TempDir
    Path data;

    private boolean hasMarker(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve("postgres/postgres/data/" + folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** A query waits for the table during two polls of its rewrite, unless that gives way earlier. */
    private static void rewriteWhileInUse(TableFiles tables, Connection session, Connection reader) throws Exception {
        var sql = Statements.inline(session);
        String atGate = "select from pg_locks where locktype = 'advisory' and not granted";
        String atTable = "select from pg_locks where relation = 'device'::regclass and not granted";
        var polls = new AtomicInteger();
        reader.setAutoCommit(true);
        sql.execute("select pg_advisory_lock(7)");
        try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
            tables.rewrite(session, () -> {
                try {
                    if (sql.returnsRow(atGate) && polls.incrementAndGet() == 1) {
                        var _ = thread.submit(() -> Statements.inline(reader).returnsRow("select from device"));
                        while (sql.returnsRow(atGate) && !sql.returnsRow(atTable)) {
                            Thread.onSpinWait();
                        }
                    } else if (polls.get() > 1) {
                        sql.execute("select pg_advisory_unlock_all()");
                        sql.execute("select from device"); // waits for the end of the rewrite
                    }
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
        sql.execute("select pg_advisory_unlock_all()");
    }

    @Test
    void aTableIsRewrittenEvenIfItIsAlwaysInUseAndOldCopiesGo() throws Exception {
        Path current = PrivatePostgres.folderOf(BackedUpLake.servers(data));
        try (var server = PrivatePostgres.startIn(Files.createDirectories(current), ServerSettings.forTests());
                Connection session = Database.at(server.url()).open();
                Connection reader = Database.at(server.url()).open()) {
            Schema.prepare(Database.at(server.url()));
            var lake = new BackedUpLake(
                    DatabaseAddress.parse(server.url()),
                    data,
                    "a",
                    "1",
                    FileStores.temporary(data),
                    data.resolve("key"),
                    "");
            session.setAutoCommit(true);
            var sql = Statements.inline(session);
            sql.execute("insert into device (shard_key, id, label) values (1, 1, '" + MARKER + "'), (1, 2, 'stays')");
            sql.execute("delete from device where id = 1");
            sql.execute(
                    "insert into import (shard_key, id, sample, status, given) values (1, gen_random_uuid(), false, 'undone', '[]')");

            sql.execute("checkpoint");
            assertTrue(hasMarker("pg_wal"));
            sql.execute(GATED_INDEX);
            Duration patience = Duration.ofMillis(200);
            new TableFiles(lake, patience, new FreeSpace(data, Long.MAX_VALUE)).rewrite(session, () -> {});
            assertTrue(TableFiles.findProblem(data).orElseThrow().contains("Not enough space for rewriting"));
            var tables = new TableFiles(lake, patience, new FreeSpace(data, 0));
            rewriteWhileInUse(tables, session, reader);
            assertEquals(Optional.empty(), TableFiles.findProblem(data));
            assertTrue(hasMarker("base"), "It gives way in the first night.");
            reader.setAutoCommit(false);
            Statements.inline(reader).execute("select from device");
            tables.rewrite(session, () -> {});
            assertTrue(hasMarker("base"), "It does not wait for a running query.");
            reader.rollback();
            rewriteWhileInUse(tables, session, reader);
            assertFalse(hasMarker("base"));
            assertFalse(hasMarker("pg_wal"));
            assertEquals(List.of("stays"), sql.queryList("select label from device", String.class));

            List<Path> old = List.of(
                    Files.createDirectories(data.resolve("postgres/before-restore-2026-01-01-120000-2/data"))
                            .getParent(),
                    Files.createDirectories(data.resolve("postgres/before-upgrade-2026-01-01-120000")),
                    Files.createFile(data.resolve("connections.key.before-restore-2026-01-01-120000")));
            List<Path> kept = List.of(
                    Files.createDirectories(data.resolve("postgres/before-restore-2026-01-04-120000")),
                    Files.createDirectories(data.resolve("postgres/before-restore-mine")));
            sql.execute("create database \"before-restore-2026-01-01-120000\"");
            Instant now = Instant.parse("2026-02-02T00:00:00Z");
            Path uploads =
                    Files.createDirectories(lake.stores().originals().folder().resolve("1"));
            Files.createFile(uploads.resolve("a".repeat(64)));
            Files.createFile(uploads.resolve("b".repeat(64)));
            sql.execute("insert into original_lock values (1, 'a', '1/' || repeat('b', 64), false, now())");
            String released = "select key from original_lock where deleting";
            new SetAsideDatabases(lake).releaseUploads(session, now);
            assertEquals(List.of(), sql.queryList(released, String.class), "a newer database may need them");
            new SetAsideDatabases(lake).deleteExpiredFolders(now);
            new SetAsideDatabases(lake).dropExpiredDatabases(session, now);
            assertEquals(
                    kept,
                    Stream.concat(old.stream(), kept.stream())
                            .filter(Files::exists)
                            .toList());
            assertFalse(sql.returnsRow("select from pg_database where datname like 'before%'"));

            Files.delete(kept.getLast());
            new SetAsideDatabases(lake).releaseUploads(session, now.plus(Duration.ofDays(3)));
            assertEquals(List.of("1/" + "a".repeat(64)), sql.queryList(released, String.class));
        }
    }
}
