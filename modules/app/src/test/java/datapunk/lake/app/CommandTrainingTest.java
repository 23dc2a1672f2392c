package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandTrainingTest {
    /** It has a process of its own, because the program changes system properties and security providers. */
    @Test
    void everyCommandUnderstandsTheResponseAndPrintsIt(@TempDir Path folder) {
        Shell.Result run = Shell.run(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dlake.home=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                CommandTraining.class.getName(),
                folder.toString());

        assertTrue(run.ok(), run::output);
        for (String text : List.of("1,200 points", "Hotel by the canal", "cycle, 1.2 km", "Steps")) {
            assertTrue(run.output().contains(text), run::output);
        }
    }
}
