package datapunk.lake.bus.alerts;

import datapunk.lake.bus.json.JsonValue;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The facts of an alert by name, from which its text is built in any language. Never coordinates or record text. */
public record AlertParameters(Map<String, String> texts, Map<String, Long> numbers) implements JsonValue {
    /** No facts. */
    public static final AlertParameters NONE = new AlertParameters(Map.of(), Map.of());

    public AlertParameters {
        texts = Map.copyOf(texts);
        numbers = Map.copyOf(numbers);
    }

    /** The reverse of {@link #json}. */
    public static AlertParameters of(JsonObject json) {
        AlertParameters parameters = NONE;
        for (var member : json) {
            parameters = member.getValue() instanceof Number number
                    ? parameters.with(member.getKey(), number.longValue())
                    : parameters.with(member.getKey(), String.valueOf(member.getValue()));
        }
        return parameters;
    }

    /** These and one more text. */
    public AlertParameters with(String name, String text) {
        var more = new HashMap<>(texts);
        more.put(name, text);
        return new AlertParameters(more, numbers);
    }

    /** These and one more number. */
    public AlertParameters with(String name, long number) {
        var more = new HashMap<>(numbers);
        more.put(name, number);
        return new AlertParameters(texts, more);
    }

    /** One object with all of them. */
    public JsonObject json() {
        var all = new TreeMap<String, Object>(texts);
        all.putAll(numbers);
        return new JsonObject(all);
    }

    @Override
    public JsonObject toJson() {
        return json();
    }
}
