package datapunk.lake.testkit.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the failed test classes that may run once more. Like {@link TestSummary}, it runs from its source. */
public final class RetrySelection {
    private static final int MAX_FAILED_CLASSES = 2;
    private static final Pattern SUPERCLASS = Pattern.compile("\\bclass \\w+\\s+extends\\s+(\\w+)");

    private RetrySelection() {}

    /** Writes the source file of each class to {@code target/retry.txt}. The only argument is the project's folder. */
    public static void main(String[] args) throws IOException {
        Path project = Path.of(args[0]);
        boolean isComplete =
                BuildLog.read(project.resolve("target/test.log")).failures().isEmpty();
        List<Path> sources = isComplete ? select(project, TestClass.readAll(project, "surefire-reports")) : List.of();
        Files.write(
                project.resolve("target/retry.txt"),
                sources.stream()
                        .map(source -> project.relativize(source).toString())
                        .toList());
    }

    static List<Path> select(Path project, List<TestClass> classes) throws IOException {
        Map<String, String> failed = new TreeMap<>();
        classes.forEach(c -> c.traces().values().forEach(trace -> failed.merge(c.outerName(), trace, String::concat)));
        List<Path> selected = new ArrayList<>();
        if (failed.size() > MAX_FAILED_CLASSES) {
            return selected;
        }
        for (Map.Entry<String, String> failure : failed.entrySet()) {
            if (failure.getKey().endsWith("IT") && !failure.getValue().contains("testkit.IntegrityError")) {
                for (Path source : findSources(project, failure.getKey())) {
                    if (!isTagged(project, source)) {
                        selected.add(source);
                    }
                }
            }
        }
        return selected;
    }

    /** A tag on one method, or in a superclass, counts for the whole class. */
    private static boolean isTagged(Path project, Path source) throws IOException {
        String text = Files.readString(source);
        boolean isTagged = text.contains("Tag(\"integrity\")");
        Matcher superclass = SUPERCLASS.matcher(text);
        if (superclass.find()) {
            for (Path parent : findSources(project, superclass.group(1))) {
                isTagged |= !parent.equals(source) && isTagged(project, parent);
            }
        }
        return isTagged;
    }

    private static List<Path> findSources(Path project, String className) throws IOException {
        String path = className.replace('.', '/') + ".java";
        try (Stream<Path> files = Files.walk(project.resolve("modules"))) {
            return files.filter(file -> file.endsWith(path) && file.toString().contains("/src/test/java/"))
                    .toList();
        }
    }
}
