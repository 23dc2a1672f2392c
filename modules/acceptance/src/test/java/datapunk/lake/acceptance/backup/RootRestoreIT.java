package datapunk.lake.acceptance.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.servers.OsAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore or a first start as root leaves nothing in another user's folder. */
class RootRestoreIT {
    @Test
    void rootIsRefusedBeforeAnythingIsWritten(@TempDir Path folder) throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "not running as root");
        Path foreign = Files.createDirectory(folder.resolve("foreign"));
        Files.setPosixFilePermissions(foreign, PosixFilePermissions.fromString("rwx------"));
        Files.setAttribute(foreign, "unix:uid", 65_534);
        Path backup = Path.of("src/test/resources/releases/16f13d96/backup").toAbsolutePath();
        for (Path data : List.of(foreign, foreign.resolve("data"))) {
            try (var program = LakeProgram.withOwnServers(data)) {
                var result = program.run("restore", backup.toString());
                assertEquals(1, result.code());
                assertTrue(
                        result.err()
                                .contains("Run this command as "
                                        + Files.getOwner(foreign).getName()),
                        result.err());
                if (OsAccount.hasNamespaces()) {
                    String refusal = program.run("up").err();
                    assertTrue(refusal.contains("Run this command as "), refusal);
                }
            }
        }
        try (var left = Files.list(foreign)) {
            // The test keeps the output of a command beside its data folder.
            assertEquals(
                    List.of(), left.filter(path -> !path.endsWith("data-said")).toList());
        }
    }
}
