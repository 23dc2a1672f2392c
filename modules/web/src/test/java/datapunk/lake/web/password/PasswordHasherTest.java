package datapunk.lake.web.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.edge.PasswordLimits.Outcome;
import datapunk.lake.model.Owner;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
    private final Vertx vertx = Vertx.vertx();
    private final PasswordHasher hasher = new PasswordHasher(
            vertx,
            new EdgeModule(vertx, Bus.of(vertx), EdgeConfig.DIRECT, Optional.empty())
                    .limits()
                    .passwords());

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private Future<Outcome> attempt(int sender, Future<Outcome> check) {
        return hasher.attempt("203.0.113." + sender, "name " + sender, () -> check, outcome -> outcome);
    }

    @Test
    void attemptsBeyondTheQueueAreRefusedAtOnceUntilOneHasEnded() {
        Promise<Outcome> stalled = Promise.promise();
        for (int sender = 0; sender < PasswordHasher.MAX_ATTEMPTS; sender++) {
            assertFalse(attempt(sender, stalled.future()).isComplete());
        }
        for (Future<?> refused : List.of(
                attempt(99, Future.succeededFuture(Outcome.RIGHT)), hasher.hashNew(Owner.ADMINISTRATOR, "password"))) {
            assertEquals(
                    "sign-in-busy",
                    assertInstanceOf(FaultException.class, refused.cause())
                            .fault()
                            .code());
        }
        stalled.fail("The database is down.");
        assertTrue(hasher.hashNew(Owner.ADMINISTRATOR, "password").await().startsWith("$argon2id$"));
    }

    @Test
    void oneAccountCannotFillTheQueueWithNewPasswords() {
        var release = new CountDownLatch(1);
        vertx.createSharedWorkerExecutor("lake-password")
                .executeBlocking(() -> release.await(TimeLimits.scale(120), TimeUnit.SECONDS), false);
        Future<String> first = hasher.hashNew(new Owner(2), "password");
        for (int tries = 0; tries < PasswordHasher.MAX_ATTEMPTS; tries++) {
            assertTrue(hasher.hashNew(new Owner(2), "password").failed());
        }
        assertEquals(
                Outcome.RIGHT, attempt(1, Future.succeededFuture(Outcome.RIGHT)).result());
        release.countDown();
        first.await();
        assertTrue(hasher.hashNew(new Owner(2), "password").await().startsWith("$argon2id$"));
    }

    @Test
    void refusedAttemptsKeepNoPlaceInTheQueue() {
        for (int tries = 0; tries < 3 * PasswordHasher.MAX_ATTEMPTS; tries++) {
            assertEquals(
                    tries < 10,
                    attempt(1, Future.succeededFuture(Outcome.WRONG)).succeeded());
        }
        assertEquals(
                Outcome.RIGHT, attempt(2, Future.succeededFuture(Outcome.RIGHT)).result());
    }
}
