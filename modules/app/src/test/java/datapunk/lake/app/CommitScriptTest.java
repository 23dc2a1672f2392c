package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commit that the build writes into the jar, checked against a real Git repository. */
class CommitScriptTest {
    @TempDir
    Path checkout;

    private String head;

    @BeforeEach
    void commitSources() throws IOException {
        assumeTrue(Shell.run("git", "--version").ok(), "Git is not installed");
        copyScript(checkout);
        runGit("init");
        runGit("add", ".");
        runGit("-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "--no-gpg-sign", "-m", "Start");
        head = runGit("rev-parse", "HEAD").substring(0, 8);
    }

    @Test
    void changedSourcesAreMarkedButChangedSettingsAreNot() throws IOException {
        assertEquals(head, readCommit(checkout));
        Files.writeString(Files.createDirectory(checkout.resolve("config")).resolve("lake.properties"), "lake.port=1");
        assertEquals(head, readCommit(checkout));
        Files.writeString(checkout.resolve("modules/app/New.java"), "class New {}");
        assertEquals(head + "-dirty", readCommit(checkout));
    }

    @Test
    void sourcesThatWereUnpackedInsideAnotherRepositoryHaveNoCommit() throws IOException {
        Path unpacked = checkout.resolve("downloads/lake");
        copyScript(unpacked);
        assertEquals("", readCommit(unpacked));
    }

    private static void copyScript(Path sources) throws IOException {
        Files.copy(
                Path.of("commit.sh"),
                Files.createDirectories(sources.resolve("modules/app")).resolve("commit.sh"));
    }

    private static String readCommit(Path sources) {
        return run(List.of("sh", sources.resolve("modules/app/commit.sh").toString()));
    }

    private String runGit(String... arguments) {
        var command = new ArrayList<>(List.of("git", "-C", checkout.toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private static String run(List<String> command) {
        Shell.Result result = Shell.run(command.toArray(String[]::new));
        assertTrue(result.ok(), result::output);
        return result.output().strip();
    }
}
