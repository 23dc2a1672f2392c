package datapunk.lake.mcp;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.SubjectSummary;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.mcp.tool.LakeView;
import datapunk.lake.mcp.tool.ShortTool;
import datapunk.lake.mcp.tool.ToolList;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Handles MCP messages on a few threads of its own. The SDK is loaded for the first message. Thread-safe. */
public final class McpEndpoint {
    private static final int THREADS = 4;
    private static final int MAX_WAITING = 32;
    private static final Fault BUSY =
            new Fault(Fault.Category.CAPACITY, "mcp-busy", "Too many MCP requests at once. Try again in a moment.");

    private final Bus bus;
    private final String version;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().name("mcp-", 1).daemon().factory());
    private @Nullable Protocol protocol;

    /**
     * A message from an authenticated client.
     *
     * @param allowed the data that the client may read
     * @param protocolVersion the header {@code MCP-Protocol-Version}
     */
    public record Request(Owner owner, Set<KindGroup> allowed, Optional<String> protocolVersion, String body) {}

    /** The HTTP status and JSON body to send. The body is empty for a notification. */
    public record Response(int status, String body) {}

    /** An endpoint whose tools use this bus, and which reports this version of the lake. */
    public McpEndpoint(Bus bus, String version) {
        this.bus = bus;
        this.version = version;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Handles one message; fault {@code mcp-busy}. */
    public CompletionStage<Response> handle(Request request, RequestScope scope) {
        var view = new LakeView(bus, request.owner(), request.allowed(), scope);
        try {
            return CompletableFuture.supplyAsync(
                    () -> protocol().handle(view, request.protocolVersion(), request.body()),
                    TraceSpan.propagating(threads));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(BUSY.exception());
        }
    }

    private synchronized Protocol protocol() {
        if (protocol == null) {
            protocol = new Protocol(version, ToolList.create(listSubjects()));
        }
        return protocol;
    }

    /** Lists the short forms of the tools that a caller with these kinds of data can use. Blocks. */
    public List<ShortTool> listShortTools(Set<KindGroup> allowed) {
        return ShortTool.list(listSubjects(), allowed);
    }

    private List<SubjectSummary> listSubjects() {
        return bus.ask(AnswersApi.SUBJECTS, new AnswersApi.ListSubjects())
                .await()
                .subjects();
    }
}
