package datapunk.lake.formats.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.Jazzer;
import datapunk.lake.testkit.TimeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fuzzes each of our own parsers of email, notes, statements, contacts and calendars in a process of its own. */
@Tag("slow")
class ParserFuzzTest {
    /** How long each of the two phases of a target takes. */
    private static final int SECONDS = Integer.parseInt(System.getenv().getOrDefault("LAKE_FUZZ_SECONDS", "120"));

    /** The default heap, less what a running lake holds. */
    private static final String HEAP = "-Xmx192m";

    @ParameterizedTest
    @EnumSource
    void aParserSurvivesWhatTheFuzzerFinds(FuzzTarget target) throws IOException, InterruptedException {
        Path folder = Path.of("target", "fuzz", target.name()).toAbsolutePath();
        Path corpus = Files.createDirectories(folder.resolve("corpus"));
        List<byte[]> seeds = target.listSeeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        runJava(
                folder.resolve("jazzer.log"),
                Jazzer.class.getName(),
                "--target_class=" + FuzzRun.class.getName(),
                "--target_args=" + target.name(),
                "--instrumentation_includes=datapunk.lake.formats.**",
                "--instrumentation_excludes=datapunk.lake.formats.fuzz.**",
                "--custom_hook_includes=datapunk.lake.formats.**",
                "--custom_hook_excludes=datapunk.lake.formats.fuzz.**",
                "-max_total_time=" + SECONDS,
                "-print_final_stats=1",
                corpus.toString());
        runJava(
                folder.resolve("amplified.log"),
                FuzzRun.class.getName(),
                target.name(),
                corpus.toString(),
                Integer.toString(SECONDS));
    }

    private static void runJava(Path log, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                HEAP,
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(log.getParent().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            String hint = "See " + log + ". The input is beside it.";
            assertTrue(process.waitFor(TimeLimits.ofSeconds(SECONDS + 120)), hint);
            assertEquals(0, process.exitValue(), hint);
        } finally {
            process.destroyForcibly();
        }
    }
}
