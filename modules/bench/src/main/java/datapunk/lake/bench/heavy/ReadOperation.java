package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;

/**
 * A GET operation or an MCP tool, as the server describes it.
 *
 * @param name the path template, or {@code mcp:} and the tool's name
 * @param parameters the schema of each parameter, apart from headers
 */
record ReadOperation(String name, Map<String, JsonObject> parameters, Set<String> required, boolean hasNext) {
    static final String TOOL = "mcp:";

    boolean isTool() {
        return name.startsWith(TOOL);
    }

    boolean accepts(String parameter) {
        return parameters.containsKey(parameter);
    }

    /** Reads the server's OpenAPI document and its list of tools. */
    static List<ReadOperation> listAll(LakeProcess lake) throws IOException, InterruptedException {
        Map<String, Object> yaml =
                new Yaml().load(lake.get("/api/openapi.yaml", lake.key()).toString());
        var document = new JsonObject(yaml);
        JsonObject paths = document.getJsonObject("paths");
        List<ReadOperation> operations = new ArrayList<>();
        for (String path : paths.fieldNames()) {
            if (paths.getJsonObject(path).containsKey("get")) {
                operations.add(readRoute(document, path, paths.getJsonObject(path)));
            }
        }
        JsonObject listed = lake.post("/mcp", JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/list"));
        for (Object tool : listed.getJsonObject("result").getJsonArray("tools")) {
            operations.add(readTool((JsonObject) tool));
        }
        return operations;
    }

    private static ReadOperation readRoute(JsonObject document, String path, JsonObject item) {
        Map<String, JsonObject> parameters = new LinkedHashMap<>();
        Set<String> required = new HashSet<>();
        for (JsonObject owner : List.of(item, item.getJsonObject("get"))) {
            for (Object entry : owner.getJsonArray("parameters", JsonArray.of())) {
                JsonObject parameter = resolve(document, (JsonObject) entry);
                if (!parameter.getString("in").equals("header")) {
                    parameters.put(parameter.getString("name"), resolve(document, parameter.getJsonObject("schema")));
                    if (parameter.getBoolean("required", false)) {
                        required.add(parameter.getString("name"));
                    }
                }
            }
        }
        JsonObject node = item;
        for (String key : List.of("get", "responses", "200", "content", "application/json", "schema", "properties")) {
            node = resolve(document, node.getJsonObject(key, JsonObject.of()));
        }
        return new ReadOperation(
                path, parameters, required, node.containsKey("next") && parameters.containsKey("after"));
    }

    private static JsonObject resolve(JsonObject document, JsonObject node) {
        String reference = node.getString("$ref");
        if (reference == null) {
            return node;
        }
        Object target = JsonPointer.from(reference.substring(1)).queryJson(document);
        return resolve(document, (JsonObject) Objects.requireNonNull(target, reference));
    }

    private static ReadOperation readTool(JsonObject tool) {
        JsonObject schema = tool.getJsonObject("inputSchema");
        Map<String, JsonObject> parameters = new TreeMap<>();
        schema.getJsonObject("properties", JsonObject.of())
                .forEach(entry -> parameters.put(entry.getKey(), (JsonObject) entry.getValue()));
        Set<String> required = new HashSet<>();
        schema.getJsonArray("required", JsonArray.of()).forEach(name -> required.add(name.toString()));
        return new ReadOperation(TOOL + tool.getString("name"), parameters, required, false);
    }
}
