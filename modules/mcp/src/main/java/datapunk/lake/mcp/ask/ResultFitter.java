package datapunk.lake.mcp.ask;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Shortens a tool's result to a number of tokens, and keeps it valid JSON that says what is missing.
 *
 * <p>The largest list or long text loses its end, again and again until the result fits. For example, a day with 60
 * items may become one with 12, {@code "shortened": true} and {@code "next_offset": 12}.
 */
final class ResultFitter {
    static final String SHORTENED = "shortened";

    private static final int SHORT_TEXT = 60;

    /** The tokens of the two fields that are added. */
    private static final int RESERVE = 20;

    private record Field(JsonObject parent, String name, int tokens) {}

    private ResultFitter() {}

    /** Returns the result itself or a shortened copy. The offset is that of the call. */
    static JsonObject fit(JsonObject result, int offset, int maxTokens) {
        if (TokenEstimate.count(result.encode()) <= maxTokens) {
            return result;
        }
        JsonObject copy = result.copy();
        Optional<Field> paged = Optional.empty();
        for (int excess = countExcess(copy, maxTokens); excess > 0; excess = countExcess(copy, maxTokens)) {
            var fields = new ArrayList<Field>();
            collectFields(copy, fields);
            Optional<Field> largest = fields.stream().max(Comparator.comparingInt(Field::tokens));
            if (largest.isEmpty()) {
                return JsonObject.of(SHORTENED, true);
            }
            cut(largest.get(), excess);
            paged = isPaged(largest.get()) ? largest : paged;
        }
        paged.ifPresent(field -> copy.put("next_offset", offset + countElements(field)));
        return copy.put(SHORTENED, true);
    }

    private static int countExcess(JsonObject result, int maxTokens) {
        return TokenEstimate.count(result.encode()) + RESERVE - maxTokens;
    }

    /** A list keeps its first element, which is then shortened itself. */
    private static void collectFields(JsonObject object, List<Field> fields) {
        for (String name : object.fieldNames()) {
            switch (object.getValue(name)) {
                case JsonObject nested -> collectFields(nested, fields);
                case JsonArray list
                when list.size() > 1 -> fields.add(new Field(object, name, TokenEstimate.count(list.encode())));
                case JsonArray list
                when !list.isEmpty() && list.getValue(0) instanceof JsonObject only -> collectFields(only, fields);
                case String text
                when text.codePointCount(0, text.length()) > SHORT_TEXT ->
                    fields.add(new Field(object, name, TokenEstimate.count(text)));
                case null, default -> {}
            }
        }
    }

    /** Cuts off at most half, because another field may then be the largest. */
    private static void cut(Field field, int excess) {
        int elements = countElements(field);
        int kept = Math.clamp((long) elements * (field.tokens() - excess) / field.tokens(), elements / 2, elements - 1);
        if (field.parent().getValue(field.name()) instanceof JsonArray list) {
            field.parent()
                    .put(field.name(), new JsonArray(list.stream().limit(kept).toList()));
        } else {
            String text = field.parent().getString(field.name());
            field.parent().put(field.name(), text.substring(0, text.offsetByCodePoints(0, kept)));
        }
    }

    private static int countElements(Field field) {
        Object value = field.parent().getValue(field.name());
        return value instanceof String text ? text.codePointCount(0, text.length()) : ((JsonArray) value).size();
    }

    /** The tools give the size of a paged list or text beside it. */
    private static boolean isPaged(Field field) {
        return field.parent().containsKey("total_" + (field.name().equals("text") ? "characters" : field.name()));
    }
}
