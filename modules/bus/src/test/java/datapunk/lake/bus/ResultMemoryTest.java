package datapunk.lake.bus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultMemoryTest {
    private static final Owner ANNA = new Owner(1);
    private static final Owner BEN = new Owner(2);
    private static final int CAPACITY = 3_200;
    private static final int LARGEST = 3_000;
    private static final ResultMemory.Usage IDLE = new ResultMemory.Usage(0, 0, 0);

    @TempDir
    Path folder;

    private ResultMemory memory;

    @BeforeEach
    void create() {
        memory = new ResultMemory(CAPACITY, new SpoolFolder(folder), Duration.ofMinutes(10));
    }

    private Body write(Owner owner, RequestScope scope, int size) {
        return memory.run(owner, scope, reservation -> {
            var body = new BodyWriter(reservation);
            IntStream.range(0, size).forEach(body::write);
            return body.toBody();
        });
    }

    private RequestScope occupy() {
        var scope = new RequestScope();
        write(ANNA, scope, LARGEST);
        return scope;
    }

    /** Starts a query and returns when it is waiting. */
    private CompletableFuture<Void> enqueue(Runnable query) {
        int before = memory.usage().waiting();
        var result = CompletableFuture.runAsync(query, Thread::startVirtualThread);
        while (memory.usage().waiting() == before) {
            assertFalse(result.isDone());
            LockSupport.parkNanos(100_000);
        }
        return result;
    }

    private static Fault faultOf(Runnable query) {
        return assertThrows(FaultException.class, query::run).fault();
    }

    @Test
    void onlyTheBodyStaysReservedUntilItsScopeCloses() {
        try (var scope = new RequestScope()) {
            memory.run(ANNA, scope, reservation -> {
                reservation.add(2_000);
                new BodyWriter(reservation).write(new byte[500], 0, 500);
                return true;
            });
            assertEquals(500, memory.usage().reserved());
        }
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void aResultThatCanNeverFitIsRefusedWithoutWaiting() {
        assertEquals(Reservation.TOO_LARGE, faultOf(() -> write(ANNA, new RequestScope(), LARGEST + 1)));
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void accountsTakeTurnsAndSmallResultsDoNotQueue() {
        RequestScope holder = occupy();
        List<Owner> served = new CopyOnWriteArrayList<>();
        var queries = Stream.of(ANNA, ANNA, ANNA, BEN, BEN)
                .map(owner -> enqueue(() -> memory.run(owner, RequestScope.NONE, reservation -> {
                    reservation.add(2_000);
                    return served.add(owner);
                })))
                .toList();
        assertEquals(100, write(ANNA, RequestScope.NONE, 100).size());
        holder.close();
        queries.forEach(CompletableFuture::join);
        assertEquals(List.of(ANNA, BEN, ANNA, BEN, ANNA), served);
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void aQueryWhoseTurnDoesNotComeIsToldToTryAgain() {
        memory = new ResultMemory(CAPACITY, new SpoolFolder(folder), Duration.ofMillis(1));
        RequestScope holder = occupy();
        assertEquals(ResultMemory.BUSY, faultOf(() -> write(BEN, new RequestScope(), 1_000)));
        holder.close();
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void aSharedQueryLeavesTheQueueWithItsLastRequest() {
        occupy();
        var first = new RequestScope();
        var second = new RequestScope();
        var shared = new SharedScope(first);
        assertTrue(shared.tryJoin(second));
        var query =
                enqueue(() -> assertEquals(RequestScope.CANCELLED, faultOf(() -> write(BEN, shared.scope(), 1_000))));
        first.close();
        assertFalse(shared.scope().isClosed());
        second.close();
        query.join();
        assertEquals(0, memory.usage().waiting());
        assertFalse(shared.tryJoin(new RequestScope()));
    }

    @Test
    void concurrentQueriesAllFinishAndNeverHoldMoreThanTheBudget() {
        var held = new AtomicInteger();
        new Random(7)
                .ints(400, 1, LARGEST + 1)
                .map(size -> size % 3 == 0 ? size : size / 30)
                .mapToObj(size -> CompletableFuture.runAsync(
                        () -> {
                            try (var scope = new RequestScope()) {
                                assertEquals(
                                        size,
                                        write(new Owner(1 + size % 4), scope, size)
                                                .size());
                                assertTrue(held.addAndGet(size) <= CAPACITY);
                                LockSupport.parkNanos(100_000);
                                held.addAndGet(-size);
                            }
                        },
                        Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void aSlowReaderContinuesFromAFileThatHasNoName() throws IOException {
        var scope = new RequestScope();
        Body body = write(ANNA, scope, LARGEST);
        try (UnreadBody unread = memory.hold(body, scope)) {
            unread.skipNBytes(77);
            assertTrue(unread.tryFreeMemory());
            assertEquals(new ResultMemory.Usage(0, 0, LARGEST), memory.usage());
            assertArrayEquals(new String[0], folder.toFile().list());
            assertArrayEquals(Arrays.copyOfRange(body.copy(), 77, LARGEST), unread.readAllBytes());
            unread.rewind();
            assertArrayEquals(body.copy(), unread.readAllBytes());
        }
        assertEquals(IDLE, memory.usage());
    }

    @Test
    void withoutAFileAReaderKeepsItsMemoryUntilItStalls() throws IOException {
        memory = new ResultMemory(CAPACITY, Files.createFile(folder.resolve("not a folder")));
        var scope = new RequestScope();
        UnreadBody unread = memory.hold(write(ANNA, scope, LARGEST), scope);
        for (int second = 0; second < 100; second++) {
            assertFalse(unread.tryFreeMemory());
            assertEquals(second, unread.read());
        }
        assertTrue(IntStream.range(0, 20).anyMatch(_ -> unread.tryFreeMemory()));
        assertEquals(IDLE, memory.usage());
        assertThrows(FaultException.class, unread::read);
    }
}
