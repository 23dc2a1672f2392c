package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPInputStream;

/**
 * A message in the wire format of Protocol Buffers, read without its schema. A field that is missing reads as empty or 0.
 * Fields are looked up when they are asked for, so the many that Notes needs only for synchronising cost no memory.
 */
final class ProtoMessage {
    /** Most bytes of a message, packed or unpacked. */
    static final int MAX_BYTES = 16 << 20;

    /** What passing a field costs the budget. References let a table look up the same fields very often. */
    private static final int STEP_BYTES = 2;

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private final ByteBuffer bytes;

    private final ItemBudget budget;

    private ProtoMessage(ByteBuffer bytes, ItemBudget budget) {
        this.bytes = bytes;
        this.budget = budget;
    }

    /** Unpacks a note or a table. Both lie at the fields 2 and 3 of a gzipped message. */
    static ProtoMessage unpack(byte[] packed, ItemBudget budget) throws DataFormatException {
        budget.spend(packed.length);
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            byte[] all = in.readNBytes(MAX_BYTES);
            budget.spend(all.length);
            LimitException.require(in.read() < 0, "16 MiB for the formatted text of a note");
            return new ProtoMessage(ByteBuffer.wrap(all), budget).get(2, 3);
        } catch (IOException e) {
            throw new DataFormatException(e.getMessage());
        }
    }

    /** Follows a path of field numbers, taking the first value of each. */
    ProtoMessage get(int... path) throws DataFormatException {
        ProtoMessage message = this;
        for (int field : path) {
            ByteBuffer in = message.bytes.duplicate();
            message = new ProtoMessage(seek(in, field, DELIMITED) ? take(in, readVarint(in)) : in.slice(), budget);
        }
        return message;
    }

    /** All values of a repeated field. */
    List<ProtoMessage> list(int field) throws DataFormatException {
        List<ProtoMessage> values = new ArrayList<>();
        ByteBuffer in = bytes.duplicate();
        while (seek(in, field, DELIMITED)) {
            budget.spendOnObjects(1);
            values.add(new ProtoMessage(take(in, readVarint(in)), budget));
        }
        return values;
    }

    /** A field that holds a count, an index or a flag. */
    int getNumber(int field) throws DataFormatException {
        ByteBuffer in = bytes.duplicate();
        return seek(in, field, VARINT) ? (int) readVarint(in) : 0;
    }

    /** Its own bytes, as the value of a string field. */
    String toText() {
        budget.spend((long) Character.BYTES * bytes.remaining());
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    /** Its own bytes, as a key for maps. */
    ByteBuffer toKey() {
        budget.spend(bytes.remaining());
        return bytes.asReadOnlyBuffer();
    }

    /** Advances to the next value of a field, or to the end. */
    private boolean seek(ByteBuffer in, int field, int wireType) throws DataFormatException {
        while (in.hasRemaining()) {
            budget.spend(STEP_BYTES);
            long tag = readVarint(in);
            if (tag == ((field << 3) | wireType)) {
                return true;
            }
            switch ((int) tag & 7) {
                case VARINT -> readVarint(in);
                case FIXED_64 -> take(in, Long.BYTES);
                case DELIMITED -> take(in, readVarint(in));
                case FIXED_32 -> take(in, Integer.BYTES);
                default -> throw new DataFormatException("A field has an unknown type.");
            }
        }
        return false;
    }

    private static ByteBuffer take(ByteBuffer in, long length) throws DataFormatException {
        if (length < 0 || length > in.remaining()) {
            throw new DataFormatException("A field is longer than its message.");
        }
        ByteBuffer value = in.slice(in.position(), (int) length);
        in.position(in.position() + (int) length);
        return value;
    }

    private static long readVarint(ByteBuffer in) throws DataFormatException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte part = in.get();
            value |= (part & 0x7fL) << shift;
            if (part >= 0) {
                return value;
            }
        }
        throw new DataFormatException("A number has no end.");
    }
}
