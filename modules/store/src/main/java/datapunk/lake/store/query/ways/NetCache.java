package datapunk.lake.store.query.ways;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import datapunk.lake.store.ways.Traffic;
import java.time.Duration;

/**
 * Keeps the nets of some busy tiles. A net is most of the work for such a tile, and it is the same for every period and
 * place. The key has a checksum of the journeys, so an entry never becomes wrong.
 */
final class NetCache {
    /** A net of fewer journeys is built quickly. */
    private static final int MIN_JOURNEYS = 500;
    /** A net takes a few megabytes. */
    private static final int MAX_NETS = 12;

    private final Cache<Key, Net> nets = Caffeine.newBuilder()
            .maximumSize(MAX_NETS)
            .softValues()
            .expireAfterWrite(Duration.ofMinutes(10))
            .scheduler(Scheduler.systemScheduler())
            .build();

    private long clearings;

    private record Key(Sheet sheet, Traffic traffic, Journeys.Fingerprint journeys) {}

    /** A net that one thread may use until it runs {@code giveBack}. */
    record Loan(Net net, Runnable giveBack) {}

    /** The net of some journeys on a sheet. It is built if none is kept, or if another thread has it. */
    Loan borrow(Sheet sheet, Traffic traffic, Journeys journeys) {
        if (journeys.count(traffic) < MIN_JOURNEYS) {
            return new Loan(new Net(sheet, traffic, journeys), () -> {});
        }
        var key = new Key(sheet, traffic, journeys.identify(traffic));
        long before = countClearings();
        Net kept = nets.asMap().remove(key);
        Net net = kept == null ? new Net(sheet, traffic, journeys) : kept;
        return new Loan(net, () -> keep(key, net, before));
    }

    /** Drops all nets, also those that are on loan. */
    synchronized void clear() {
        clearings++;
        nets.invalidateAll();
    }

    private synchronized long countClearings() {
        return clearings;
    }

    private synchronized void keep(Key key, Net net, long clearingsBefore) {
        if (clearings == clearingsBefore) {
            nets.put(key, net);
        }
    }
}
