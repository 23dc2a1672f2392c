package datapunk.lake.web.streets;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Reads single tiles of a PMTiles file, which may be damaged. Blocks; for worker threads. */
final class PmtilesTiles {
    /** Of a directory or a tile. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    /** The root directory and the levels of leaf directories below it. */
    private static final int MAX_DEPTH = 4;

    /** @param tiles how many successive IDs have this content; 0 if it is a leaf directory */
    private record Entry(long id, long tiles, long offset, long bytes) {}

    private PmtilesTiles() {}

    /** A tile as it is stored, perhaps compressed with gzip; empty if the file does not have it. */
    static Optional<Buffer> read(Path file, TileAddress tile) throws IOException {
        long id = tile.pmtilesId();
        try (var channel = FileChannel.open(file)) {
            var header = new PmtilesHeader(PmtilesReader.part(channel, 0, PmtilesHeader.BYTES), channel.size());
            if (header.problem().isPresent()) {
                return Optional.empty();
            }
            byte[] directory = part(channel, header.rootOffset(), header.rootBytes());
            for (int depth = 0; depth < MAX_DEPTH; depth++) {
                Entry entry = lastUpTo(id, header.isMetadataZipped() ? unzip(directory) : directory);
                if (entry.tiles() > 0) {
                    return id - entry.id() < entry.tiles() && id >= entry.id()
                            ? Optional.of(
                                    Buffer.buffer(part(channel, header.tilesOffset() + entry.offset(), entry.bytes())))
                            : Optional.empty();
                }
                directory = part(channel, header.leavesOffset() + entry.offset(), entry.bytes());
            }
            throw new IOException("The directories are nested too deeply.");
        }
    }

    private static byte[] part(FileChannel channel, long offset, long bytes) throws IOException {
        if (offset < 0 || bytes < 0 || bytes > MAX_BYTES || offset > channel.size() - bytes) {
            throw new IOException("An entry is outside the file, or too large.");
        }
        return PmtilesReader.part(channel, offset, (int) bytes);
    }

    private static byte[] unzip(byte[] zipped) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(zipped))) {
            return in.readNBytes(MAX_BYTES);
        }
    }

    /** The last entry whose ID is not greater, or else the first. A directory stores its entries column by column. */
    private static Entry lastUpTo(long id, byte[] directory) throws IOException {
        var in = new ByteArrayInputStream(directory);
        long count = varint(in);
        if (count < 1 || count > directory.length / 4) {
            throw new IOException("A directory has an impossible number of entries.");
        }
        long[] ids = column(in, (int) count);
        long[] tiles = column(in, (int) count);
        long[] bytes = column(in, (int) count);
        long[] offsets = column(in, (int) count);
        var entry = new Entry(ids[0], tiles[0], offsets[0] - 1, bytes[0]);
        for (int i = 1; i < count && entry.id() + ids[i] <= id; i++) {
            // IDs are differences. An offset is stored plus one, or as 0 if the entry follows the one before.
            long offset = offsets[i] == 0 ? entry.offset() + entry.bytes() : offsets[i] - 1;
            entry = new Entry(entry.id() + ids[i], tiles[i], offset, bytes[i]);
        }
        return entry;
    }

    private static long[] column(InputStream in, int count) throws IOException {
        long[] values = new long[count];
        for (int i = 0; i < count; i++) {
            values[i] = varint(in);
        }
        return values;
    }

    private static long varint(InputStream in) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = in.read();
            if (next < 0) {
                break;
            }
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new EOFException("A number in a directory does not end.");
    }
}
