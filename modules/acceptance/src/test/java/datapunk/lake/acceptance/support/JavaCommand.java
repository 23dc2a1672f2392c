package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.RunFolder;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/**
 * How tests start the program. They do so dozens of times, so a first run leaves its classes in an
 * archive (an ahead-of-time cache), which needs them in jars.
 */
public final class JavaCommand {
    private static final String ARCHIVE = "classes.aot";
    private static final Path FOLDER = RunFolder.prepare("program", JavaCommand::createArchive);

    /** The JVM option that loads the archive. */
    public static final String ARCHIVE_OPTION = "-XX:AOTCache=" + FOLDER.resolve(ARCHIVE);

    /** Everything before the arguments of the program. */
    public static final List<String> WORDS = words(FOLDER, ARCHIVE_OPTION);

    private JavaCommand() {}

    private static void createArchive(Path folder) throws IOException {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (entry.endsWith(".jar")) {
                jars.add(entry);
            } else if (entry.endsWith(File.separator + "classes") && Files.isDirectory(Path.of(entry))) {
                jars.add(folder.resolve(jars.size() + ".jar").toString());
                assertEquals(
                        0,
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "c0f", jars.getLast(), "-C", entry, "."));
            }
        }
        Files.writeString(folder.resolve("classpath"), String.join(File.pathSeparator, jars));
        try {
            importOnce(words(folder, "-XX:AOTCacheOutput=" + folder.resolve(ARCHIVE)), folder);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** If this fails there is no archive, and the program only starts more slowly. */
    private static void importOnce(List<String> words, Path folder) throws IOException, InterruptedException {
        var run = new ProcessBuilder(new ArrayList<>(words))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        run.command()
                .addAll(List.of(
                        "import",
                        Takeout.file(folder.resolve("records.json"), Takeout.records(0, 50))
                                .toString()));
        run.environment().keySet().removeIf(name -> name.startsWith("LAKE_"));
        run.environment()
                .putAll(Map.of(
                        "LAKE_DATA",
                        folder.resolve("data").toString(),
                        "LAKE_PORT",
                        "0",
                        "LAKE_SEARCH_MEANING",
                        "false",
                        "LAKE_DATABASE_URL",
                        TestServers.database().url(),
                        "LAKE_REDIS_URL",
                        LakeUnderTest.NO_REDIS));
        assertTrue(run.start().waitFor(Await.LONG_GUARD));
    }

    private static List<String> words(Path folder, String archiveOption) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xmx256m",
                "-XX:MetaspaceSize=96m",
                "--enable-native-access=ALL-UNNAMED",
                TimeLimits.JVM_OPTION,
                archiveOption,
                "-Xlog:disable",
                "-cp",
                LakeProgram.text(folder.resolve("classpath")),
                "datapunk.lake.app.Main");
    }
}
