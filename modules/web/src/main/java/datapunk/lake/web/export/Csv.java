package datapunk.lake.web.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One row for each element (RFC 4180), with a column for every field that any of them has. */
public final class Csv implements ExportFormat {
    /** Text that a spreadsheet would evaluate; the last four are the full-width forms. */
    private static final Pattern FORMULA = Pattern.compile("[\t\r\n]|\\s*[=+\\-@＝＋－＠]");

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",\r\n]");

    private final Set<String> found = new LinkedHashSet<>();
    private List<String> columns = List.of();

    @Override
    public String mediaType() {
        return "text/csv; charset=utf-8";
    }

    @Override
    public boolean needsSurvey() {
        return true;
    }

    @Override
    public void survey(List<JsonObject> elements) {
        elements.forEach(element -> found.addAll(flat(element).keySet()));
    }

    @Override
    public boolean accepts(JsonObject element) {
        return true;
    }

    @Override
    public String header(String name) {
        columns = List.copyOf(found);
        return formatRow(columns.stream());
    }

    @Override
    public String element(JsonObject element) {
        Map<String, @Nullable Object> row = flat(element);
        if (!found.containsAll(row.keySet())) {
            throw new IllegalStateException("the list has gained a column during its export");
        }
        return formatRow(columns.stream().map(row::get));
    }

    @Override
    public String footer() {
        return "";
    }

    /** The fields without nesting: {@code {"place": {"name": …}}} becomes {@code place.name}. */
    private static Map<String, @Nullable Object> flat(JsonObject element) {
        Map<String, @Nullable Object> flat = new LinkedHashMap<>();
        for (Map.Entry<String, Object> field : element) {
            if (field.getValue() instanceof JsonObject inner) {
                inner.forEach(f -> flat.put(field.getKey() + "." + f.getKey(), f.getValue()));
            } else if (!field.getKey().equals("path")) {
                flat.put(field.getKey(), field.getValue());
            }
        }
        return flat;
    }

    /** Formats one line, in which no text can run as a spreadsheet formula. */
    public static String formatRow(Stream<? extends @Nullable Object> values) {
        return values.map(Csv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }

    static String cell(@Nullable Object value) {
        if (value == null || value instanceof Number) {
            return value == null ? "" : value.toString();
        }
        String text = value instanceof JsonArray list
                ? list.stream().map(String::valueOf).collect(Collectors.joining("; "))
                : value.toString();
        String safe = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
        return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}
