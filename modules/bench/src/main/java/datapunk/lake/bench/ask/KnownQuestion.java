package datapunk.lake.bench.ask;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A question about the sample.
 *
 * @param number its position in {@code questions.txt}, from 1
 * @param expected empty if the sample has no answer
 */
public record KnownQuestion(int number, String group, String text, Optional<ExpectedAnswer> expected) {
    /** Reads all questions. */
    public static List<KnownQuestion> readAll() {
        try (InputStream file = Objects.requireNonNull(KnownQuestion.class.getResourceAsStream("questions.txt"))) {
            List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
            return IntStream.range(0, lines.size())
                    .mapToObj(index -> parse(index + 1, lines.get(index)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static KnownQuestion parse(int number, String line) {
        List<String> fields = List.of(line.split(" \\| "));
        Optional<ExpectedAnswer> expected = switch (fields.get(2)) {
            case "number" -> Optional.of(ExpectedNumber.parse(fields.get(3)));
            case "date" -> Optional.of(new ExpectedDate(LocalDate.parse(fields.get(3))));
            case "name" ->
                Optional.of(new ExpectedName(
                        splitNames(fields.get(3)), fields.size() > 4 ? splitNames(fields.get(4)) : List.of()));
            case "none" -> Optional.empty();
            default -> throw new IllegalArgumentException("Unknown type of answer in: " + line);
        };
        return new KnownQuestion(number, fields.get(0), fields.get(1), expected);
    }

    private static List<String> splitNames(String field) {
        return List.of(field.split("/"));
    }
}
