package datapunk.lake.mcp.ask;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi;
import datapunk.lake.bus.connections.LlmApi.LlmAccess;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.mcp.McpEndpoint;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs questions and tests of the language model, each on a virtual thread, and limits their number and time. Thread-safe. */
public final class AskService {
    private static final int MAX_RUNNING = 8;
    private static final int MAX_OF_ACCOUNT = 2;

    private static final Fault BUSY = new Fault(
            Fault.Category.CAPACITY, "ask-busy", "Too many questions at once. Wait for a reply, and ask again.");
    private static final Fault TIMEOUT = Fault.outside(
            "llm-timeout",
            "The model has not finished in time. Try again, or choose a smaller model or a faster server.");
    private static final Fault CHANGED = Fault.user(
            "llm-not-allowed",
            "The model or your consent has changed during this question, so it was stopped. Ask again.");

    private final Bus bus;
    private final McpEndpoint endpoint;
    private final Duration timeLimit;
    private final List<Owner> running = new ArrayList<>();

    /** Creates a service whose questions use the tools of this endpoint. */
    public AskService(Bus bus, McpEndpoint endpoint, Duration timeLimit) {
        this.bus = bus;
        this.endpoint = endpoint;
        this.timeLimit = timeLimit;
    }

    /** Answers a question until the scope closes; see {@code AskReply} in the API reference. */
    public CompletionStage<JsonObject> ask(AskRequest request, RequestScope parent, AskListener listener) {
        return start(request.owner(), parent, scope -> {
            LlmAccess access = authorise(request.owner());
            bus.ask(IngestApi.REQUIRE_CORRECTED, new IngestApi.RequireCorrected(request.owner()))
                    .await();
            listener.onAccepted();
            Set<KindGroup> allowed = Set.copyOf(access.kinds());
            var steps =
                    new StepRunner(new ToolRunner(endpoint, request.owner(), allowed, scope), request.zone(), listener);
            Runnable requireConsent = () -> {
                if (!authorise(request.owner()).equals(access)) {
                    throw CHANGED.exception();
                }
            };
            return new Conversation(access.server(), steps, listener, requireConsent).answer(request, scope);
        });
    }

    /** Tests a model; see {@code LanguageModelTest} in the API reference. */
    public CompletionStage<JsonObject> test(LlmServer server, RequestScope parent) {
        long started = System.nanoTime();
        return start(Owner.ADMINISTRATOR, parent, scope -> {
                    ModelCheck.run(server, scope);
                    return JsonObject.of("passed", true);
                })
                .exceptionallyCompose(error -> error instanceof FaultException known
                        ? CompletableFuture.completedStage(JsonObject.of(
                                "passed",
                                false,
                                "code",
                                known.fault().code(),
                                "advice",
                                known.fault().detail()))
                        : CompletableFuture.failedStage(error))
                .thenApply(
                        outcome -> outcome.put("millis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started)));
    }

    private LlmAccess authorise(Owner owner) {
        return bus.ask(LlmApi.AUTHORISE, new LlmApi.ForAccount(owner)).await();
    }

    /** The place is free again before the caller has the outcome, so that its next question is never refused. */
    private CompletableFuture<JsonObject> start(
            Owner owner, RequestScope parent, Function<RequestScope, JsonObject> work) {
        if (!enter(owner)) {
            return CompletableFuture.failedFuture(BUSY.exception());
        }
        RequestScope scope = parent.openChild();
        var ended = new CompletableFuture<JsonObject>();
        Thread.ofVirtual()
                .name("ask")
                .uncaughtExceptionHandler((_, error) -> ended.completeExceptionally(error))
                .start(TraceSpan.current().wrap(() -> ended.complete(work.apply(scope))));
        var outcome = new CompletableFuture<JsonObject>();
        var _ = ended.orTimeout(timeLimit.toMillis(), TimeUnit.MILLISECONDS).whenComplete((reply, error) -> {
            scope.close();
            leave(owner);
            if (error == null) {
                outcome.complete(reply);
            } else {
                outcome.completeExceptionally(error instanceof TimeoutException ? TIMEOUT.exception() : error);
            }
        });
        return outcome;
    }

    private synchronized boolean enter(Owner owner) {
        return running.size() < MAX_RUNNING
                && Collections.frequency(running, owner) < MAX_OF_ACCOUNT
                && running.add(owner);
    }

    private synchronized void leave(Owner owner) {
        running.remove(owner);
    }
}
