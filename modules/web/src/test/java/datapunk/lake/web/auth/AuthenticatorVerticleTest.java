package datapunk.lake.web.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import datapunk.lake.web.WebRig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** People who signed in before the database went away can still read what is cached. */
@ExtendWith(VertxExtension.class)
class AuthenticatorVerticleTest {
    private static final Account ANNA = new Account(new Owner(7), "anna");
    private static final Fault AWAY = Fault.outside("database-away", "Away.");

    private final AtomicLong now = new AtomicLong();
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    private final AtomicInteger searched = new AtomicInteger();
    private volatile Future<Account> answer = Future.succeededFuture(ANNA);
    private Authenticator authenticator;

    @BeforeEach
    void open(Vertx vertx) {
        Bus bus = Bus.of(vertx);
        bus.answer(StoreApi.FIND_ACCOUNT, find -> {
            searched.incrementAndGet();
            return answer;
        });
        authenticator =
                new Authenticator(bus, new Owner(1), "local-key-of-this-start-0123456789abcdef", clock, () -> 0);
    }

    private Caller authenticate() throws Exception {
        return authenticator
                .authenticate("token")
                .toCompletionStage()
                .toCompletableFuture()
                .get(WebRig.GUARD_SECONDS, TimeUnit.SECONDS);
    }

    private String refused() throws InterruptedException {
        try {
            return "let in " + authenticate();
        } catch (ExecutionException e) {
            return assertInstanceOf(FaultException.class, e.getCause()).fault().code();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void anAccountStaysValidWhileTheDatabaseIsAwayAndIsNotQueriedEachTime() throws Exception {
        authenticate();
        answer = Future.failedFuture(AWAY.exception());
        now.set(120_000);
        assertEquals(ANNA.owner(), authenticate().owner());
        assertEquals(ANNA.owner(), authenticate().owner());
        assertEquals(2, searched.get());
    }

    @Test
    void anUnknownOrOldAccountGetsTheFaultThatTheDatabaseIsAway() throws Exception {
        answer = Future.failedFuture(AWAY.exception());
        assertEquals("database-away", refused());
        answer = Future.succeededFuture(ANNA);
        authenticate();
        answer = Future.failedFuture(AWAY.exception());
        now.set(600_000);
        assertEquals("database-away", refused());
    }

    @Test
    void aTokenThatIsNoLongerKnownIsRefused() throws Exception {
        authenticate();
        answer = Future.failedFuture(
                new Fault(Fault.Category.USER, "token-unknown", "No account has this token.").exception());
        now.set(60_000);
        assertEquals("token-unknown", refused());
    }
}
