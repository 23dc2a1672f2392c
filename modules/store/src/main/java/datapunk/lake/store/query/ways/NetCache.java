package datapunk.lake.store.query.ways;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import datapunk.lake.model.Owner;
import datapunk.lake.store.ways.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what busy tiles have in common for all periods and places: the list of their journeys, and their net. That is
 * most of the work for such a tile. The key has the version of the journeys, so an entry never becomes wrong.
 */
final class NetCache {

    /** Fewer bytes of traces are read and drawn quickly. */
    private static final int MIN_PACKED_BYTES = 20_000;

    /** This holds a screen of a home town at two zoom levels. */
    private static final int MAX_BYTES = 24 << 20;

    private static final int BYTES_PER_ENTRY = 4_000;

    private final Cache<Key, Kept> nets = Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<Key, Kept>weigher((_, kept) -> kept.estimateBytes())
            .softValues()
            .expireAfterWrite(Duration.ofMinutes(10))
            .scheduler(Scheduler.systemScheduler())
            .build();

    private long clearings;

    /** The traces of one kind of traffic around a sheet. The versions change whenever they do. */
    record Key(Owner owner, Sheet sheet, Traffic traffic, List<CellCache.Cell> versions) {}

    private record Kept(List<byte[]> briefs, @Nullable Net net) {
        int estimateBytes() {
            return BYTES_PER_ENTRY + countBytes(briefs) + (net == null ? 0 : net.estimateBytes());
        }
    }

    /** Lends an entry to one thread. The packs are read only if something is not kept, or if another thread has it. */
    Loan borrow(Key key, Supplier<List<BoundedPack>> packs) {
        return new Loan(key, packs);
    }

    /** Drops all nets, also those that are on loan. */
    synchronized void clear() {
        clearings++;
        nets.invalidateAll();
    }

    private synchronized long countClearings() {
        return clearings;
    }

    private synchronized void keep(Key key, Kept kept, long clearingsBefore) {
        if (clearings == clearingsBefore) {
            nets.put(key, kept);
        }
    }

    private static int countBytes(List<byte[]> packs) {
        return packs.stream().mapToInt(pack -> pack.length).sum();
    }

    /** The journeys and the net of a sheet, for one thread until it gives them back. */
    final class Loan {

        private final long clearingsBefore = countClearings();
        private final Key key;
        private final Supplier<List<BoundedPack>> packs;
        private final List<byte[]> briefs;
        private @Nullable Journeys journeys;
        private @Nullable Net net;
        private boolean isWorthKeeping = true;

        private Loan(Key key, Supplier<List<BoundedPack>> packs) {
            this.key = key;
            this.packs = packs;
            Kept kept = nets.asMap().remove(key);
            briefs = kept == null ? readJourneys().packBriefly() : kept.briefs();
            net = kept == null ? null : kept.net();
        }

        /** See {@link Journeys#packBriefly}. */
        List<byte[]> briefs() {
            return briefs;
        }

        Net findOrBuildNet() {
            if (net == null) {
                net = new Net(key.sheet(), key.traffic(), readJourneys());
            }
            return net;
        }

        void giveBack() {
            if (isWorthKeeping) {
                keep(key, new Kept(briefs, net), clearingsBefore);
            }
        }

        private Journeys readJourneys() {
            if (journeys == null) {
                journeys = new Journeys();
                var trail = new Trail(key.sheet());
                int bytes = 0;
                for (BoundedPack pack : packs.get()) {
                    journeys.addTouching(key.traffic(), pack, trail);
                    bytes += pack.bytes().length;
                }
                journeys.sort();
                isWorthKeeping = bytes >= MIN_PACKED_BYTES;
            }
            return journeys;
        }
    }
}
