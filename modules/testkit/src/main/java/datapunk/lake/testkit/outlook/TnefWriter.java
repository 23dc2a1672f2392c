package datapunk.lake.testkit.outlook;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Writes the parts of a {@code winmail.dat}, without checksums. */
public final class TnefWriter {
    private TnefWriter() {}

    /** Joins some bytes. */
    public static byte[] join(byte[]... pieces) {
        var all = new ByteArrayOutputStream();
        List.of(pieces).forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** Writes four bytes, the lowest first. */
    public static byte[] writeInt(int value) {
        return ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(value)
                .array();
    }

    /** Writes a whole file. */
    public static byte[] writeWrapper(byte[]... attributes) {
        return join(writeInt(0x223e9f78), new byte[2], join(attributes));
    }

    /** Writes an attribute of the email, whose level is 1, or of a file, whose level is 2. */
    public static byte[] writeAttribute(int level, int id, byte[] value) {
        return join(new byte[] {(byte) level}, writeInt(id), writeInt(value.length), value, new byte[2]);
    }

    /** Writes the attribute that lists the properties of the email or of a file. */
    public static byte[] writeProperties(int level, byte[]... properties) {
        return writeAttribute(level, level == 1 ? 0x9003 : 0x9005, join(writeInt(properties.length), join(properties)));
    }

    /** A tag is the ID and then the type, as Microsoft's documents write it. */
    public static byte[] writeProperty(int tag, byte[] value) {
        return join(writeInt(tag), writeInt(1), writeInt(value.length), value, new byte[-value.length & 3]);
    }
}
