package datapunk.lake.ingest.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.TailApi.AppendTail;
import datapunk.lake.bus.store.live.TailApi.TailAppended;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private static final TailAppended KEPT = new TailAppended(false, Set.of());

    private final List<Integer> sizes = new ArrayList<>();
    private final List<Promise<TailAppended>> commits = new ArrayList<>();
    private final GroupCommit group = new GroupCommit(asked -> {
        sizes.add(asked.deliveries().size());
        commits.add(Promise.promise());
        return commits.getLast().future();
    });

    private Future<Boolean> send(String device) {
        return send(device, Observations.NONE);
    }

    private Future<Boolean> send(String device, Observations stated) {
        var delivery = new Delivery(
                device, LocalDate.EPOCH, 0, stated, Map.of(), Map.of(), Optional.empty(), OptionalLong.empty());
        return group.commit(new AppendTail(new Owner(1), List.of(delivery), Optional.empty()));
    }

    @Test
    void messagesThatComeDuringACommitShareTheNextAndAreAnsweredOnlyAfterIt() {
        Future<Boolean> lone = send("a");
        Future<Boolean> kept = send("b");
        Future<Boolean> removed = send("c");
        commits.getFirst().fail("away");
        assertTrue(lone.failed());
        assertFalse(kept.isComplete());
        commits.getLast().complete(new TailAppended(false, Set.of("c")));
        assertTrue(kept.succeeded() && removed.failed());
        assertEquals(List.of(1, 2), sizes);
    }

    @Test
    void longTextsFillTheRoomLikeManyRecords() {
        var id = new UUID(0, 0);
        var item = new Item(
                id,
                id,
                Feed.live("a"),
                ObservationKind.DEVICE_STATE,
                Span.at(0),
                Optional.empty(),
                Texts.NONE,
                "x".repeat(4000),
                Optional.empty(),
                0);
        var stated = new Observations(List.of(), List.of(), Collections.nCopies(2000, item));
        assertTrue(IntStream.range(0, 5).anyMatch(_ -> send("a", stated).failed()));
    }

    @Test
    void whileTheDatabaseHangsOnlySoMuchWaits() {
        assertTrue(IntStream.range(0, 100_000).anyMatch(_ -> send("a").failed()));
        for (int i = 0; i < commits.size(); i++) {
            commits.get(i).complete(KEPT);
        }
        assertFalse(send("a").failed());
    }
}
