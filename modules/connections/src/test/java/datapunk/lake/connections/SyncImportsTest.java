package datapunk.lake.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionStatus;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quota of members. */
class SyncImportsTest {
    @Test
    void uploadsAndSyncsShareTheQuota(@TempDir Path folder) throws IOException {
        var member = new Owner(2);
        FileStores files = FileStores.temporary(folder);
        files.originals()
                .move(Files.write(folder.resolve("upload"), new byte[60]), OriginalKey.of(member, "a".repeat(64)));
        var status = new ConnectionStatus(
                UUID.randomUUID(),
                Kind.IMAP,
                "",
                "",
                "",
                false,
                "",
                List.of(),
                Optional.empty(),
                ConnectionStatus.State.SYNCING,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty(),
                Optional.empty());
        try (var imports = new SyncImports(
                new StoredConnection(member, status, "", 0, 0),
                null,
                new SyncImports.ImportContext(null, new ConnectionsConfig("", files, folder, 100), new Phaser(1)),
                () -> {})) {
            var fetched =
                    List.of(new SyncTarget.NamedFile(Files.write(imports.createFile(), new byte[41]), "emails.mbox"));
            assertTrue(assertThrows(FaultException.class, () -> imports.start(fetched))
                    .fault()
                    .detail()
                    .contains("quota"));
        }
        assertEquals(60, files.originals().countBytes(member));
    }
}
