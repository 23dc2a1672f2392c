package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.PackedTraces;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Journeys that can be read again and again. They stay packed in memory, a few bytes for each position. */
final class Journeys {
    /** Bits of an offset in a pack, and of the number of a pack. */
    private static final int OFFSET = 24;

    private static final int PACK = 18;

    /** This keeps the offsets within their bits. */
    private static final int BRIEFS_PER_PACK = 4096;
    /** Keeps the numbers of days positive from the year 1 on. */
    private static final int FIRST_DAY = 719_162;

    private final List<byte[]> packs = new ArrayList<>();
    private final List<Traffic> traffics = new ArrayList<>();
    private final Trace added = new Trace();
    private long[] order = new long[1024];
    private int size;

    /** Adds all traces of a pack. Call {@link #sort} after the last one. */
    void add(Traffic traffic, byte[] packed) {
        int next;
        for (int offset = 0; offset < packed.length; offset = next) {
            next = PackedTraces.read(packed, offset, added);
            append(added.day(), offset);
        }
        packs.add(packed);
        traffics.add(traffic);
    }

    /** Adds the traces of a pack that touch the sheet of a trail. Call {@link #sort} after the last one. */
    void addTouching(Traffic traffic, BoundedPack pack, Trail trail) {
        List<BoundedPack.Box> touching = pack.findTouching(trail);
        if (!touching.isEmpty()) {
            touching.forEach(box -> append(box.day(), box.offset()));
            packs.add(pack.bytes());
            traffics.add(traffic);
        }
    }

    /** Appends a trace of the pack that is added next. */
    private void append(int day, int offset) {
        if (size == order.length) {
            order = Arrays.copyOf(order, 2 * size);
        }
        order[size++] = (long) (day + FIRST_DAY) << OFFSET + PACK | (long) packs.size() << OFFSET | offset;
    }

    int size() {
        return size;
    }

    /** Packs the traces again in their order, and leaves out the positions of moves. */
    List<byte[]> packBriefly() {
        List<byte[]> briefs = new ArrayList<>();
        var trace = new Trace();
        for (int first = 0; first < size; first += BRIEFS_PER_PACK) {
            var pack = new PackedTraces();
            for (int i = first; i < Math.min(size, first + BRIEFS_PER_PACK); i++) {
                PackedTraces.readBrief(packs.get(findPack(i)), findOffset(i), trace);
                pack.add(trace);
            }
            briefs.add(pack.bytes());
        }
        return briefs;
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
