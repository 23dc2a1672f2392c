package datapunk.lake.testkit.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.IntegrityError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which failed classes run once more, and which second results count. */
class RetryRulesTest {
    @TempDir
    Path project;

    @BeforeEach
    void writeSources() throws IOException {
        Path folder = Files.createDirectories(project.resolve("modules/a/src/test/java/datapunk/lake/a"));
        for (String name : List.of("OneIT", "TwoIT", "UnitTest", "SeededProperties", "FilesGolden")) {
            Files.writeString(folder.resolve(name + ".java"), "class " + name + " {}");
        }
        Files.writeString(folder.resolve("LossIT.java"), "class LossIT { @Tag(\"integrity\") void keeps() {} }");
        Files.writeString(folder.resolve("ChildIT.java"), "class ChildIT extends LossIT {}");
    }

    private static TestClass fail(String name, String trace) {
        return new TestClass("a." + name, 1, 1, List.of(), List.of("failure"), Map.of("opens", trace));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OneIT                     | OneIT
            OneIT OneIT$Inner TwoIT   | OneIT TwoIT
            OneIT UnitTest            | OneIT
            OneIT TwoIT UnitTest      | ''
            SeededProperties UnitTest | ''
            FilesGolden page.test.ts  | ''
            LossIT ChildIT            | ''
            """)
    void onlyUntaggedIntegrationClassesAmongAtMostTwoAreRepeated(String failed, String repeated) throws IOException {
        List<TestClass> classes =
                Stream.of(failed.split(" ", -1)).map(name -> fail(name, "")).toList();
        assertEquals(
                repeated,
                RetrySelection.select(project, classes).stream()
                        .map(source -> source.getFileName().toString().replace(".java", ""))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aSharedCheckOfIntegrityIsNotRepeated() throws IOException {
        assertEquals(List.of(), RetrySelection.select(project, List.of(fail("OneIT", IntegrityError.class.getName()))));
    }

    @Test
    void aFailureStandsIfItsTestOrClassIsSkippedTheSecondTime() {
        List<TestClass> first = List.of(fail("OneIT", ""));
        for (TestClass again : List.of(
                new TestClass("a.OneIT", 1, 1, List.of("opens"), List.of(), Map.of()),
                new TestClass("a.OneIT", 1, 0, List.of(""), List.of(), Map.of()),
                new TestClass("a.TwoIT", 1, 2, List.of(), List.of(), Map.of()))) {
            assertEquals(new RetryOutcome(first, List.of(), List.of()), RetryOutcome.merge(first, List.of(again)));
        }
    }
}
