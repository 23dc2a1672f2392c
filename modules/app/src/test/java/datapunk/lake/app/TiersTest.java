package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the tiers of {@code ./lake test} current as features, pages of the manual and test classes are added. */
class TiersTest {
    private static final Path ROOT = SourceFiles.MODULES.getParent();
    private static final Path SYSTEM_TESTS = ROOT.resolve("modules/acceptance/src/test/java/datapunk/lake/acceptance");
    private static final Pattern TEST_CLASS = Pattern.compile(".*(Test|Properties|IT|Golden)\\.java");
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");
    private static final Pattern IMPORTED_PACKAGE = Pattern.compile("datapunk\\.lake\\.acceptance\\.(\\w+)\\.[A-Z]");

    private final List<Path> sources = SourceFiles.files("test");

    @Test
    void eachFeatureHasExactlyOneSmokeClassAndNoOtherPackageHasOne() throws IOException {
        List<String> packages = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            if (text.contains("Tag(\"smoke\")")) {
                assertTrue(text.contains("\n@Tag(\"smoke\")\n"), () -> source + ": put the tag on the class");
                assertFalse(
                        text.contains("\n@Tag(\"slow\")"), () -> source + " is slow, so the quick run would skip it");
                assertTrue(source.toString().endsWith("IT.java"), () -> source + " is not an integration test");
                packages.add(SYSTEM_TESTS.relativize(source.getParent()).toString());
            }
        }
        assertEquals(listFeatures(), packages, "Tag one cheap class that shows the feature's main job as \"smoke\".");
        assertTrue(runTiers("list_smoke_classes").contains("datapunk/lake/acceptance/isolation/IsolationIT"));
    }

    @Test
    void eachPageOfTheManualIsNamedByExactlyOneFeature() throws IOException {
        List<String> pages = new ArrayList<>();
        for (String folder : List.of("docs/operating", "docs/using")) {
            listFiles(ROOT.resolve(folder)).forEach(page -> pages.add(folder + "/" + page.getFileName()));
        }
        List<String> named = new ArrayList<>();
        for (String feature : listFeatures()) {
            String comment = Files.readString(SYSTEM_TESTS.resolve(feature).resolve("package-info.java"));
            PAGE.matcher(comment).results().map(MatchResult::group).forEach(named::add);
        }
        assertEquals(
                pages,
                named.stream().sorted().toList(),
                "Name each page in the package-info.java of the package in modules/acceptance that tests it.");
    }

    @Test
    void featuresShareCodeOnlyThroughSupportWhichHasNoTests() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path source :
                sources.stream().filter(file -> file.startsWith(SYSTEM_TESTS)).toList()) {
            Path name = SYSTEM_TESTS.relativize(source);
            String text = Files.readString(source);
            boolean isMisplaced = name.startsWith("support") && text.matches("(?s).*@(Parameterized)?Test\\b.*");
            if (isMisplaced || name.getNameCount() != 2) {
                wrong.add(name + " belongs in the package of a feature");
            }
            IMPORTED_PACKAGE
                    .matcher(text)
                    .results()
                    .map(match -> match.group(1))
                    .filter(used -> !used.equals("support") && !name.startsWith(used))
                    .forEach(used -> wrong.add(name + " uses " + used));
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void eachTestClassIsEitherQuickOrInTheRestAndTheFullRunHasAll() {
        Predicate<String> isEarly = readSelection(runTiers("echo \"$checks\""));
        Predicate<String> isQuick = readSelection(runTiers("select_tier quick datapunk/lake"));
        Predicate<String> isInRest = readSelection(runTiers("select_tier rest datapunk/lake"));
        Predicate<String> isInFull = readSelection(runTiers("select_tier full datapunk/lake"));
        Map<String, String> wrong = new TreeMap<>();
        List<Path> classes = sources.stream().filter(TiersTest::isTestClass).toList();
        for (Path source : classes) {
            String name = source.toString().replaceAll(".*/src/test/java/|\\.java$", "");
            long runs = Stream.of(isEarly, isQuick, isInRest)
                    .filter(tier -> tier.test(name))
                    .count();
            if (runs != 1) {
                wrong.put(name, "runs " + runs + " times in CI");
            } else if (isEarly.test(name) == isInFull.test(name)) {
                wrong.put(name, "does not run exactly once with --full");
            } else if (name.matches(".*(Test|Properties)") && isInRest.test(name)) {
                wrong.put(name, "needs no server, but is not quick");
            }
        }
        assertTrue(classes.size() > 700, () -> classes.size() + " test classes");
        assertEquals(Map.of(), wrong);
    }

    @Test
    void quickClassesThatSkippedATestCanRunAgainWithTheRest(@TempDir Path project) throws IOException {
        Path reports = Files.createDirectories(project.resolve("modules/a/target/surefire-reports"));
        Files.writeString(reports.resolve("TEST-datapunk.lake.a.PassedTest.xml"), "<testcase/>");
        Files.writeString(reports.resolve("TEST-datapunk.lake.a.SkippedTest$Inner.xml"), "<skipped/>");
        Files.writeString(reports.resolve("TEST-datapunk.lake.acceptance.isolation.IsolationIT.xml"), "<skipped/>");

        Predicate<String> isInRest = readSelection(
                runTiers("select_tier rest datapunk/lake \"$(cd \"$1\" && list_skipping_classes)\"", project));

        assertTrue(isInRest.test("datapunk/lake/a/SkippedTest"));
        assertTrue(isInRest.test("datapunk/lake/acceptance/isolation/IsolationIT"));
        assertFalse(isInRest.test("datapunk/lake/a/PassedTest"));
    }

    @Test
    void ciRunsTheQuickTestsAndThenTheRest() throws IOException {
        assertEquals(
                List.of("set -e", "./lake test", "./lake test --rest"),
                Files.readAllLines(ROOT.resolve(".ci/run")).stream()
                        .filter(line -> !line.startsWith("#") && !line.startsWith("cd "))
                        .toList());
    }

    @Test
    void aFeatureIsFoundByItsNameOrItsPageAndAnyOtherWordIsRefused() {
        assertEquals("photos", runTiers("find_feature photos"));
        assertEquals("pages", runTiers("find_feature web-interface"));
        for (String word : List.of("support", "phot", "MailIT")) {
            Shell.Result refused = Shell.run("sh", ROOT.resolve("lake").toString(), "test", word);
            assertEquals(1, refused.status(), refused::output);
            assertTrue(refused.output().matches("(?s)lake: there is no feature '" + word + "'.* photos.*"), word);
        }
    }

    private static boolean isTestClass(Path source) {
        return TEST_CLASS.matcher(source.toString()).matches();
    }

    private static List<String> listFeatures() throws IOException {
        return listFiles(SYSTEM_TESTS).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(name -> !name.equals("support"))
                .toList();
    }

    private static List<Path> listFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    /** Runs a command of {@code tiers.sh} in the project's folder. */
    private static String runTiers(String command) {
        return runTiers(command, ROOT);
    }

    private static String runTiers(String command, Path argument) {
        String script = "cd \"$0\"; . modules/testkit/tiers.sh; " + command;
        Shell.Result result = Shell.run("sh", "-euc", script, ROOT.toString(), argument.toString());
        assertTrue(result.ok(), result::output);
        return result.output().strip();
    }

    /**
     * Reads a value of {@code -Dtest} as Surefire does. A class, such as {@code datapunk/lake/a/OneIT}, is selected if
     * the end of its name matches a pattern, and none that starts with {@code !}.
     */
    private static Predicate<String> readSelection(String selection) {
        List<String> included = new ArrayList<>();
        List<String> excluded = new ArrayList<>();
        for (String pattern : selection.split(",", -1)) {
            String expression = "(.*/)?" + pattern.replace("!", "").replace("**/*", ".*");
            (pattern.startsWith("!") ? excluded : included).add(expression);
        }
        Predicate<String> isIncluded =
                Pattern.compile(String.join("|", included)).asMatchPredicate();
        return isIncluded.and(
                Pattern.compile(String.join("|", excluded)).asMatchPredicate().negate());
    }
}
