package datapunk.lake.acceptance.upgrading;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** An OpenAPI document as one line for each route, parameter, field, type and enum value. */
public final class OpenApiFacts {
    private static final List<String> METHODS = List.of("get", "head", "post", "put", "patch", "delete");
    private static final String REQUIRED_INPUT = " must be sent";

    private final Map<?, ?> root;
    private final Set<String> facts = new TreeSet<>();
    private final Set<Object> open = new HashSet<>();

    private OpenApiFacts(String yaml) {
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        root = new Yaml(options).load(yaml);
        map(root.get("paths"))
                .forEach((path, item) -> METHODS.stream()
                        .filter(map(item)::containsKey)
                        .forEach(method ->
                                operation(method + " " + path, map(map(item).get(method)), map(item))));
    }

    /** What a client of the released document can no longer rely on. */
    public static List<String> breaks(String released, String current) {
        Set<String> before = new OpenApiFacts(released).facts;
        Set<String> now = new OpenApiFacts(current).facts;
        List<String> breaks = new ArrayList<>();
        before.stream()
                .filter(fact -> !now.contains(fact) && !fact.endsWith(REQUIRED_INPUT))
                .forEach(fact -> breaks.add("gone: " + fact));
        now.stream()
                .filter(fact -> fact.endsWith(REQUIRED_INPUT) && !before.contains(fact))
                .filter(fact -> before.contains(fact.substring(0, fact.lastIndexOf(" > "))))
                .forEach(fact -> breaks.add("new: " + fact));
        return breaks;
    }

    private void operation(String route, Map<?, ?> operation, Map<?, ?> item) {
        facts.add(route);
        List<Object> parameters = new ArrayList<>(list(item.get("parameters")));
        parameters.addAll(list(operation.get("parameters")));
        for (Object each : parameters) {
            Map<?, ?> parameter = resolved(each);
            String at = route + " > " + parameter.get("in") + " " + parameter.get("name");
            schema(at, parameter.get("schema"), true);
            if (Boolean.TRUE.equals(parameter.get("required"))) {
                facts.add(at + REQUIRED_INPUT);
            }
        }
        content(route + " > body", resolved(operation.get("requestBody")), true);
        map(operation.get("responses")).forEach((status, response) -> {
            facts.add(route + " > " + status);
            map(resolved(response).get("headers"))
                    .keySet()
                    .forEach(header -> facts.add(route + " > " + status + " header " + header));
            content(route + " > " + status, resolved(response), false);
        });
    }

    private void content(String at, Map<?, ?> holder, boolean input) {
        map(holder.get("content"))
                .forEach((type, media) -> schema(at + " " + type, map(media).get("schema"), input));
    }

    private void schema(String at, Object node, boolean input) {
        facts.add(at);
        Object reference = map(node).get("$ref");
        if (reference != null && !open.add(reference)) {
            return;
        }
        Map<?, ?> schema = resolved(node);
        Object type = schema.get("type");
        if (input && type instanceof List<?> accepted) {
            accepted.forEach(one -> facts.add(at + " is " + one));
        } else if (type != null) {
            facts.add(at + " is " + type);
        }
        list(schema.get("enum")).forEach(value -> facts.add(at + " can be " + value));
        list(schema.get("required"))
                .forEach(name -> facts.add(at + " > " + name + (input ? REQUIRED_INPUT : " is always there")));
        map(schema.get("properties")).forEach((name, property) -> schema(at + " > " + name, property, input));
        for (String inner : List.of("items", "additionalProperties")) {
            if (schema.get(inner) instanceof Map) {
                schema(at + " > " + inner, schema.get(inner), input);
            }
        }
        for (String choice : List.of("allOf", "oneOf", "anyOf")) {
            list(schema.get(choice)).forEach(part -> schema(at, part, input));
        }
        open.remove(reference);
    }

    private Map<?, ?> resolved(Object node) {
        if (!(map(node).get("$ref") instanceof String reference)) {
            return map(node);
        }
        Object found = root;
        for (String step : reference.substring("#/".length()).split("/", -1)) {
            found = map(found).get(step);
        }
        return resolved(found);
    }

    private static Map<?, ?> map(Object node) {
        return node instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<?> list(Object node) {
        return node instanceof List<?> list ? list : List.of();
    }
}
