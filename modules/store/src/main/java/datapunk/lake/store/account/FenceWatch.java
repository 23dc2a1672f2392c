package datapunk.lake.store.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link AccountApi#LIST_FENCED} and publishes {@link AccountApi#UNFENCED}. A fence that comes and goes between
 * two polls shows in the account's epoch. For one event loop.
 */
public final class FenceWatch {
    private static final long POLL_MILLIS = 2_000;

    private final Bus bus;
    private final Queries queries;
    private @Nullable Map<Owner, FenceState> known;
    private Future<?> lastPoll = Future.succeededFuture(true);

    private record FenceState(Account account, long epoch, boolean isFenced) {}

    /** Reads through this pool. */
    public FenceWatch(Bus bus, Pool pool) {
        this.bus = bus;
        this.queries = new Queries(pool, FenceWatch.class);
    }

    /** Starts watching, until the calling verticle ends. */
    public void start(Vertx vertx) {
        bus.answer(
                AccountApi.LIST_FENCED,
                _ -> queries.list("fenced", row -> new Owner(row.getInteger(0)))
                        .map(owners -> new AccountApi.FencedAccounts(Set.copyOf(owners))));
        bus.subscribe(AccountApi.CHANGED, _ -> poll());
        PollTimer.start(vertx, bus, POLL_MILLIS, () -> {
            if (lastPoll.isComplete()) {
                poll();
            }
        });
        poll();
    }

    private void poll() {
        lastPoll = lastPoll.transform(_ -> {
            Set<Owner> watched = known == null ? Set.of() : known.keySet();
            Object numbers = watched.stream().map(Owner::shard).toArray(Integer[]::new);
            return queries.list("fence_states", FenceWatch::state, numbers).andThen(read -> {
                if (read.succeeded()) {
                    compare(read.result());
                }
            });
        });
    }

    private static FenceState state(Row row) {
        return new FenceState(
                new Account(new Owner(row.getInteger(0)), row.getString(1)), row.getLong(2), row.getBoolean(3));
    }

    private void compare(List<FenceState> states) {
        Map<Owner, FenceState> before = known;
        known = states.stream()
                .collect(Collectors.toMap(state -> state.account().owner(), state -> state));
        for (FenceState state : states) {
            if (before != null
                    && !state.isFenced()
                    && !state.equals(before.get(state.account().owner()))) {
                bus.publish(AccountApi.UNFENCED, state.account());
            }
        }
    }
}
