package datapunk.lake.store.query.ways;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.store.ways.PackedTraces;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Journeys that can be read again and again. They stay packed in memory, a few bytes for each position. */
final class Journeys {
    /** Bits of an offset in a pack, and of the number of a pack. */
    private static final int OFFSET = 24;

    private static final int PACK = 18;
    /** Keeps the numbers of days positive from the year 1 on. */
    private static final int FIRST_DAY = 719_162;

    private final List<byte[]> packs = new ArrayList<>();
    private final List<Traffic> traffics = new ArrayList<>();
    private final Map<Traffic, Integer> counts = new EnumMap<>(Traffic.class);
    private final Trace added = new Trace();
    private long[] order = new long[1024];
    private int size;

    /** Adds the traces of a pack that somebody wants. Call {@link #sort} after the last one. */
    void add(Traffic traffic, byte[] packed, Predicate<Trace> isWanted) {
        int before = size;
        int next;
        for (int offset = 0; offset < packed.length; offset = next) {
            next = PackedTraces.read(packed, offset, added);
            if (isWanted.test(added)) {
                if (size == order.length) {
                    order = Arrays.copyOf(order, 2 * size);
                }
                order[size++] =
                        (long) (added.day() + FIRST_DAY) << OFFSET + PACK | (long) packs.size() << OFFSET | offset;
            }
        }
        if (size > before) {
            packs.add(packed);
            traffics.add(traffic);
            counts.merge(traffic, size - before, Integer::sum);
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The number of traces of one kind of traffic. */
    int count(Traffic traffic) {
        return counts.getOrDefault(traffic, 0);
    }

    /** A SHA-256 hash of the packs of one kind of traffic. */
    String hash(Traffic traffic) {
        MessageDigest digest = Sha256.newDigest();
        for (int pack = 0; pack < packs.size(); pack++) {
            if (traffics.get(pack) == traffic) {
                digest.update(packs.get(pack));
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Brings all traces into the order of their days. */
    void sort() {
        Arrays.sort(order, 0, size);
    }

    /** Visits all of them in the order of their days. The same object is used for each. */
    void each(Consumer<Trace> visitor) {
        each(visitor, _ -> true, _ -> true);
    }

    /** Visits only those of a selection. */
    void each(Selection selection, Consumer<Trace> visitor) {
        each(visitor, _ -> true, selection::has);
    }

    /** Visits only those of one kind of traffic. */
    void each(Traffic traffic, Consumer<Trace> visitor) {
        each(visitor, traffic::equals, _ -> true);
    }

    private void each(Consumer<Trace> visitor, Predicate<Traffic> isWanted, Predicate<Trace> isWantedHead) {
        var trace = new Trace();
        for (int i = 0; i < size; i++) {
            int pack = (int) (order[i] >>> OFFSET) & (1 << PACK) - 1;
            int offset = (int) order[i] & (1 << OFFSET) - 1;
            if (isWanted.test(traffics.get(pack))
                    && PackedTraces.readIf(packs.get(pack), offset, trace, isWantedHead)) {
                visitor.accept(trace);
            }
        }
    }
}
