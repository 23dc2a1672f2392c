package datapunk.lake.store.query.ways;

import datapunk.lake.model.Owner;
import datapunk.lake.store.ways.PackedTraces;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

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
    private long decoded;
    private final Owner owner;

    /** Identifies journeys. A checksum can be forged, so it is only compared within one account. */
    record Fingerprint(Owner owner, int traces, long checksum) {}

    Journeys(Owner owner) {
        this.owner = owner;
    }

    /** Adds the traces of a pack that somebody wants. Call {@link #sort} after the last one. */
    void add(Traffic traffic, byte[] packed, Predicate<Trace> isWanted) {
        int before = size;
        int next;
        for (int offset = 0; offset < packed.length; offset = next) {
            next = PackedTraces.read(packed, offset, added);
            decoded += added.size();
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

    /** The number of positions that have been unpacked so far. */
    long countDecoded() {
        return decoded;
    }

    /** Identifies the packs of one kind of traffic. Two different CRCs give 64 bits. */
    Fingerprint identify(Traffic traffic) {
        var high = new CRC32();
        var low = new CRC32C();
        for (int pack = 0; pack < packs.size(); pack++) {
            if (traffics.get(pack) == traffic) {
                high.update(packs.get(pack));
                low.update(packs.get(pack));
            }
        }
        return new Fingerprint(owner, count(traffic), (high.getValue() << 32) | low.getValue());
    }

    /** Brings all traces into the order of their days. */
    void sort() {
        Arrays.sort(order, 0, size);
    }

    /** Visits those of one kind of traffic in the order of their days. The same object is used for each. */
    void each(Traffic traffic, Consumer<Trace> visitor) {
        var trace = new Trace();
        for (int i = 0; i < size; i++) {
            if (traffics.get(findPack(i)) == traffic) {
                PackedTraces.read(packs.get(findPack(i)), findOffset(i), trace);
                decoded += trace.size();
                visitor.accept(trace);
            }
        }
    }

    /** Visits those of a selection, each with its index among all of its traffic. Moves have no positions here. */
    void visitBriefly(Selection selection, ObjIntConsumer<Trace> visitor) {
        var trace = new Trace();
        int[] seen = new int[Traffic.values().length];
        for (int i = 0; i < size; i++) {
            int index = seen[traffics.get(findPack(i)).ordinal()]++;
            PackedTraces.readBrief(packs.get(findPack(i)), findOffset(i), trace);
            decoded += trace.size();
            if (selection.has(trace)) {
                visitor.accept(trace, index);
            }
        }
    }

    private int findPack(int i) {
        return (int) (order[i] >>> OFFSET) & ((1 << PACK) - 1);
    }

    private int findOffset(int i) {
        return (int) order[i] & ((1 << OFFSET) - 1);
    }
}
