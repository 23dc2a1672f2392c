package datapunk.lake.bench.heavy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** An operation with values for its parameters. */
record ReadCall(ReadOperation operation, Map<String, Object> values) {
    /** The maximum of these parameters would select nothing. */
    private static final Set<String> POSITIONS = Set.of("offset", "skip", "year");

    ReadCall with(String name, Object value) {
        Map<String, Object> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new ReadCall(operation, changed);
    }

    /** Sets each optional number to its maximum, and chooses the tile that covers the world. */
    ReadCall enlarge() {
        ReadCall call = operation.accepts("z") ? with("z", 0).with("x", 0).with("y", 0) : this;
        for (var parameter : operation.parameters().entrySet()) {
            Object maximum = parameter.getValue().getValue("maximum");
            if (maximum != null && !values.containsKey(parameter.getKey()) && !POSITIONS.contains(parameter.getKey())) {
                call = call.with(parameter.getKey(), maximum);
            }
        }
        return call;
    }

    boolean sets(String parameter) {
        return values.containsKey(parameter);
    }

    boolean acceptsPeriod() {
        return operation.accepts("from") || operation.accepts("start");
    }

    boolean requiresPeriod() {
        return operation.required().contains("from") || operation.required().contains("start");
    }

    /** Selects the last days of the life. A tool's period includes its last day. */
    ReadCall selectDays(int days) {
        LocalDate first = HeavyLife.END.minusDays(days);
        if (operation.accepts("start")) {
            return with("start", first + "T00:00:00Z").with("end", HeavyLife.END + "T00:00:00Z");
        }
        return with("from", first.toString())
                .with("to", HeavyLife.END.minusDays(operation.isTool() ? 1 : 0).toString());
    }

    /** Returns a call for each other value of each enumeration or flag. Search by meaning would need embeddings. */
    List<ReadCall> listVariants() {
        List<ReadCall> variants = new ArrayList<>();
        operation.parameters().forEach((name, schema) -> {
            JsonArray choices = "boolean".equals(schema.getValue("type"))
                    ? JsonArray.of(false, true)
                    : schema.getJsonObject("items", schema).getJsonArray("enum", JsonArray.of());
            for (Object choice : choices) {
                if (!choice.equals(values.getOrDefault(name, schema.getValue("default")))
                        && !choice.equals("meaning")) {
                    variants.add(with(name, schema.containsKey("items") ? List.of(choice) : choice));
                }
            }
        });
        return variants;
    }

    /** Returns nearly the same call for each small positive number, so that no cached result serves two of them. */
    ReadCall vary(int number) {
        if (values.get("limit") instanceof Integer limit && limit > number) {
            return with("limit", limit - number);
        }
        if (operation.accepts("zone")) {
            return with("zone", "Etc/GMT-" + number);
        }
        // A period would leave out the kinds that have no time.
        if (operation.accepts("from") && !sets("kind")) {
            LocalDate end =
                    LocalDate.parse(values.getOrDefault("to", HeavyLife.END).toString());
            return with("to", end.minusDays(number).toString());
        }
        Integer limit =
                operation.parameters().getOrDefault("limit", JsonObject.of()).getInteger("default");
        return limit != null && limit > number ? with("limit", limit - number) : this;
    }

    /** Returns the path and query of a route. For a tool, the same form serves as a label. */
    String formatTarget() {
        String path = operation.name();
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (var entry : new TreeMap<>(values).entrySet()) {
            String value = URLEncoder.encode(entry.getValue().toString(), StandardCharsets.UTF_8);
            String placeholder = "{" + entry.getKey() + "}";
            if (path.contains(placeholder)) {
                path = path.replace(placeholder, value.replace("+", "%20"));
            } else {
                query.add(entry.getKey() + "=" + value);
            }
        }
        return path + query;
    }
}
