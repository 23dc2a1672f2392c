package datapunk.lake.formats.archive;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * Writes a zip from the entries of another one (PKWARE's APPNOTE, section 4.3). Unlike Commons Compress, it needs the
 * same memory for any number of entries, and copies encrypted ones and names in any encoding as they are.
 */
@SuppressWarnings("ByteBufferBackingArray") // All its buffers are allocated whole, and none is a slice.
final class ZipWriter implements Closeable {
    private static final int BUFFER = 128 * 1024;
    private static final int LOCAL_LENGTH = 30;
    private static final int CENTRAL_LENGTH = 46;
    private static final int DESCRIPTOR = 0x08074b50;
    private static final long MAX_INT = 0xffff_ffffL;
    private static final int MAX_SHORT = 0xffff;
    private static final short ZIP64_FIELD = 1;
    private static final short ZIP64_VERSION = 45;
    private static final short DEFLATE_VERSION = 20;
    private static final int HAS_DESCRIPTOR = 1 << 3;
    private static final int IS_UTF8 = 1 << 11;

    // Positions in a record of the directory. A local header has the same fields from VERSION to EXTRA_LENGTH.
    private static final int VERSION = 6;
    private static final int FLAGS = 8;
    private static final int METHOD = 10;
    private static final int CRC = 16;
    private static final int PACKED_SIZE = 20;
    private static final int SIZE = 24;
    private static final int NAME_LENGTH = 28;
    private static final int EXTRA_LENGTH = 30;
    private static final int COMMENT_LENGTH = 32;
    private static final int OFFSET = 42;

    private final CountingOutputStream out;
    private final Path directoryFile;
    private final OutputStream directory;
    private final byte[] buffer = new byte[BUFFER];
    private long count;

    /** What the two headers of an entry are made from. {@code fixed} is the start of its record in the directory. */
    @SuppressWarnings("ArrayRecordComponent") // Headers are never compared.
    private record Header(ByteBuffer fixed, byte[] name, byte[] localExtra, byte[] rest, long packed, long size) {}

    /** Collects the directory in a temporary file. */
    ZipWriter(OutputStream out, Path directoryFile) throws IOException {
        this.out = new CountingOutputStream(out);
        this.directoryFile = directoryFile;
        this.directory = new BufferedOutputStream(Files.newOutputStream(directoryFile));
    }

    /** Copies an entry without unpacking it. {@code record} is its record in the directory. */
    void copy(SteadyFile file, ZipDirectory.Entry entry, byte[] record) throws IOException {
        ByteBuffer local = ZipDirectory.read(file, entry.offset(), LOCAL_LENGTH);
        if (local.getInt(0) != ZipDirectory.LOCAL_HEADER) {
            throw new ZipException("One of its entries is damaged.");
        }
        long extraStart = entry.offset() + LOCAL_LENGTH + local.getChar(NAME_LENGTH - 2);
        byte[] extra = ZipDirectory.read(file, extraStart, local.getChar(EXTRA_LENGTH - 2))
                .array();
        ByteBuffer fixed = readFixed(record);
        if (!entry.encrypted()) { // The check of a password depends on this flag.
            fixed.putShort(FLAGS, (short) (fixed.getShort(FLAGS) & ~HAS_DESCRIPTOR));
        }
        int nameEnd = CENTRAL_LENGTH + fixed.getChar(NAME_LENGTH);
        int extraEnd = nameEnd + fixed.getChar(EXTRA_LENGTH);
        byte[] rest = join(
                withoutZip64(Arrays.copyOfRange(record, nameEnd, extraEnd)),
                Arrays.copyOfRange(record, extraEnd, record.length));
        byte[] name = Arrays.copyOfRange(record, CENTRAL_LENGTH, nameEnd);
        write(
                new Header(fixed, name, withoutZip64(extra), rest, entry.packedSize(), entry.size()),
                new FilePart(file, extraStart + extra.length, entry.packedSize()));
    }

    /** Adds a file with the time and mode of a former entry, and its name with a suffix. */
    void add(Path file, byte[] former, String suffix) throws IOException {
        Path packed = file.resolveSibling(file.getFileName() + ".packed");
        var deflater = new Deflater(Deflater.BEST_SPEED, true);
        var crc = new CRC32();
        try (var in = new CheckedInputStream(Files.newInputStream(file), crc);
                var deflated = new DeflaterOutputStream(Files.newOutputStream(packed), deflater, BUFFER)) {
            IOUtils.copyLarge(in, deflated, buffer);
        } finally {
            deflater.end();
        }
        ByteBuffer fixed = readFixed(former);
        byte[] name = join(
                Arrays.copyOfRange(former, CENTRAL_LENGTH, CENTRAL_LENGTH + fixed.getChar(NAME_LENGTH)),
                suffix.getBytes(StandardCharsets.US_ASCII));
        fixed.putShort(VERSION, DEFLATE_VERSION)
                .putShort(FLAGS, (short) (fixed.getShort(FLAGS) & IS_UTF8))
                .putShort(METHOD, (short) ZipEntry.DEFLATED)
                .putInt(CRC, (int) crc.getValue())
                .putShort(COMMENT_LENGTH, (short) 0);
        var header = new Header(fixed, name, new byte[0], new byte[0], Files.size(packed), Files.size(file));
        try (InputStream in = Files.newInputStream(packed, StandardOpenOption.DELETE_ON_CLOSE)) {
            write(header, in);
        }
    }

    private void write(Header header, InputStream packed) throws IOException {
        long offset = out.getByteCount();
        boolean isLarge = Math.max(Math.max(header.packed(), header.size()), offset) >= MAX_INT;
        ByteBuffer fixed = header.fixed()
                .putInt(PACKED_SIZE, isLarge ? -1 : (int) header.packed())
                .putInt(SIZE, isLarge ? -1 : (int) header.size())
                .putInt(OFFSET, isLarge ? -1 : (int) offset)
                .putShort(NAME_LENGTH, (short) header.name().length);
        if (isLarge) {
            fixed.putShort(VERSION, (short) Math.max(ZIP64_VERSION, fixed.getShort(VERSION)));
        }
        byte[] extra = join(isLarge ? toZip64(header.size(), header.packed()) : new byte[0], header.localExtra());
        out.write(allocate(LOCAL_LENGTH)
                .putInt(ZipDirectory.LOCAL_HEADER)
                .put(fixed.array(), VERSION, EXTRA_LENGTH - VERSION)
                .putShort((short) extra.length)
                .array());
        out.write(join(header.name(), extra));
        if (IOUtils.copyLarge(packed, out, buffer) != header.packed()) {
            throw new EOFException("One of its entries is truncated.");
        }
        if ((fixed.getShort(FLAGS) & HAS_DESCRIPTOR) != 0) {
            writeDescriptor(header, isLarge);
        }
        byte[] rest = join(isLarge ? toZip64(header.size(), header.packed(), offset) : new byte[0], header.rest());
        fixed.putShort(EXTRA_LENGTH, (short) (rest.length - fixed.getChar(COMMENT_LENGTH)));
        directory.write(join(fixed.array(), join(header.name(), rest)));
        count++;
    }

    private void writeDescriptor(Header header, boolean isLarge) throws IOException {
        ByteBuffer bytes = allocate(isLarge ? 24 : 16)
                .putInt(DESCRIPTOR)
                .putInt(header.fixed().getInt(CRC));
        if (isLarge) {
            bytes.putLong(header.packed()).putLong(header.size());
        } else {
            bytes.putInt((int) header.packed()).putInt((int) header.size());
        }
        out.write(bytes.array());
    }

    /** Writes the directory. */
    void finish() throws IOException {
        directory.close();
        long start = out.getByteCount();
        long length = Files.copy(directoryFile, out);
        if (count >= MAX_SHORT || start + length >= MAX_INT) {
            ByteBuffer end = allocate(ZipDirectory.END64_LENGTH + ZipDirectory.LOCATOR64_LENGTH);
            end.putInt(ZipDirectory.END64).putLong(ZipDirectory.END64_LENGTH - 12);
            end.putShort(ZIP64_VERSION).putShort(ZIP64_VERSION).putLong(0); // the numbers of two disks
            end.putLong(count).putLong(count).putLong(length).putLong(start);
            end.putInt(ZipDirectory.LOCATOR64).putInt(0).putLong(start + length).putInt(1);
            out.write(end.array());
        }
        short entries = (short) Math.min(count, MAX_SHORT);
        ByteBuffer end =
                allocate(ZipDirectory.END_LENGTH).putInt(ZipDirectory.END).putInt(0);
        end.putShort(entries).putShort(entries);
        end.putInt((int) Math.min(length, MAX_INT)).putInt((int) Math.min(start, MAX_INT));
        out.write(end.array());
    }

    private static ByteBuffer readFixed(byte[] record) {
        return allocate(CENTRAL_LENGTH).put(record, 0, CENTRAL_LENGTH);
    }

    private static byte[] toZip64(long... values) {
        ByteBuffer field = allocate(4 + values.length * Long.BYTES);
        field.putShort(ZIP64_FIELD).putShort((short) (values.length * Long.BYTES));
        LongStream.of(values).forEach(field::putLong);
        return field.array();
    }

    private static byte[] withoutZip64(byte[] extra) {
        ByteBuffer fields = ByteBuffer.wrap(extra).order(ByteOrder.LITTLE_ENDIAN);
        var others = new ByteArrayOutputStream();
        for (int start = 0; start + 4 <= extra.length; start += 4 + fields.getChar(start + 2)) {
            if (fields.getShort(start) != ZIP64_FIELD) {
                others.write(extra, start, Math.min(4 + fields.getChar(start + 2), extra.length - start));
            }
        }
        return others.toByteArray();
    }

    private static byte[] join(byte[] first, byte[] second) {
        return allocate(first.length + second.length).put(first).put(second).array();
    }

    private static ByteBuffer allocate(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        directory.close();
        Files.delete(directoryFile);
    }
}
