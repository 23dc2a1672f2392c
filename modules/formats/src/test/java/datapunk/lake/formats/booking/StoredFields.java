package datapunk.lake.formats.booking;

import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what a test needs of records. */
public final class StoredFields {
    private StoredFields() {}

    /** Joins these attributes of each record. {@code title}, {@code text}, {@code start} and {@code end} count as such. */
    public static List<String> list(List<ItemRecord> items, String... names) {
        return items.stream()
                .map(item -> Stream.of(names).map(name -> read(item, name)).collect(Collectors.joining("|")))
                .toList();
    }

    /** Reads one such field, or a dash if it is absent. */
    public static String read(ItemRecord item, String name) {
        return switch (name) {
            case "title" -> item.texts().title();
            case "text" -> item.texts().body();
            case "start" -> format(item.span().start());
            case "end" -> format(item.span().end());
            default ->
                new JsonDocument()
                        .read(item.attributes().getBytes(StandardCharsets.UTF_8))
                        .tree()
                        .get(name)
                        .text()
                        .orElse("-");
        };
    }

    /** Reads one of the samples. */
    public static byte[] readSample(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/samples", name));
    }

    private static String format(OptionalLong time) {
        return time.isPresent() ? Instant.ofEpochMilli(time.getAsLong()).toString() : "-";
    }
}
