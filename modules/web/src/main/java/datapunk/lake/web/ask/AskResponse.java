package datapunk.lake.web.ask;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.mcp.ask.AskListener;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends the outcome of one question, as Server-Sent Events if the client accepts them. It also writes the audit log. */
final class AskResponse implements AskListener {
    private static final Logger LOG = Logger.getLogger(AskResponse.class.getName());

    /** A local model may read for minutes, and proxies close a silent connection after one. */
    private static final long HEARTBEAT_MILLIS = 15_000;

    private final Bus bus;
    private final RoutingContext ctx;
    private final Context context;
    private final HttpServerResponse response;
    private boolean isStreaming;

    AskResponse(Bus bus, RoutingContext ctx) {
        this.bus = bus;
        this.ctx = ctx;
        context = ctx.vertx().getOrCreateContext();
        response = ctx.response();
    }

    @Override
    public void onAccepted() {
        context.runOnContext(_ -> {
            if (String.valueOf(ctx.request().getHeader(HttpHeaders.ACCEPT)).contains("text/event-stream") && isOpen()) {
                isStreaming = true;
                Responses.startEvents(response).write(": accepted\n\n");
                long heartbeat = ctx.vertx().setPeriodic(HEARTBEAT_MILLIS, _ -> write(": working\n\n"));
                Responses.scopeOf(ctx).onClose(() -> ctx.vertx().cancelTimer(heartbeat));
            }
        });
    }

    /** The arguments would reveal the question, so the log has only the name of the tool. */
    @Override
    public void onToolCall(String tool) {
        context.runOnContext(_ -> Audit.record(bus, ctx, Caller.of(ctx).owner(), AuditAction.LLM_TOOL_CALLED, tool));
    }

    /** A client that reads slowly misses drafts, which would otherwise pile up. */
    @Override
    public void onEvent(JsonObject event) {
        boolean isDraft = event.getString("type").equals("draft");
        String text = format(event);
        context.runOnContext(_ -> {
            if (isStreaming && isOpen() && !(isDraft && response.writeQueueFull())) {
                write(text);
            }
        });
    }

    void sendReply(JsonObject reply) {
        if (isStreaming) {
            end(JsonObject.of("type", "reply", "reply", reply));
        } else {
            Responses.sendJson(ctx, bus, reply).onFailure(ctx::fail);
        }
    }

    void sendFailure(Throwable error) {
        if (!isStreaming) {
            ctx.fail(error);
        } else if (error instanceof FaultException known) {
            end(JsonObject.of(
                    "type",
                    "error",
                    "code",
                    known.fault().code(),
                    "detail",
                    known.fault().detail()));
        } else {
            LOG.log(Level.SEVERE, "event=ask-failed", error);
            end(JsonObject.of(
                    "type",
                    "error",
                    "code",
                    "internal",
                    "detail",
                    "Internal server error. See the server log for details."));
        }
    }

    private static String format(JsonObject event) {
        return "event: " + event.getString("type") + "\ndata: " + event.encode() + "\n\n";
    }

    private boolean isOpen() {
        return !response.closed() && !response.ended();
    }

    private void write(String text) {
        if (isOpen()) {
            response.write(text);
        }
    }

    private void end(JsonObject event) {
        if (isOpen()) {
            response.end(format(event));
        }
    }
}
