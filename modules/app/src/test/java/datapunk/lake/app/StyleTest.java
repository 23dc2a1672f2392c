package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.SourceFiles.Source;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The style of all sources. Each rule is shown to fail on a planted source that breaks it. */
class StyleTest {
    private static List<Source> lake;

    @BeforeAll
    static void read() {
        lake = SourceFiles.ofTheLake();
    }

    /** The syntax trees take much of the heap, which later tests in this JVM need. */
    @AfterAll
    static void release() {
        lake = null;
    }

    private static void holdsAndCanFail(Function<Source, List<String>> rule, String planted) {
        assertEquals(
                1,
                rule.apply(SourceFiles.planted("planted/Planted.java", planted)).size(),
                planted);
        assertEquals(
                List.of(), lake.stream().flatMap(s -> rule.apply(s).stream()).toList());
    }

    @Test
    void allSourcesWereRead() {
        assertTrue(lake.size() > 300, () -> lake.size() + " sources under " + SourceFiles.MODULES);
        lake.forEach(source -> assertFalse(source.unit().getPackage() == null, source::name));
    }

    @Test
    void everyPublicTypeHasADocComment() {
        holdsAndCanFail(
                StyleRules::unexplainedTypes, "/** Said. */ public class Planted { public record Unsaid() {} }");
    }

    @Test
    void everyPackageHasADocComment() {
        Source planted = SourceFiles.planted("planted/package-info.java", "package planted;");
        assertEquals(1, StyleRules.unexplainedPackages(planted).size());
        assertEquals(
                List.of(),
                lake.stream()
                        .flatMap(s -> StyleRules.unexplainedPackages(s).stream())
                        .toList());
    }

    @Test
    void methodsStayShort() {
        holdsAndCanFail(StyleRules::longMethods, "class Planted { void run() {" + "\n".repeat(60) + "} }");
    }

    @Test
    void constructorsHaveFewParameters() {
        holdsAndCanFail(
                StyleRules::wideConstructors, "class Planted { Planted(int a, int b, int c, int d, int e, int f) {} }");
    }

    @Test
    void onlyListedClassesCatchEveryException() {
        holdsAndCanFail(StyleRules::catchesOfAll, "class Planted { void run() { try { } catch (Exception e) { } } }");
        holdsAndCanFail(
                StyleRules::catchesOfAll,
                "class Planted { void run() { try { } catch (IllegalStateException | Error e) { } } }");
    }

    @Test
    void onlyCommandsWriteToTheTerminal() {
        holdsAndCanFail(StyleRules::printing, "class Planted { void run() { System.out.println(); } }");
    }

    @Test
    void nobodyWaitsBySleeping() {
        holdsAndCanFail(StyleRules::sleeping, "class Planted { void run() { Thread.sleep(10); } }");
    }

    @Test
    void noCommentPostponesWork() {
        holdsAndCanFail(StyleRules::unfinished, "class Planted { /* " + "TO" + "DO later */ }");
    }
}
