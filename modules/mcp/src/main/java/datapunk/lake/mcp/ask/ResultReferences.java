package datapunk.lake.mcp.ask;

import datapunk.lake.mcp.prose.Source;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the tools' results and what a model reads. An ID takes up to 50 tokens and is easily miscopied, so
 * the model sees and cites references such as {@code r3} instead. It also gets local times to the minute, and no
 * coordinates or other fields that it has no use for.
 */
final class ResultReferences {
    private static final Set<String> UNUSED =
            Set.of("lat", "lon", "matched_by", "next_cursor", "session", "search_arguments");

    /** The IDs in these lists open nothing. */
    private static final Set<String> WITHOUT_IDS = Set.of("contacts", "aliases", "suggestions");

    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d)[\\d:.]*(Z|[+-][\\d:]+)");
    private static final Pattern REFERENCE = Pattern.compile("id\":\"(r\\d+)\"");

    private final Map<String, String> references = new HashMap<>();
    private final Map<String, Source> sources = new HashMap<>();
    private final Set<String> shown = new HashSet<>();

    /** Returns a result as the model reads it. */
    JsonObject shorten(String tool, JsonObject result) {
        return shortenObject(result, tool.equals("list_people") || tool.equals("get_person") ? "person" : "record");
    }

    /** Notes the references that are left in a result after it was fitted. Only those can be cited. */
    void markShown(JsonObject fitted) {
        REFERENCE.matcher(fitted.encode()).results().forEach(match -> shown.add(match.group(1)));
    }

    Optional<Source> find(String reference) {
        return Optional.ofNullable(sources.get(reference)).filter(_ -> shown.contains(reference));
    }

    /** Returns a model's arguments with IDs in place of references. Models often send null for what they leave out. */
    JsonObject restore(JsonObject arguments) {
        var restored = new JsonObject();
        arguments.stream()
                .filter(entry -> entry.getValue() != null)
                .forEach(entry -> restored.put(entry.getKey(), restoreValue(entry.getKey(), entry.getValue())));
        return restored;
    }

    private @Nullable Object restoreValue(String name, @Nullable Object value) {
        return switch (value) {
            case JsonObject object -> restore(object);
            case JsonArray list ->
                new JsonArray(list.stream()
                        .map(element -> restoreValue(name, element))
                        .toList());
            case String text
            when isId(name) ->
                find(text.replaceAll("[\\[\\]]", "")).map(Source::id).orElse(text);
            case null, default -> value;
        };
    }

    /** The type is that of the field {@code id}, in this object and in those below it. */
    private JsonObject shortenObject(JsonObject object, String type) {
        var result = new JsonObject();
        if (object.getValue("first_day") instanceof String day) {
            result.put("id", refer(describe("trip", day, object)));
        }
        for (String name : object.fieldNames()) {
            Object value = object.getValue(name);
            if (value instanceof String id && isId(name) && !isCountry(name, id)) {
                findSource(name, id, object, type).ifPresent(source -> result.put(name, refer(source)));
            } else if (!UNUSED.contains(name)) {
                result.put(name, shortenValue(name, value, object, findTypeBelow(name, object, type)));
            }
        }
        return result;
    }

    private @Nullable Object shortenValue(String name, @Nullable Object value, JsonObject parent, String type) {
        return switch (value) {
            case JsonObject object -> shortenObject(object, type);
            case JsonArray list ->
                new JsonArray(list.stream()
                        .map(element -> shortenValue(name, element, parent, type))
                        .toList());
            case String text
            when !name.equals("related_start") && TIME.matcher(text).matches() -> shortenTime(name, text, parent);
            case null, default -> value;
        };
    }

    /** The rows of answers have UTC and a zone. All other times are local already. */
    private static String shortenTime(String name, String time, JsonObject parent) {
        boolean isInstant = time.endsWith("Z") && (name.equals("start") || name.equals("end"));
        String local = isInstant && parent.getValue("zone") instanceof String zone
                ? Instant.parse(time).atZone(ZoneId.of(zone)).toOffsetDateTime().toString()
                : time;
        return TIME.matcher(local).replaceFirst("$1 $2");
    }

    /** The rows of a rank by place or person have the IDs of those. */
    private static String findTypeBelow(String name, JsonObject parent, String type) {
        if (name.equals("rows") && parent.getValue("interpretation") instanceof JsonObject question) {
            String by = findText(question, "by");
            return by.equals("place") || by.equals("person") ? by : type;
        }
        return WITHOUT_IDS.contains(name) ? "" : type;
    }

    private static boolean isId(String name) {
        return name.equals("id") || name.equals("place_id") || name.equals("person_id");
    }

    private static boolean isCountry(String name, String id) {
        return name.equals("place_id") && id.matches("[A-Z]{2}");
    }

    private static Optional<Source> findSource(String name, String id, JsonObject object, String type) {
        if (name.equals("id")) {
            return type.isEmpty() ? Optional.empty() : Optional.of(describe(type, id, object));
        }
        String other = name.substring(0, name.length() - "_id".length());
        boolean isAboutIt =
                !object.containsKey("id") || findText(object, "kind").equals(other);
        String title = isAboutIt ? findText(object, other, "name", "title") : findText(object, other);
        return Optional.of(new Source(other, id, "", title, ""));
    }

    private static Source describe(String type, String id, JsonObject object) {
        String date = findText(object, "date", "time", "start", "first_day").replaceFirst("T.*", "");
        return new Source(
                type,
                id,
                type.equals("record") ? findText(object, "kind") : "",
                findText(object, "title", "name", "person"),
                List.of("record", "trip").contains(type) ? date : "");
    }

    private static String findText(JsonObject object, String... names) {
        return Stream.of(names)
                .map(object::getValue)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .orElse("");
    }

    /** A later result may know the title or kind that an earlier one lacked. */
    private String refer(Source source) {
        String reference =
                references.computeIfAbsent(source.type() + " " + source.id(), _ -> "r" + (references.size() + 1));
        sources.merge(
                reference,
                source,
                (old, next) -> old.title().isEmpty() || !next.kind().isEmpty() ? next : old);
        return reference;
    }
}
