package datapunk.lake.store.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialWritesTest {
    private final SerialWrites writes = new SerialWrites();
    private final List<String> started = new ArrayList<>();

    private Future<String> write(int account, String name, Future<String> end) {
        return writes.run(new Owner(account), () -> {
            started.add(name);
            return end;
        });
    }

    @Test
    void aWriteWaitsOnlyForTheEarlierOnesOfItsAccount() {
        Promise<String> first = Promise.promise();
        Promise<String> second = Promise.promise();
        Future<String> failing = write(1, "first", first.future());
        write(1, "second", second.future());
        write(2, "other", Future.succeededFuture("done"));
        assertEquals(List.of("first", "other"), started);

        first.fail("refused");
        Future<String> third = write(1, "third", Future.succeededFuture("done"));
        assertTrue(failing.failed());
        assertEquals(List.of("first", "other", "second"), started);

        second.complete("done");
        assertEquals("done", third.result());
    }
}
