package datapunk.lake.ingest.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.TailApi.AppendTail;
import datapunk.lake.bus.store.live.TailApi.TailAppended;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Commits many messages with one transaction: those of an account that come while its last commit is under way. A lone
 * message waits for nothing. For one event loop.
 */
final class GroupCommit {
    /** {@link Delivery#weight} at which a group is full. */
    static final long GROUP_WEIGHT = 4_000_000;

    /** Weight of all that waits, above which more is refused. */
    static final long MOST_WEIGHT = 32_000_000;

    private final Function<AppendTail, Future<TailAppended>> store;

    /** Has an entry for each account whose commit is under way. */
    private final Map<Owner, Deque<Waiting>> queues = new HashMap<>();

    private long weight;

    GroupCommit(Function<AppendTail, Future<TailAppended>> store) {
        this.store = store;
    }

    private record Waiting(List<Delivery> deliveries, long weight, Promise<TailAppended> committed) {}

    /** Commits the deliveries of one message; with an idempotency key alone. @return whether that key was known */
    Future<Boolean> commit(AppendTail message) {
        if (weight > MOST_WEIGHT) {
            return Future.failedFuture(new Fault(
                            Fault.Category.CAPACITY,
                            "too-many-messages",
                            "The server is receiving more than it can store. Send the message again.")
                    .exception());
        }
        long own = message.deliveries().stream().mapToLong(Delivery::weight).sum();
        weight += own;
        return (message.once().isPresent() ? store.apply(message) : inGroup(message, own))
                .andThen(_ -> weight -= own)
                .map(appended -> {
                    for (Delivery delivery : message.deliveries()) {
                        if (appended.removed().contains(delivery.device())) {
                            throw new Fault(
                                            Fault.Category.CAPACITY,
                                            "device-removed",
                                            "This device has just been removed.")
                                    .exception();
                        }
                    }
                    return appended.replayed();
                });
    }

    private Future<TailAppended> inGroup(AppendTail message, long own) {
        var waiting = new Waiting(message.deliveries(), own, Promise.promise());
        boolean idle = !queues.containsKey(message.owner());
        Deque<Waiting> queue = queues.computeIfAbsent(message.owner(), _ -> new ArrayDeque<>());
        queue.add(waiting);
        if (idle) {
            commitNext(message.owner(), queue);
        }
        return waiting.committed().future();
    }

    private void commitNext(Owner owner, Deque<Waiting> queue) {
        if (queue.isEmpty()) {
            queues.remove(owner);
            return;
        }
        List<Waiting> group = new ArrayList<>();
        List<Delivery> deliveries = new ArrayList<>();
        for (long sum = 0;
                sum < GROUP_WEIGHT && !queue.isEmpty();
                sum += group.getLast().weight()) {
            group.add(queue.remove());
            deliveries.addAll(group.getLast().deliveries());
        }
        store.apply(new AppendTail(owner, deliveries, Optional.empty())).onComplete(result -> {
            commitNext(owner, queue);
            group.forEach(waiting -> waiting.committed().handle(result));
        });
    }
}
