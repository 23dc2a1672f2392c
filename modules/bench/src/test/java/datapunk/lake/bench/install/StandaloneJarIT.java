package datapunk.lake.bench.install;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar alone, outside the checkout, run by an ordinary user. */
@TimeLimit(seconds = 600)
class StandaloneJarIT {
    private static final String LAKE = "java -jar lake.jar ";

    @TempDir
    Path home;

    @BeforeEach
    void copyTheJar() throws IOException {
        Files.copy(Path.of(System.getProperty("lake.jar", "../app/target/lake.jar")), home.resolve("lake.jar"));
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
        assertFalse(output.contains("./lake ") || output.contains("config/lake.properties"), output);
    }

    @Test
    @Tag("slow")
    void importsTheSampleAndServesItWithTheCommandOfItsServiceUnit() throws Exception {
        try (var shell = new UserShell(home)) {
            shell.environment.put("LAKE_SEARCH_MEANING", "false"); // embedding the sample would take a whole core
            assertContains(LAKE + "up", shell.run(1, LAKE + "link"));
            assertContains("Your access token", shell.run(0, LAKE + "demo --exit"));
            shell.run(0, LAKE + "settings | sed 's/^#lake.backup.keep=5/lake.backup.keep=0/' > data/lake.properties");

            String unit = shell.run(0, "java -Xmx300m -jar lake.jar service install --print");
            assertContains("WorkingDirectory=" + home.toRealPath() + "/\n", unit);
            String start = unit.replaceFirst("(?s).*\nExecStart=([^\n]*).*", "$1");
            assertContains("-Xmx300m", start);
            assertContains("lake.jar link", shell.start(start, "Sign in with"));

            assertContains("Great Buddha", shell.run(0, LAKE + "day 2019-10-27"));
            assertContains(" – ", shell.run(0, "LANG= " + LAKE + "day 2019-10-27"));
            assertContains("postgis", shell.run(0, LAKE + "db -- -Atc 'select extname from pg_extension'"));
            assertContains("read-only", shell.run(1, LAKE + "db -- -c 'delete from block'"));
            assertContains(
                    "set LAKE_DATA=" + home.toRealPath().resolve("data"),
                    shell.run(1, "mkdir other && cd other && java -jar ../lake.jar link"));
            assertContains("Stopped", shell.run(0, LAKE + "stop"));
        }
    }

    @Test
    void aFirstStartGeneratesNoSampleAndHintsNameTheJar() throws Exception {
        try (var shell = new UserShell(home)) {
            // These commands end before the optimising compiler would pay.
            shell.environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
            String started = shell.start(LAKE + "up", "Ctrl-C");
            assertContains("Your access token", started);
            assertFalse(Files.exists(home.resolve("data/sample")));
            assertContains(LAKE + "stop", shell.run(1, LAKE + "up"));
            assertContains(LAKE + "import", shell.run(0, LAKE + "imports"));
            assertContains(LAKE + "devices add", shell.run(0, LAKE + "devices"));
            assertContains("-Xmx", shell.run(0, "LAKE_HEAP=1g " + LAKE + "status"));
            assertContains("Set LANG=", shell.run(2, "LANG= " + LAKE + "import \"$(printf 'K\\303\\266ln')\""));
            assertContains("Everyday commands:", shell.run(0, LAKE));
            assertSearchesByMeaning(shell);
            shell.run(0, LAKE + "stop");
        }
    }

    /** The index, the native libraries and the model work from the shaded jar. */
    private void assertSearchesByMeaning(UserShell shell) throws IOException, InterruptedException {
        Files.writeString(home.resolve("mail.eml"), """
                From: desk@hotel.invalid
                Date: Wed, 01 Jan 2020 01:00:00 +0000
                Message-ID: <1@hotel.invalid>
                Subject: Your hotel room is booked

                Two nights, double bed.
                """);
        shell.run(0, LAKE + "import mail.eml");
        String search = LAKE + "search --mode meaning accommodation";
        assertContains("hotel room", shell.run(0, "for i in $(seq 30); do " + search + " | grep hotel && break; done"));
    }

    @Test
    void anOldJavaIsToldWhichVersionIsNeeded() throws Exception {
        Path installed = Path.of("/usr/lib/jvm");
        assumeTrue(Files.isDirectory(installed));
        Optional<Path> old;
        try (Stream<Path> folders = Files.list(installed)) {
            old = folders.filter(folder -> folder.getFileName().toString().matches("java-(8|11|17|21)-.*"))
                    .map(folder -> folder.resolve("bin/java"))
                    .filter(Files::isExecutable)
                    .findAny();
        }
        assumeTrue(old.isPresent(), "no old Java is installed");
        try (var shell = new UserShell(home)) {
            assertContains("Datapunk Lake needs Java 25 or newer.", shell.run(1, old.get() + " -jar lake.jar up"));
        }
    }
}
