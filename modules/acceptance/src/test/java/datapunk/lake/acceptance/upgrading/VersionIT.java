package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.model.program.BuildCommit;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user can tell the release of a program and of a backup, and so which steps of an upgrade apply. */
class VersionIT extends BrowserTestCase {
    @Test
    void theCommandTheStatusPageAndABackupNameTheCommit(@TempDir Path folder) throws IOException {
        assumeTrue(Files.exists(Path.of("../../.git")), "the sources are not a Git checkout");
        String commit = BuildCommit.read().orElseThrow();
        assertTrue(commit.matches("[0-9a-f]{8}(-dirty)?"), commit);

        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/status").awaitText("Version test (commit " + commit + ")");
            session.screenshot("status-commit");
        }
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            assertEquals(
                    "Commit " + commit,
                    program.run("--version").out().lines().toList().getLast());

            JsonObject backup =
                    program.run("backup", folder.toString(), "--json").json();
            assertEquals(commit, backup.getString("commit"));
            Path manifest = Path.of(backup.getString("folder"), "manifest.json");
            assertEquals(commit, new JsonObject(Files.readString(manifest)).getString("commit"));
            LakeProgram.assertPrints(0, ", commit " + commit, program.run("backup", "--list", folder.toString()));
        }
    }
}
