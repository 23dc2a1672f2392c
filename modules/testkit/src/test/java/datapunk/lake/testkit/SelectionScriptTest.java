package datapunk.lake.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the functions of {@code selection.sh} on a small project. */
class SelectionScriptTest {
    @TempDir
    Path project;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ArcTest                   | 0 | a
            ArcTest.java, PagesIT#one | 0 | a b
            lake.b.PagesIT$Inner      | 0 | b
            **/b/*IT,!ArcTest         | 0 | b
            !ArcTest                  | 0 | a b
            ArcTest,Pages             | 1 | a
            Await                     | 1 | ''
            """)
    void findsTheModulesOfTestClassesAndRefusesOtherNames(String selection, int code, String modules) throws Exception {
        write("modules/a/src/test/java/lake/a/ArcTest.java", "");
        write("modules/b/src/test/java/lake/b/PagesIT.java", "");
        write("modules/b/src/test/java/lake/b/Await.java", "");
        assertEquals(
                (code + " " + modules).strip(),
                run(selection, "files=$(find_selected); echo $? $(echo \"$files\" | cut -d/ -f2)"));
    }

    @Test
    void reportsMethodsThatDidNotRun() throws Exception {
        write("target/test.log", "[INFO] BUILD SUCCESS");
        write("modules/a/target/surefire-reports/TEST-a.xml", """
                <testcase name="evicts(int)[1]" classname="lake.a.ArcTest$Inner" time="0"/>
                <testcase name="" classname="lake.a.SkippedIT" time="0"><skipped/></testcase>
                """);
        assertEquals("", run("ArcTest,a.Arc*#ev?cts,SkippedIT#any", "unmatched_selectors"));
        assertEquals("ArcTest#evict", run("ArcTest#evicts+evict", "unmatched_selectors"));
    }

    @Test
    void deletesTheUsersOfAChangedConstantAndOfADeletedClass() throws Exception {
        Path limit = compile("a", "Limit", "static final int MOST = 1;");
        Path gone = compile("a", "Gone", "");
        compile("b", "User", "class Inner { int most = Limit.MOST; }");
        compile("b", "Other", "");
        Files.setLastModifiedTime(limit, FileTime.fromMillis(System.currentTimeMillis() + 60_000));
        Files.delete(gone);
        write("target/test-started", "");

        run("ArcTest", "delete_outdated_classes");

        assertFalse(Files.exists(project.resolve("modules/a/target/classes/lake/Gone.class")));
        assertFalse(Files.exists(project.resolve("modules/b/target/classes/lake/User.class")));
        assertTrue(Files.exists(project.resolve("modules/b/target/classes/lake/Other.class")));
    }

    private Path compile(String module, String name, String body) throws IOException {
        Path source = write(
                "modules/%s/src/main/java/lake/%s.java".formatted(module, name),
                "package lake; class %s { %s }".formatted(name, body));
        String classes = project + "/modules/%s/target/classes";
        String[] arguments = {"-cp", classes.formatted("a"), "-d", classes.formatted(module), source.toString()};
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
        return source;
    }

    private Path write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String run(String selection, String command) throws IOException {
        String script = Path.of("selection.sh").toAbsolutePath().toString();
        Process shell = new ProcessBuilder(
                        "sh", "-uc", "die() { exit 1; }; selection=$1; . \"$0\"; " + command, script, selection)
                .directory(project.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
    }
}
