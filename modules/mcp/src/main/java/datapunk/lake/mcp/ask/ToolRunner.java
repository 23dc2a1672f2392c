package datapunk.lake.mcp.ask;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.mcp.McpEndpoint;
import datapunk.lake.mcp.tool.ShortTool;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Calls tools as an MCP client does whose key has the allowed kinds. This is a question's only way to the data. */
record ToolRunner(McpEndpoint endpoint, Owner owner, Set<KindGroup> allowed, RequestScope scope) {
    /** The field of a result that says why the call has failed. */
    static final String ERROR = "error";

    private static final int MAX_ERROR = 600;

    List<ShortTool> listTools() {
        return endpoint.listShortTools(allowed);
    }

    /** Returns the result or an error. The memory of the queries is freed at once, not when the question ends. */
    JsonObject call(String tool, JsonObject arguments) {
        JsonObject params = JsonObject.of("name", tool, "arguments", arguments);
        JsonObject message = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", params);
        var request = new McpEndpoint.Request(owner, allowed, Optional.empty(), message.encode());
        try (RequestScope call = scope.openChild()) {
            String body =
                    endpoint.handle(request, call).toCompletableFuture().join().body();
            scope.requireOpen();
            return readResponse(new JsonObject(body));
        } catch (CompletionException e) {
            throw e.getCause() instanceof FaultException known ? known : e;
        }
    }

    private static JsonObject readResponse(JsonObject response) {
        if (!(response.getValue("result") instanceof JsonObject result)) {
            return createError(response.getJsonObject("error").getString("message"));
        }
        String text = result.getJsonArray("content").getJsonObject(0).getString("text");
        return result.getBoolean("isError") ? createError(text) : new JsonObject(text);
    }

    /** The tools word their refusals for the holder of a key. */
    static JsonObject createError(String message) {
        String text = message.replace("This API key may not", "You may not")
                .replace("The user can create a key with", "The user can allow");
        return JsonObject.of(ERROR, text.length() > MAX_ERROR ? text.substring(0, MAX_ERROR) + "…" : text);
    }
}
