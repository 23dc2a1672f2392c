package datapunk.lake.monitor.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Every metric with its meaning, from {@code catalogue.txt}: the source of the help texts and of the reference page. */
public final class MetricCatalogue {
    private static final Pattern ENTRY =
            Pattern.compile("(counter|gauge|histogram|summary) (\\w+)(?:\\{([\\w,]+)})? (.+)");

    /** The lines of the file: entries, and between them Markdown for the reference page. */
    public static final List<String> LINES = read();

    /** The entries by name. */
    public static final Map<String, Entry> ENTRIES = LINES.stream()
            .flatMap(line -> parse(line).stream())
            .collect(Collectors.toUnmodifiableMap(Entry::name, entry -> entry));

    private MetricCatalogue() {}

    /**
     * A metric.
     *
     * @param meaning in Markdown
     */
    public record Entry(String type, String name, List<String> labels, String meaning) {}

    /** The entry on a line, if it is one. */
    public static Optional<Entry> parse(String line) {
        Matcher entry = ENTRY.matcher(line);
        if (!entry.matches()) {
            return Optional.empty();
        }
        List<String> labels =
                entry.group(3) == null ? List.of() : List.of(entry.group(3).split(",", -1));
        return Optional.of(new Entry(entry.group(1), entry.group(2), labels, entry.group(4)));
    }

    /** The meaning as plain text. */
    static String help(String name) {
        Entry entry = ENTRIES.get(name);
        return entry == null ? name : entry.meaning().replaceAll("]\\([^)]*\\)|[\\[`]", "");
    }

    private static List<String> read() {
        try (InputStream in = Objects.requireNonNull(MetricCatalogue.class.getResourceAsStream("catalogue.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
