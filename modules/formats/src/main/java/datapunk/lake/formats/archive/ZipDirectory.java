package datapunk.lake.formats.archive;

import datapunk.lake.model.hash.Hash64;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.ZipException;

/**
 * The directory at the end of a zip file. It is read from the file entry by entry and never held in memory, so its size
 * does not matter, whatever the file says about it. Zip64 is understood.
 */
final class ZipDirectory {
    /** Begins the header that stands before the content of an entry. */
    static final int LOCAL_HEADER = 0x04034b50;

    static final int END = 0x06054b50;
    static final int END_LENGTH = 22;
    private static final int MAX_COMMENT = 65_535;
    static final int END64 = 0x06064b50;
    static final int END64_LENGTH = 56;
    static final int LOCATOR64 = 0x07064b50;
    static final int LOCATOR64_LENGTH = 20;
    private static final int HEADER = 0x02014b50;
    private static final int HEADER_LENGTH = 46;
    private static final long MAX_INT = 0xffff_ffffL;
    private static final int MAX_SHORT = 0xffff;
    private static final ByteBuffer NO_NUMBERS = ByteBuffer.allocate(0);

    private final SteadyFile file;
    private final long start;
    private final long end;
    private final long shift;
    private final int statedCount;

    /**
     * @param end position after the last entry
     * @param shift what has to be added to the positions in the directory
     * @param statedCount the stated number of entries, modulo 65,536
     */
    private ZipDirectory(SteadyFile file, long start, long end, long shift, int statedCount) {
        this.file = file;
        this.start = start;
        this.end = end;
        this.shift = shift;
        this.statedCount = statedCount;
    }

    /** Finds the directory. @throws IOException when there is none */
    static ZipDirectory find(SteadyFile file) throws IOException {
        int length = (int) Math.min(file.size(), LOCATOR64_LENGTH + END_LENGTH + MAX_COMMENT);
        long from = file.size() - length;
        ByteBuffer tail = read(file, from, length);
        for (int at = length - END_LENGTH; at >= 0; at--) {
            if (tail.getInt(at) == END) {
                int locator = at - LOCATOR64_LENGTH;
                return locator >= 0 && tail.getInt(locator) == LOCATOR64
                        ? of64(file, tail.getLong(locator + 8))
                        : of(
                                file,
                                from + at,
                                tail.getInt(at + 12) & MAX_INT,
                                tail.getInt(at + 16) & MAX_INT,
                                tail.getShort(at + 10) & MAX_SHORT);
            }
        }
        throw new ZipException("the directory is missing");
    }

    private static ZipDirectory of64(SteadyFile file, long position) throws IOException {
        ByteBuffer record = read(file, position, END64_LENGTH);
        if (record.getInt(0) != END64) {
            throw new ZipException("the end of the directory is missing");
        }
        return of(file, position, record.getLong(40), record.getLong(48), (int) (record.getLong(32) & MAX_SHORT));
    }

    /** The directory that ends here. If bytes were put before the zip, all positions in it are too small. */
    private static ZipDirectory of(SteadyFile file, long end, long size, long offset, int count) throws IOException {
        boolean asStated = isAt(file, offset, HEADER);
        long start = asStated ? offset : end - size;
        if (start < 0 || start > end || start < end && !isAt(file, start, HEADER)) {
            throw new ZipException("the directory offset is invalid");
        }
        long shift = asStated || start == end ? 0 : start - offset;
        if (shift != 0) {
            long first = read(file, start, HEADER_LENGTH).getInt(42) & MAX_INT;
            shift = isAt(file, first + shift, LOCAL_HEADER) ? shift : 0;
        }
        return new ZipDirectory(file, start, end, shift, count);
    }

    private static boolean isAt(SteadyFile file, long position, int signature) throws IOException {
        return position >= 0
                && position <= file.size() - Integer.BYTES
                && read(file, position, Integer.BYTES).getInt(0) == signature;
    }

    /** Reads bytes at a position. @throws IOException when they are not there */
    static ByteBuffer read(SteadyFile file, long position, int length) throws IOException {
        if (position < 0) {
            throw new ZipException("an offset is negative");
        }
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("the file is truncated");
            }
        }
        return bytes;
    }

    /**
     * A file or folder in the archive.
     *
     * @param method how it is packed
     * @param crc checksum of the unpacked bytes
     * @param offset position of its own header in the file
     */
    record Entry(
            String name,
            int method,
            boolean encrypted,
            boolean link,
            long crc,
            long packedSize,
            long size,
            long offset) {
        boolean isFolder() {
            return name.endsWith("/");
        }
    }

    /** Whether other bytes stand before the zip, such as another zip. */
    boolean isAppended() {
        return shift > 0;
    }

    /** The {@link Hash64} of all names in ascending order; empty when they cannot be read. */
    long[] nameHashes() {
        Entries entries = entries();
        try {
            return LongStream.generate(() -> nextHash(entries))
                    .takeWhile(hash -> hash != 0)
                    .sorted()
                    .toArray();
        } catch (UncheckedIOException e) {
            return new long[0];
        }
    }

    private static long nextHash(Entries entries) {
        try {
            return entries.advance() ? Hash64.of(entries.entry().name()) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts to read the entries. */
    Entries entries() {
        return new Entries();
    }

    /** The entries, one after another. */
    final class Entries {
        private final InputStream in = new BufferedInputStream(new FilePart(file, start, end - start), 1 << 16);
        private final ByteBuffer header = ByteBuffer.allocate(HEADER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        /** The name of the current entry, its extra fields and its comment. */
        private byte[] rest = new byte[256];

        private int count;

        /** The next entry, or empty at the end. @throws IOException when the directory is damaged */
        Optional<Entry> next() throws IOException {
            return advance() ? Optional.of(entry()) : Optional.empty();
        }

        /** The same without decoding the entry. @return whether there is one */
        boolean advance() throws IOException {
            int read = in.readNBytes(header.array(), 0, HEADER_LENGTH);
            if (read < HEADER_LENGTH || header.getInt(0) != HEADER) {
                if ((count & MAX_SHORT) != statedCount && read > 0) {
                    throw new ZipException("the directory is damaged");
                }
                return false;
            }
            count++;
            int length = number(28) + number(30) + number(32);
            rest = length > rest.length ? new byte[length] : rest;
            if (in.readNBytes(rest, 0, length) < length) {
                throw new EOFException("an entry extends past the end of the directory");
            }
            return true;
        }

        /** The bytes of the current entry in the directory. */
        byte[] copyRecord() {
            int length = number(28) + number(30) + number(32);
            return ByteBuffer.allocate(HEADER_LENGTH + length)
                    .put(header.array())
                    .put(rest, 0, length)
                    .array();
        }

        private int number(int offset) {
            return header.getShort(offset) & MAX_SHORT;
        }

        private Entry entry() {
            String name = new String(rest, 0, number(28), StandardCharsets.UTF_8);
            boolean dos = header.get(5) == 0;
            boolean unix = (header.get(5) & 15) == 3;
            boolean anyLarge = header.getInt(20) == -1 || header.getInt(24) == -1 || header.getInt(42) == -1;
            ByteBuffer large = anyLarge ? zip64(ByteBuffer.wrap(rest, number(28), number(30))) : NO_NUMBERS;
            long size = wide(header.getInt(24), large);
            long packedSize = wide(header.getInt(20), large);
            long offset = wide(header.getInt(42), large);
            return new Entry(
                    dos && name.indexOf('/') < 0 ? name.replace('\\', '/') : name,
                    number(10),
                    (number(8) & 1) != 0,
                    unix && (header.getInt(38) >>> 28) == 10,
                    header.getInt(16) & MAX_INT,
                    packedSize,
                    size,
                    offset + shift);
        }

        /** The numbers that need 64 bits, in the order size, packed size, offset; only those that do. */
        private static ByteBuffer zip64(ByteBuffer extra) {
            var fields = extra.order(ByteOrder.LITTLE_ENDIAN);
            while (fields.remaining() >= 4) {
                int id = fields.getShort();
                int length = Math.min(fields.getShort() & MAX_SHORT, fields.remaining());
                if (id == 1) {
                    return fields.slice(fields.position(), length).order(ByteOrder.LITTLE_ENDIAN);
                }
                fields.position(fields.position() + length);
            }
            return NO_NUMBERS;
        }

        private static long wide(int value, ByteBuffer large) {
            return value == -1 && large.remaining() >= Long.BYTES ? large.getLong() : value & MAX_INT;
        }
    }
}
