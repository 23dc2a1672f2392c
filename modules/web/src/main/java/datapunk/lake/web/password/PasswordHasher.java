package datapunk.lake.web.password;

import datapunk.lake.bus.Fault;
import datapunk.lake.edge.PasswordLimits;
import datapunk.lake.edge.PasswordLimits.Outcome;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.web.auth.Token;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Hashes one password at a time on a thread of its own, so that a flood of attempts takes one core and the memory of
 * one hash. Thread-safe.
 */
public final class PasswordHasher {
    /** Attempts that may wait for the database or the thread. */
    static final int MAX_ATTEMPTS = 32;

    private static final Fault BUSY = new Fault(
            Fault.Category.CAPACITY, "sign-in-busy", "Too many passwords are being checked. Try again in a moment.");

    private final WorkerExecutor thread;
    private final PasswordLimits limits;
    private final Semaphore places = new Semaphore(MAX_ATTEMPTS);
    private final Set<Owner> changing = ConcurrentHashMap.newKeySet();

    /** A hasher for all event loops of a process. */
    public PasswordHasher(Vertx vertx, PasswordLimits limits) {
        this.thread = vertx.createSharedWorkerExecutor("lake-password", 1);
        this.limits = limits;
    }

    /**
     * Runs an attempt, unless there are too many at once, or there were too many wrong ones.
     *
     * @param check may call {@link #hash}; an attempt that fails is not counted
     * @param outcome tells from the result whether the password was right
     */
    <T> Future<T> attempt(String address, String name, Supplier<Future<T>> check, Function<T, Outcome> outcome) {
        return enqueue(() -> {
            Consumer<Outcome> end = limits.admit(address, AccountName.fold(name));
            return call(check)
                    .andThen(result ->
                            end.accept(result.succeeded() ? outcome.apply(result.result()) : Outcome.UNKNOWN));
        });
    }

    /** Hashes a new password; fault {@code sign-in-busy}. An account gets one place, so that it cannot fill the queue. */
    public Future<String> hashNew(Owner account, String password) {
        if (!changing.add(account)) {
            return Future.failedFuture(BUSY.exception());
        }
        return enqueue(() -> hash(password, Argon2id.createSettings())).andThen(_ -> changing.remove(account));
    }

    /** Whether a password has this hash. A wrong one counts against the limits of the address and of the name. */
    public Future<Boolean> verify(String address, String name, String password, String stored) {
        return attempt(
                address,
                name,
                () -> hash(password, stored.substring(0, stored.lastIndexOf('$')))
                        .map(hash -> Token.of(hash).same(Token.of(stored))),
                isRight -> isRight ? Outcome.RIGHT : Outcome.WRONG);
    }

    /** Hashes a password within an {@link #attempt}. */
    Future<String> hash(String password, String settings) {
        return thread.executeBlocking(() -> Argon2id.hash(password, settings), false)
                .map(Objects::requireNonNull);
    }

    private <T> Future<T> enqueue(Supplier<Future<T>> work) {
        return places.tryAcquire() ? call(work).andThen(_ -> places.release()) : Future.failedFuture(BUSY.exception());
    }

    /** Turns an exception of the supplier into a failed future. */
    private static <T> Future<T> call(Supplier<Future<T>> work) {
        return Future.succeededFuture().compose(_ -> work.get());
    }
}
