package datapunk.lake.web.search;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.mcp.McpEndpoint;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** The Streamable HTTP transport of the MCP server, without sessions or event streams. */
public final class McpRoute {
    /** The path of the endpoint. */
    public static final String PATH = "/mcp";

    private static final Fault ONLY_POST = Fault.user(
            "method-unknown", "This MCP server accepts only POST. Configure the client for Streamable HTTP, not SSE.");

    private final Bus bus;
    private final McpEndpoint endpoint;

    /** A route that passes messages to this endpoint. */
    public McpRoute(Bus bus, McpEndpoint endpoint) {
        this.bus = bus;
        this.endpoint = endpoint;
    }

    /** Adds the route. */
    public void add(Router router) {
        router.post(PATH).handler(JsonBody.receiver()).handler(this::handle);
        router.route(PATH).handler(ctx -> {
            ctx.response().putHeader(HttpHeaders.ALLOW, "POST");
            ctx.fail(ONLY_POST.exception());
        });
    }

    private void handle(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        var request = new McpEndpoint.Request(
                caller.owner(),
                caller.allowed(),
                Optional.ofNullable(ctx.request().getHeader("MCP-Protocol-Version")),
                Objects.requireNonNullElse(ctx.body().asString("UTF-8"), ""));
        Future.fromCompletionStage(
                        endpoint.handle(request, Responses.scopeOf(ctx)),
                        ctx.vertx().getOrCreateContext())
                .compose(reply -> send(ctx, reply))
                .onFailure(ctx::fail);
    }

    private Future<Void> send(RoutingContext ctx, McpEndpoint.Response reply) {
        HttpServerResponse response = ctx.response();
        response.setStatusCode(reply.status()).putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        if (!reply.body().isEmpty()) {
            response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        }
        return Responses.send(ctx, bus, Body.wrap(reply.body().getBytes(StandardCharsets.UTF_8)));
    }
}
