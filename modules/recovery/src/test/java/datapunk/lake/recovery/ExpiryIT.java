package datapunk.lake.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stanzas that restores and pauses leave in a real archive. */
@Tag("slow")
@Tag("integrity")
class ExpiryIT {
    @TempDir
    Path folder;

    @Test
    void aStanzaIsDeletedOnlyWhenNoTimeInTheRetentionPeriodNeedsIt() throws Exception {
        assumeTrue(ServerSearch.ofThisMachine().pgBackRest().fit(), "pgbackrest is not installed");
        Path archive = Files.createDirectory(folder.resolve("archive"));
        Path data = Files.createDirectory(folder.resolve("data"));
        archiveOnce(data.resolve("unencrypted"));
        Files.move(data.resolve("unencrypted"), archive, StandardCopyOption.REPLACE_EXISTING);
        RecoveryKey key = RecoveryKey.generate();
        new KeyFile(data).adopt(key);
        String first = archiveOnce(archive).stanza();
        try (Stream<Path> files = Files.walk(archive)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(100))));
            }
        }
        ArchivedServer second = archiveOnce(archive);
        PgBackRest pgBackRest = second.archive();
        List<String> both = List.of(first, second.stanza());
        assertEquals(both, stanzas(pgBackRest), "an old archive may be the only copy of a lost data folder");

        ManagedStanza.expire(pgBackRest, second.stanza(), Instant.now().plus(Duration.ofDays(13)));
        assertEquals(both, stanzas(pgBackRest));
        assertTrue(Vault.plain(archive).isUsed());
        ManagedStanza.expire(pgBackRest, second.stanza(), Instant.now().plus(Duration.ofDays(15)));
        assertEquals(List.of(second.stanza()), stanzas(pgBackRest));
        assertEquals(
                List.of(second.stanza()),
                List.of(Vault.encrypted(archive, key)
                        .folder()
                        .resolve("archive")
                        .toFile()
                        .list()));
        assertFalse(Vault.plain(archive).isUsed());
    }

    /** Turns archiving off and on, and lets two processes compete for the first base backup. */
    private ArchivedServer archiveOnce(Path archive) throws IOException, SQLException {
        Path data = folder.resolve("data");
        new ManagedArchive(data, new RecoveryConfig(Optional.empty(), 14)).configure("id");
        var managed = new ManagedArchive(data, new RecoveryConfig(Optional.of(archive), 14));
        managed.configure("id");
        try (var postgres = PrivatePostgres.start(data.resolve("postgres"), ServerSettings.forTests());
                Connection connection = Database.at(postgres.url()).open()) {
            ArchivedServer server =
                    managed.running(DatabaseAddress.parse(postgres.url())).orElseThrow();
            ArchiverState state = ArchiverState.read(connection);
            connection.commit();
            List<BaseBackups> processes = List.of(new BaseBackups(server), new BaseBackups(server));
            var other = CompletableFuture.runAsync(() -> processes.getLast().maintain(state));
            processes.getFirst().maintain(state);
            other.join();
            processes.forEach(
                    process -> assertEquals(Optional.empty(), process.status().problem()));
            assertEquals(
                    1,
                    server.archive().catalogue().histories().getLast().backups().size());
            return server;
        }
    }

    private static List<String> stanzas(PgBackRest archive) {
        return archive.catalogue().histories().stream().map(History::stanza).toList();
    }
}
