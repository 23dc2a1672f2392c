package datapunk.lake.media.image;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** One image file directory of a TIFF file: the twelve bytes of each of its entries, by tag. */
record TiffDirectory(SortedMap<Integer, ByteBuffer> entries, ByteOrder order) {
    private static final int SUB_DIRECTORIES = 330;
    private static final int ENTRY = 12;
    private static final int SHORT = 3;
    private static final int MAX_DIRECTORIES = 64;
    private static final int MAX_ENTRIES = 1000;

    /** Reads the chain of directories and their sub-directories, the first one first. Damaged ones are left out. */
    static List<TiffDirectory> readAll(FileChannel file) throws IOException {
        List<TiffDirectory> found = new ArrayList<>();
        if (file.size() < Long.BYTES) {
            return found;
        }
        ByteBuffer header = read(file, 0, Long.BYTES);
        ByteOrder order = header.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
        List<Long> offsets = new ArrayList<>(List.of(unsigned(header.order(order), 4)));
        Set<Long> seen = new HashSet<>(Set.of(0L));
        while (!offsets.isEmpty() && seen.size() <= MAX_DIRECTORIES) {
            long offset = offsets.removeFirst();
            if (seen.add(offset)) {
                try {
                    found.add(readOne(file, offset, order, offsets));
                } catch (EOFException _) {
                    // The decoder reports the damage, if it needs this directory.
                }
            }
        }
        return found;
    }

    private static TiffDirectory readOne(FileChannel file, long offset, ByteOrder order, List<Long> further)
            throws IOException {
        int count = Math.min(read(file, offset, 2).order(order).getChar(0), MAX_ENTRIES);
        ByteBuffer bytes = read(file, offset + 2, count * ENTRY + 4).order(order);
        var directory = new TiffDirectory(new TreeMap<>(), order);
        for (int i = 0; i < count; i++) {
            directory.entries.put(
                    (int) bytes.getChar(i * ENTRY),
                    bytes.slice(i * ENTRY, ENTRY).order(order));
        }
        further.add(unsigned(bytes, count * ENTRY));
        int children = (int) Math.min(directory.count(SUB_DIRECTORIES), MAX_DIRECTORIES);
        if (children == 1) {
            further.add(directory.value(SUB_DIRECTORIES));
        } else if (children > 1) {
            ByteBuffer list =
                    read(file, directory.value(SUB_DIRECTORIES), 4 * children).order(order);
            for (int i = 0; i < children; i++) {
                further.add(unsigned(list, 4 * i));
            }
        }
        return directory;
    }

    /** Reads exactly these bytes, in big-endian order. */
    static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException();
            }
        }
        return bytes.flip();
    }

    private static long unsigned(ByteBuffer bytes, int index) {
        return Integer.toUnsignedLong(bytes.getInt(index));
    }

    /** The number of values of a tag; 0 if it is absent. */
    long count(int tag) {
        ByteBuffer entry = entries.get(tag);
        return entry == null ? 0 : unsigned(entry, 4);
    }

    /** The only value of a tag, or the offset of its values; 0 if it is absent. */
    long value(int tag) {
        ByteBuffer entry = entries.get(tag);
        return entry == null ? 0 : entry.getChar(2) == SHORT ? entry.getChar(8) : unsigned(entry, 8);
    }

    /** The bytes of this directory as the last of a file, with one entry taken from another directory. */
    ByteBuffer encodeWith(int tag, TiffDirectory other) {
        SortedMap<Integer, ByteBuffer> all = new TreeMap<>(entries);
        all.putAll(other.entries.subMap(tag, tag + 1));
        ByteBuffer bytes = ByteBuffer.allocate(2 + all.size() * ENTRY + 4).order(order);
        bytes.putChar((char) all.size());
        all.values().forEach(entry -> bytes.put(entry.duplicate()));
        return bytes.putInt(0).flip();
    }
}
