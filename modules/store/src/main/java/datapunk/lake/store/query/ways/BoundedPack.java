package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.PackedTraces;
import datapunk.lake.store.ways.Trace;
import java.util.ArrayList;
import java.util.List;

/**
 * Packed traces with the bounding box of each, so that a tile can choose its traces without unpacking them.
 *
 * <p>A box surrounds the pieces of a move that have a line, or the position of a stay. If it lies outside a sheet, the
 * trace does not touch the sheet, and if it lies inside, it does. Only a trace whose box crosses the edge is unpacked: a
 * ride that goes around a corner of the sheet has such a box, but does not touch it.
 */
final class BoundedPack {
    private static final int BYTES_PER_BOX = 44;

    private final byte[] bytes;
    private final List<Box> boxes = new ArrayList<>();

    /** The position of a trace in the pack, its first day, and its bounds in the units of a trace. */
    record Box(int offset, int day, int west, int north, int east, int south) {}

    BoundedPack(byte[] bytes) {
        this.bytes = bytes;
        var trace = new Trace();
        int next;
        for (int offset = 0; offset < bytes.length; offset = next) {
            next = PackedTraces.read(bytes, offset, trace);
            Box box = surround(trace, offset);
            if (box.west() <= box.east()) {
                boxes.add(box);
            }
        }
    }

    /** The box of a move without any line ends before it begins. */
    private static Box surround(Trace trace, int offset) {
        int west = Integer.MAX_VALUE;
        int north = Integer.MAX_VALUE;
        int east = Integer.MIN_VALUE;
        int south = Integer.MIN_VALUE;
        for (int i = 0; i < trace.size(); i++) {
            boolean endsLine = i > 0 && trace.gap(i) != Trace.SILENT;
            if (trace.isStay() || endsLine || (i + 1 < trace.size() && trace.gap(i + 1) != Trace.SILENT)) {
                west = Math.min(west, trace.x(i));
                north = Math.min(north, trace.y(i));
                east = Math.max(east, trace.x(i));
                south = Math.max(south, trace.y(i));
            }
        }
        return new Box(offset, trace.day(), west, north, east, south);
    }

    /** Lists the traces that touch the sheet of a trail, in the order of the pack. */
    List<Box> findTouching(Trail trail) {
        var trace = new Trace();
        List<Box> touching = new ArrayList<>();
        for (Box box : boxes) {
            if (trail.overlaps(box) && (trail.contains(box) || trail.touches(read(box, trace)))) {
                touching.add(box);
            }
        }
        return touching;
    }

    private Trace read(Box box, Trace into) {
        PackedTraces.read(bytes, box.offset(), into);
        return into;
    }

    byte[] bytes() {
        return bytes;
    }

    int estimateBytes() {
        return bytes.length + (BYTES_PER_BOX * boxes.size());
    }
}
