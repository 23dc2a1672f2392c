package datapunk.lake.media.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import datapunk.lake.testkit.TimeLimit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

@TimeLimit(seconds = 120)
class AccountLanesTest {
    private static final Owner FIRST = new Owner(1);
    private static final Owner SECOND = new Owner(2);

    private final BlockingQueue<Owner> started = new LinkedBlockingQueue<>();
    private final AtomicLong nanos = new AtomicLong();

    private AccountLanes lanes(int count, List<Owner> accounts, AccountLanes.Task task) {
        AccountLanes.Task noted = owner -> {
            started.add(owner);
            task.run(owner);
        };
        return new AccountLanes("test", count, () -> accounts, noted, nanos::get);
    }

    private List<Owner> run(AccountLanes lanes) throws IOException {
        started.clear();
        lanes.run();
        return List.copyOf(started);
    }

    private static FutureTask<Boolean> later(AccountLanes lanes) {
        return new FutureTask<>(() -> {
            lanes.run();
            return true;
        });
    }

    @Test
    void anAccountIsServedWhileAnotherIsBusyAndDueAgain() throws Exception {
        var released = new CompletableFuture<Boolean>();
        AccountLanes lanes = lanes(2, List.of(FIRST), _ -> released.join());
        FutureTask<Boolean> run = later(lanes);
        Thread.startVirtualThread(run);
        assertEquals(FIRST, started.take());

        lanes.add(FIRST);
        lanes.add(SECOND);
        assertEquals(SECOND, started.take());

        released.complete(true);
        run.get();
        assertEquals(List.of(FIRST), List.copyOf(started));
    }

    @Test
    void onlyTheAccountsThatAreDueAreVisitedBetweenTwoSweeps() throws IOException {
        AccountLanes lanes = lanes(1, List.of(FIRST, SECOND), _ -> {});
        assertEquals(List.of(FIRST, SECOND), run(lanes));
        lanes.add(SECOND);
        assertEquals(List.of(SECOND), run(lanes));
        nanos.addAndGet(Job.IDLE.toNanos());
        assertEquals(List.of(FIRST, SECOND), run(lanes));
        assertEquals(List.of(), run(lanes));
        lanes.addAll();
        assertEquals(List.of(FIRST, SECOND), run(lanes));
    }

    @Test
    void aFailureIsRepeatedAndHoldsUpNoOtherAccount() throws IOException {
        var isBroken = new AtomicBoolean(true);
        AccountLanes lanes = lanes(1, List.of(FIRST, SECOND), _ -> {
            if (isBroken.getAndSet(false)) {
                throw new IOException("broken");
            }
        });
        assertEquals("broken", assertThrows(IOException.class, lanes::run).getMessage());
        assertEquals(List.of(FIRST, SECOND), List.copyOf(started));
        assertEquals(List.of(FIRST), run(lanes));
        assertEquals(List.of(), run(lanes));
    }

    @Test
    void anInterruptStopsTheLanes() throws InterruptedException {
        var wasInterrupted = new AtomicBoolean();
        FutureTask<Boolean> run = later(lanes(2, List.of(FIRST), _ -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                wasInterrupted.set(true);
            }
        }));
        Thread thread = Thread.startVirtualThread(run);
        started.take();

        thread.interrupt();

        assertTrue(assertThrows(ExecutionException.class, run::get).getCause() instanceof InterruptedIOException);
        assertTrue(wasInterrupted.get());
    }
}
