package datapunk.lake.formats.outlook.mapi;

import datapunk.lake.formats.archive.SteadyFile;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A range of bytes with little-endian numbers. Reading beyond its end is damage, because offsets come from the file. */
public final class Bytes {
    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] array;
    private final int start;
    private final int size;

    /** Wraps an array without copying it. */
    public Bytes(byte[] array) {
        this(array, 0, array.length);
    }

    private Bytes(byte[] array, int start, int size) {
        this.array = array;
        this.start = start;
        this.size = size;
    }

    /** Reads a range of a file. */
    public static byte[] read(SteadyFile file, long position, int length) throws DamageException {
        DamageException.require(position >= 0 && position <= Long.MAX_VALUE - length, "an offset is invalid");
        var buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            DamageException.require(
                    file.read(buffer, position + buffer.position()) > 0, "its data lie beyond the end of the file");
        }
        return buffer.array();
    }

    /** The number of bytes. */
    public int size() {
        return size;
    }

    /** Reads an unsigned number of up to eight bytes. */
    public long readNumber(int offset, int width) throws DamageException {
        requireRange(offset, width);
        long number = 0;
        for (int i = width - 1; i >= 0; i--) {
            number = number << 8 | (array[start + offset + i] & 0xff);
        }
        return number;
    }

    /** Reads one byte, unsigned. */
    public int readByte(int offset) throws DamageException {
        return (int) readNumber(offset, 1);
    }

    /** Reads two bytes, unsigned. */
    public int readShort(int offset) throws DamageException {
        return (int) readNumber(offset, 2);
    }

    /** Reads four bytes, signed. */
    public int readInt(int offset) throws DamageException {
        return (int) readNumber(offset, 4);
    }

    /** Returns a part without copying it. */
    public Bytes slice(int offset, int length) throws DamageException {
        requireRange(offset, length);
        return new Bytes(array, start + offset, length);
    }

    /** Divides the bytes into records of one length. A shorter rest is padding. */
    public List<Bytes> split(int length) throws DamageException {
        DamageException.require(length > 0, "a table has rows without a length");
        return IntStream.range(0, size / length)
                .mapToObj(i -> new Bytes(array, start + i * length, length))
                .toList();
    }

    /** Decodes the bytes without NUL characters, with which some programs end a text. */
    public String decode(Charset charset) {
        return new String(array, start, size, charset).replace("\0", "");
    }

    /** Returns a copy. */
    public byte[] toArray() {
        return Arrays.copyOfRange(array, start, start + size);
    }

    /** Returns them as a stream. */
    public InputStream open() {
        return new ByteArrayInputStream(array, start, size);
    }

    private void requireRange(int offset, int length) throws DamageException {
        DamageException.require(offset >= 0 && length >= 0 && length <= size - offset, "a structure is too short");
    }
}
