package datapunk.lake.geo;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Maps every cell of one level to an id, or to 0 where there is none. Neighbouring cells in z-order with the same id
 * form a run. Each run is stored as its id and, as a varint, the step from the start of the previous run.
 */
final class RangeTable {
    private static final int BLOCK = 32;
    private static final int BUFFER = 1 << 16;

    private final int level;
    private final byte[] steps;
    private final short[] ids;
    /** Start of the first run of every block of runs. */
    private final int[] blockStarts;
    /** Index in the steps of the second run of every block. */
    private final int[] blockOffsets;

    private RangeTable(int level, byte[] steps, short[] ids) {
        this.level = level;
        this.steps = steps;
        this.ids = ids;
        this.blockStarts = new int[(ids.length + BLOCK - 1) / BLOCK];
        this.blockOffsets = new int[blockStarts.length];
    }

    /** Reads a table: deflated level, number of runs, bytes of steps, steps, ids as big-endian 16-bit numbers. */
    static RangeTable read(InputStream deflated) throws IOException {
        try (var in = new DataInputStream(new InflaterInputStream(deflated, new Inflater(), BUFFER))) {
            int level = in.readUnsignedByte();
            short[] ids = new short[in.readInt()];
            byte[] steps = new byte[in.readInt()];
            in.readFully(steps);
            readShorts(in, ids);
            RangeTable table = new RangeTable(level, steps, ids);
            table.indexBlocks();
            return table;
        }
    }

    private static void readShorts(InputStream in, short[] into) throws IOException {
        byte[] buffer = new byte[BUFFER];
        int done = 0;
        while (done < into.length) {
            int count = Math.min(BUFFER / Short.BYTES, into.length - done);
            if (in.readNBytes(buffer, 0, count * Short.BYTES) < count * Short.BYTES) {
                throw new EOFException("a range table ends after " + done + " of " + into.length + " ids");
            }
            ByteBuffer.wrap(buffer).asShortBuffer().get(into, done, count);
            done += count;
        }
    }

    private void indexBlocks() {
        int index = 0;
        int start = 0;
        for (int run = 0; run < ids.length; run++) {
            int step = steps[index++];
            if (step < 0) {
                step &= 0x7F;
                int shift = 0;
                byte more;
                do {
                    more = steps[index++];
                    shift += 7;
                    step |= (more & 0x7F) << shift;
                } while (more < 0);
            }
            start += step;
            if (run % BLOCK == 0) {
                blockStarts[run / BLOCK] = start;
                blockOffsets[run / BLOCK] = index;
            }
        }
    }

    int level() {
        return level;
    }

    /** The id of the cell around a level-16 cell. */
    int idAt(long level16Cell) {
        return ids[runAt(level16Cell)] & 0xFFFF;
    }

    /** The number of the run that contains a level-16 cell. */
    int runAt(long level16Cell) {
        int cell = (int) (level16Cell >>> 2 * (Gazetteer.LEVEL - level));
        int block = blockOf(cell);
        int run = block * BLOCK;
        int last = Math.min(run + BLOCK, ids.length) - 1;
        int start = blockStarts[block];
        int index = blockOffsets[block];
        while (run < last) {
            int step = steps[index] & 0x7F;
            int shift = 0;
            while (steps[index++] < 0) {
                shift += 7;
                step |= (steps[index] & 0x7F) << shift;
            }
            start += step;
            if (start > cell) {
                break;
            }
            run++;
        }
        return run;
    }

    private int blockOf(int cell) {
        int low = 0;
        int high = blockStarts.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (blockStarts[middle] <= cell) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Approximate heap size of the table in bytes. */
    long heapBytes() {
        return steps.length + 2L * ids.length + 8L * blockStarts.length;
    }
}
