package datapunk.lake.bus;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.bus.trace.Tracing;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The lake's event bus with typed calls and topics; the only class that uses the event bus of Vert.x. Thread-safe. */
public final class Bus {
    /** Multiplies every deadline, for tests on a slow machine or in a debugger. */
    static final int TIMEOUT_FACTOR = Math.max(1, Integer.getInteger("lake.timeoutFactor", 1));

    private static final Logger LOG = Logger.getLogger(Bus.class.getName());
    private final EventBus wire;
    private final List<CallListener> callListeners = new CopyOnWriteArrayList<>();
    private final Map<MessageConsumer<?>, String> subscriptions = new ConcurrentHashMap<>();

    private final IndexPriority indexPriority = new IndexPriority(System::nanoTime);
    private final Tracing tracing;
    private final StartupWindow startup;
    private final ResultMemory results;

    /** A question with the span and the scope of its call. */
    private record Traced<Q>(Q question, TraceSpan span, RequestScope scope) implements BusMessage {}

    private Bus(EventBus wire, Tracing tracing, StartupWindow startup, ResultMemory results) {
        this.results = results;
        this.wire = wire;
        this.tracing = tracing;
        this.startup = startup;
    }

    /** The bus of this Vert.x; call once per Vert.x instance and share the result. */
    public static Bus of(Vertx vertx) {
        return of(vertx, Tracing.OFF);
    }

    /** The same, with traces. */
    public static Bus of(Vertx vertx, Tracing tracing) {
        return of(vertx, tracing, ResultMemory.withDefaults());
    }

    /** The same, with this budget for results. */
    public static Bus of(Vertx vertx, Tracing tracing, ResultMemory results) {
        EventBus wire = vertx.eventBus();
        wire.registerCodec(new ByReferenceCodec());
        wire.codecSelector(
                body -> body instanceof BusMessage || body instanceof FaultException ? ByReferenceCodec.NAME : null);
        return new Bus(wire, tracing, new StartupWindow(vertx), results);
    }

    /** Starts traces. Calls within a trace become its spans. */
    public Tracing tracing() {
        return tracing;
    }

    /** While this window is open, no call times out. */
    public StartupWindow startup() {
        return startup;
    }

    /** The memory that the results of all modules share. */
    public ResultMemory results() {
        return results;
    }

    /** Whether background work should leave the processor to the word index. */
    public IndexPriority indexPriority() {
        return indexPriority;
    }

    /** Receives the end of every call. */
    public interface CallListener {
        /** A call was answered. @param nanos how long it took @param failed whether a fault was the answer */
        void onCall(String address, long nanos, boolean failed);
    }

    /** Adds a listener to all calls, for metrics. */
    public void addCallListener(CallListener callListener) {
        callListeners.add(callListener);
    }

    /**
     * Sends a question to whoever answers the call.
     *
     * @return the answer, or a failure that is always a {@link FaultException}
     */
    public <Q extends BusMessage, A extends BusMessage> Future<A> ask(Call<Q, A> call, Q question) {
        return ask(call, question, RequestScope.NONE);
    }

    /**
     * The same within a scope. Its end cancels the handler's queries, and until then the answer keeps its memory. A call
     * that times out cancels them in any case.
     */
    public <Q extends BusMessage, A extends BusMessage> Future<A> ask(
            Call<Q, A> call, Q question, RequestScope caller) {
        RequestScope scope = caller.openChild();
        long begun = System.nanoTime();
        var options = new DeliveryOptions()
                .setLocalOnly(true)
                .setSendTimeout(call.deadline().toMillis() * TIMEOUT_FACTOR + startup.remainingMillis());
        TraceSpan span = TraceSpan.current().start(call.address());
        return wire.<A>request(call.address(), new Traced<>(question, span, scope), options)
                .map(Message::body)
                .recover(error -> Future.failedFuture(fault(call.address(), error)))
                .onComplete(result -> {
                    long nanos = System.nanoTime() - begun;
                    if (result.cause() instanceof FaultException failure) {
                        span.fail(failure.fault().code());
                    }
                    span.end();
                    if (result.failed() || caller.equals(RequestScope.NONE)) {
                        scope.close();
                    }
                    for (CallListener w : callListeners) {
                        w.onCall(call.address(), nanos, result.failed());
                    }
                });
    }

    private static FaultException fault(String address, Throwable error) {
        if (error instanceof FaultException known) {
            return known;
        }
        if (error instanceof ReplyException r && r.failureType() == ReplyFailure.TIMEOUT) {
            return new Fault(
                            Fault.Category.CAPACITY,
                            "timeout",
                            "The lake took too long to respond (" + address + "). Try again.")
                    .exception();
        }
        if (error instanceof ReplyException r && r.failureType() == ReplyFailure.NO_HANDLERS) {
            return new Fault(
                            Fault.Category.LAKE,
                            "not-running",
                            "The module that handles " + address + " is not running.")
                    .exception();
        }
        return logged(address, error);
    }

    /**
     * Registers the handler that answers a call. A failed future or a thrown exception becomes a fault for the caller;
     * what is not a {@link FaultException} is logged here, once.
     */
    public <Q extends BusMessage, A extends BusMessage> void answer(Call<Q, A> call, Function<Q, Future<A>> handler) {
        MessageConsumer<Traced<Q>> consumer = wire.localConsumer(call.address());
        consumer.handler(message -> reply(call.address(), message, handler));
    }

    private static <Q extends BusMessage, A extends BusMessage> void reply(
            String address, Message<Traced<Q>> message, Function<Q, Future<A>> handler) {
        TraceSpan span = message.body().span();
        span.attach();
        Future<A> answer;
        try {
            answer = message.body()
                    .scope()
                    .enter(() -> handler.apply(message.body().question()));
        } catch (Exception e) {
            answer = Future.failedFuture(e);
        }
        answer.onComplete(
                body -> message.reply(body, LOCAL),
                error -> message.reply(span.enter(() -> logged(address, error)), LOCAL));
    }

    private static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

    private static FaultException logged(String address, Throwable error) {
        if (error instanceof FaultException known) {
            return known;
        }
        LOG.log(Level.SEVERE, "event=call-failed door=" + address, error);
        return new Fault(Fault.Category.LAKE, "internal", "Internal server error. See the server log for details.")
                .exception();
    }

    /** Publishes an event to all subscribers of a topic. */
    public <E extends BusMessage> void publish(Topic<E> topic, E event) {
        wire.publish(topic.address(), event, LOCAL);
    }

    /** Subscribes to a topic on the caller's context. @return ends the subscription */
    public <E extends BusMessage> Runnable subscribe(Topic<E> topic, Consumer<E> listener) {
        MessageConsumer<E> consumer = wire.localConsumer(topic.address());
        consumer.handler(message -> listener.accept(message.body()));
        subscriptions.put(consumer, topic.address());
        return () -> {
            subscriptions.remove(consumer);
            consumer.unregister();
        };
    }

    /** Whether a topic has a subscription that nobody has ended, so that its events are worth making. */
    public boolean hasSubscribers(Topic<?> topic) {
        return subscriptions.containsValue(topic.address());
    }
}
