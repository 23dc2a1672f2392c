package datapunk.lake.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/** Finds the folder of real files with expected counts: the one in {@code LAKE_FIXTURES}, or one beside the project. */
public final class FormatFixtures {
    private FormatFixtures() {}

    /** A real file and the counts of an independent reader. */
    record Fixture(String format, Path file, Map<String, Object> expected, Map<String, Object> options) {}

    /** The folder, if it is there. */
    public static Optional<Path> folder() {
        String stated = System.getenv("LAKE_FIXTURES");
        Path folder = stated != null ? Path.of(stated) : beside(Path.of("").toAbsolutePath());
        return Files.isReadable(folder.resolve("fixtures.json")) ? Optional.of(folder) : Optional.empty();
    }

    /** The fixtures of these formats in the second folder, which has chats, plays and posts. */
    static Stream<DynamicTest> checkSecond(Set<String> formats, Consumer<Fixture> check) throws IOException {
        return check("2", formats, check);
    }

    /** The fixtures of these formats in the third folder, which has notes, statements and bookings. */
    static Stream<DynamicTest> checkThird(Set<String> formats, Consumer<Fixture> check) throws IOException {
        return check("3", formats, check);
    }

    private static Stream<DynamicTest> check(String suffix, Set<String> formats, Consumer<Fixture> check)
            throws IOException {
        Optional<Path> folder = folder().map(first -> first.resolveSibling(first.getFileName() + suffix))
                .filter(Files::isDirectory);
        Assumptions.assumeTrue(folder.isPresent(), "no fixtures");
        return in(folder.get()).stream()
                .filter(fixture -> formats.contains(fixture.format()))
                .map(fixture ->
                        DynamicTest.dynamicTest(fixture.file().getFileName().toString(), () -> check.accept(fixture)));
    }

    private static Path beside(Path module) {
        Path root = module;
        while (root.getParent() != null && !Files.isDirectory(root.resolve("modules"))) {
            root = root.getParent();
        }
        return root.resolveSibling("shared").resolve("fixtures");
    }

    /** The fixtures listed in the folder. */
    static List<Fixture> in(Path folder) throws IOException {
        var fixtures = new ArrayList<Fixture>();
        try (JsonParser p = new JsonFactory().createParser(Files.readString(folder.resolve("fixtures.json")))) {
            p.nextToken();
            for (Object item : (List<?>) value(p)) {
                Map<String, Object> fixture = object(item);
                fixtures.add(new Fixture(
                        (String) fixture.get("format"),
                        folder.resolve((String) fixture.get("file")),
                        object(fixture.get("expected")),
                        object(fixture.getOrDefault("options", Map.of()))));
            }
        }
        return fixtures;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Object value) {
        return (Map<String, Object>) value;
    }

    private static Object value(JsonParser p) throws IOException {
        return switch (p.currentToken()) {
            case START_ARRAY -> {
                var list = new ArrayList<Object>();
                while (p.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(p));
                }
                yield list;
            }
            case START_OBJECT -> {
                var map = new LinkedHashMap<String, Object>();
                while (p.nextToken() != JsonToken.END_OBJECT) {
                    String name = p.currentName();
                    p.nextToken();
                    map.put(name, value(p));
                }
                yield map;
            }
            case VALUE_NUMBER_INT -> p.getLongValue();
            default -> p.getText();
        };
    }
}
