package datapunk.lake.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Limits the length of source files, and checks that every test class is run. */
class SizesTest {
    private static final int CLASS_LINES = 500;

    private static Map<String, Integer> above(int limit, Map<String, Integer> sizes) {
        var above = new TreeMap<>(sizes);
        above.values().removeIf(n -> n <= limit);
        return above;
    }

    private static void holdsAndCanFail(int limit, Map<String, Integer> sizes) {
        assertEquals(
                Set.of("Planted"),
                above(limit, Map.of("Planted", limit + 1, "Sound", limit)).keySet());
        assertEquals(Map.of(), above(limit, sizes));
    }

    @Test
    void classesStayShort() throws IOException {
        var lines = new TreeMap<String, Integer>();
        for (Path source : SourceFiles.files("main")) {
            lines.put(
                    SourceFiles.MODULES.relativize(source).toString(),
                    Files.readAllLines(source).size());
        }
        assertTrue(lines.size() > 100, () -> lines.size() + " sources under " + SourceFiles.MODULES);
        holdsAndCanFail(CLASS_LINES, lines);
    }

    private static final Pattern TESTS = Pattern.compile("@(Test|ParameterizedTest)\\b");

    private static boolean unrun(String name, String text) {
        return TESTS.matcher(text).find() && !name.matches(".*(Test|Properties|IT|Golden|Contract)\\.java");
    }

    @Test
    void everyTestClassHasANameThatIsRun() throws IOException {
        assertTrue(unrun("Planted.java", "@Test void never() {}"));
        assertTrue(unrun("Planted.java", "@ParameterizedTest void never() {}"));
        assertFalse(unrun("Scene.java", "@TestInstance(PER_CLASS) abstract class Scene {}"));
        Set<String> unrun = new TreeSet<>();
        for (Path source : SourceFiles.files("test")) {
            if (unrun(source.getFileName().toString(), Files.readString(source))) {
                unrun.add(source.toString());
            }
        }
        assertEquals(Set.of(), unrun);
    }
}
