package datapunk.lake.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BusVerticleTest {
    /** Longest wait of a test; reaching it means that something hangs. */
    private static final int GUARD_SECONDS = 120 * Bus.TIMEOUT_FACTOR;

    private static final Call<Ping, Pong> CALL = new Call<>("test.ping.answer", Duration.ofSeconds(GUARD_SECONDS));
    private static final Call<Ping, Pong> IMPATIENT_CALL = new Call<>("test.ping.hasten", Duration.ofMillis(30));
    private static final Topic<Ping> TOPIC = new Topic<>("test.ping.happened");

    private record Ping(List<String> words) implements BusMessage {}

    private record Pong(Ping ping) implements BusMessage {}

    private Bus bus;

    @BeforeEach
    void open(Vertx vertx) {
        bus = Bus.of(vertx);
    }

    private static <T> T got(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    private static Fault fault(Future<?> future) {
        var error = assertThrows(ExecutionException.class, () -> got(future));
        return assertInstanceOf(FaultException.class, error.getCause()).fault();
    }

    @Test
    void questionsAndAnswersArePassedByReference() throws Exception {
        bus.answer(CALL, ping -> Future.succeededFuture(new Pong(ping)));
        var ping = new Ping(List.of("a"));
        assertSame(ping, got(bus.ask(CALL, ping)).ping());
    }

    @Test
    void aFaultArrivesUnchanged() {
        var fault = Fault.user("too-far", "Go nearer.");
        bus.answer(CALL, ping -> Future.failedFuture(fault.exception()));
        assertSame(fault, fault(bus.ask(CALL, new Ping(List.of()))));
    }

    @Test
    void anyOtherErrorBecomesAFaultWithoutItsDetails() {
        Logger log = Logger.getLogger(Bus.class.getName());
        log.setLevel(Level.OFF);
        bus.answer(CALL, ping -> {
            if (ping.words().isEmpty()) {
                throw new IllegalStateException("secret");
            }
            return Future.failedFuture(new IllegalStateException("secret"));
        });
        for (var ping : List.of(new Ping(List.of()), new Ping(List.of("x")))) {
            Fault fault = fault(bus.ask(CALL, ping));
            assertEquals("internal", fault.code());
            assertEquals(Fault.Category.LAKE, fault.category());
            assertTrue(!fault.detail().contains("secret"));
        }
        log.setLevel(null);
    }

    @Test
    void aCallThatNobodyAnswersIsAFault() {
        assertEquals("not-running", fault(bus.ask(CALL, new Ping(List.of()))).code());
    }

    @Test
    void noAnswerBeforeTheDeadlineIsAFaultOfCapacity() {
        Promise<Pong> never = Promise.promise();
        bus.answer(IMPATIENT_CALL, ping -> never.future());
        Fault fault = fault(bus.ask(IMPATIENT_CALL, new Ping(List.of())));
        assertEquals("timeout", fault.code());
        assertEquals(Fault.Category.CAPACITY, fault.category());
    }

    @Test
    void aCallDuringTheStartOutlastsItsDeadline() throws Exception {
        Promise<Pong> late = Promise.promise();
        var ping = new Ping(List.of());
        bus.answer(IMPATIENT_CALL, _ -> late.future());
        bus.startup().open();
        Future<Pong> during = bus.ask(IMPATIENT_CALL, ping);
        bus.startup().close();

        assertEquals("timeout", fault(bus.ask(IMPATIENT_CALL, ping)).code());
        late.complete(new Pong(ping));
        assertSame(ping, got(during).ping());
    }

    @Test
    void onlyTemporaryFaultsDuringTheStartAreRetried() {
        var codes = new LinkedBlockingQueue<>(List.of("too-much", "database-refused", "database-away"));
        Supplier<Future<Pong>> step = () ->
                Future.failedFuture(Fault.outside(codes.remove(), "It failed.").exception());
        bus.startup().open();
        assertEquals("database-refused", fault(bus.startup().retry(step)).code());
        bus.startup().close();
        assertEquals("database-away", fault(bus.startup().retry(step)).code());
    }

    @Test
    void aTopicReachesAllSubscribersUntilTheyStop() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        Runnable stop = bus.subscribe(TOPIC, ping -> received.add("one"));
        bus.subscribe(TOPIC, ping -> received.add("two"));
        bus.publish(TOPIC, new Ping(List.of()));
        var both =
                List.of(received.poll(GUARD_SECONDS, TimeUnit.SECONDS), received.poll(GUARD_SECONDS, TimeUnit.SECONDS));
        assertTrue(both.contains("one") && both.contains("two"), both.toString());
        stop.run();
        bus.publish(TOPIC, new Ping(List.of()));
        assertEquals("two", received.poll(GUARD_SECONDS, TimeUnit.SECONDS));
        assertTrue(received.isEmpty());
    }

    @Test
    void callListenersSeeTheEndOfEveryCall() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        bus.addCallListener((address, nanos, failed) -> seen.add(address + " " + failed + " " + (nanos > 0)));
        bus.answer(CALL, ping -> Future.succeededFuture(new Pong(ping)));
        got(bus.ask(CALL, new Ping(List.of())));
        assertEquals("test.ping.answer false true", seen.poll(GUARD_SECONDS, TimeUnit.SECONDS));
        fault(bus.ask(IMPATIENT_CALL, new Ping(List.of())));
        assertEquals("test.ping.hasten true true", seen.poll(GUARD_SECONDS, TimeUnit.SECONDS));
    }
}
