package datapunk.lake.recovery;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.backup.BackupException;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Repository;
import datapunk.lake.servers.ServerSearch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration that the real pgBackRest refuses to load. */
class InvalidConfigIT {
    @Test
    void theErrorForABucketWithDotsKeepsTheFix(@TempDir Path folder) throws IOException {
        assumeTrue(ServerSearch.ofThisMachine().pgBackRest().fit(), "pgbackrest is not installed");
        var bucket = new Repository.Bucket(
                URI.create("s3://my.lake/archive"),
                Optional.of(URI.create("https://localhost:1")),
                "local",
                "key",
                "secret",
                Optional.empty());
        Path file = folder.resolve("pgbackrest.conf");
        String text = new ArchiveConfig(file, folder.resolve("data"), bucket, Optional.empty(), 14).text("lake");
        // From version 2.58 on, only host-style URLs are refused.
        Files.writeString(file, text.replace("uri-style=path", "uri-style=host"));
        PgBackRest archive = PgBackRest.inCluster(file);
        String message = String.valueOf(
                assertThrows(BackupException.class, archive::catalogue).getMessage());
        assertTrue(message.contains("'my.lake'") && message.contains("remove dots from the bucket name"), message);
    }
}
