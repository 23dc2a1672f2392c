package datapunk.lake.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code results.sh} with the real Maven and the root POM on classes that fail. */
@TimeLimit(seconds = 300)
class ResultsScriptIT {
    private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
    private static final String FAIL_ONCE = "Assertions.assertFalse(isFirst, \"x\".repeat(2000));";

    /** To save time, only Surefire's goal runs in place of the phase, and the reports are not compiled again. */
    private static final String SCRIPT = """
            home=$0 repository=$1 JAVA_HOME=$2 strict=
            export JAVA_HOME MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
            say() { echo "$*"; }
            maven() { mvn -B -o -Dmaven.repo.local="$repository" $(echo "$*" | sed 's/test$/surefire:test/'); }
            . "$home/modules/testkit/results.sh"
            run_report() {
              "$JAVA_HOME/bin/java" $MAVEN_OPTS -cp "$home/modules/testkit/target/classes" datapunk.lake.testkit.report.$1 .
            }
            mkdir target
            run_maven test
            """;

    @TempDir
    Path project;

    @BeforeEach
    void writePoms() throws IOException {
        String root = Files.readString(HOME.resolve("pom.xml"));
        write(
                "pom.xml",
                root.replaceFirst("(?s)<modules>.*?</modules>", "<modules><module>modules/a</module></modules>"));
        String own = Files.readString(Path.of("pom.xml"));
        write("modules/a/pom.xml", own.replaceFirst("(?s)<dependencies>.*</dependencies>", ""));
    }

    @Test
    void aClassThatPassesInANewJvmIsIntermittentUnlessTheRunIsStrict() throws Exception {
        plant("FlakyIT", "", FAIL_ONCE);

        String output = run(0, "(strict=yes; retry_failed; ! summarise); retry_failed; summarise");

        assertEquals(2, countJvms("FlakyIT"));
        assertTrue(output.matches("(?s).*Intermittent.*a.FlakyIT: runs\n.*x{2000}.*\\(FlakyIT.java:\\d+\\).*"), output);
        assertTrue(output.endsWith("1 passed, 0 failed, 0 skipped, 1 intermittent\n"), output);
    }

    @Test
    void aLastingFailureAndATaggedOneFailTheRun() throws Exception {
        plant("BrokenIT", "", "Assertions.fail();");
        plant("LossIT", "@Tag(\"integrity\")", FAIL_ONCE);

        String output = run(1, "retry_failed; summarise");

        assertEquals(2, countJvms("BrokenIT"));
        assertEquals(1, countJvms("LossIT"));
        assertTrue(output.endsWith("0 passed, 2 failed, 0 skipped\n"), output);
    }

    @Test
    void aCrashedJvmFailsTheRunAndNothingIsRepeated() throws Exception {
        plant("FlakyIT", "", FAIL_ONCE);
        plant("HaltingIT", "", "if (isFirst) Runtime.getRuntime().halt(0);");

        String output = run(1, "retry_failed; summarise");

        assertEquals(2, countJvms("FlakyIT") + countJvms("HaltingIT"));
        assertTrue(output.contains("datapunk.lake.a.HaltingIT"), output);
    }

    private void plant(String name, String annotation, String body) throws IOException {
        Path source = write(
                "modules/a/src/test/java/datapunk/lake/a/" + name + ".java", """
                package datapunk.lake.a;
                import java.io.File;
                import org.junit.jupiter.api.*;
                %s class %s {
                    @Test void runs() {
                        boolean isFirst = new File("%<s").mkdir();
                        new File("%<s/" + ProcessHandle.current().pid()).mkdir();
                        %s
                    }
                }
                """.formatted(annotation, name, body));
        String[] arguments = {"-proc:none", "-d", project + "/modules/a/target/test-classes", source.toString()};
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
    }

    private int countJvms(String name) {
        return project.resolve("modules/a", name).toFile().list().length;
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        return Files.writeString(project.resolve(name), text);
    }

    private String run(int code, String commands) throws Exception {
        String repository = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        Process shell = new ProcessBuilder(
                        "sh", "-euc", SCRIPT + commands, HOME.toString(), repository, System.getProperty("java.home"))
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertEquals(code, shell.waitFor(), output);
        return output;
    }
}
