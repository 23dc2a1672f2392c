package datapunk.lake.pg;

import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.model.CleanJson;
import datapunk.lake.model.Utf8Encoder;
import datapunk.lake.model.work.BackgroundWork;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/**
 * Writes rows by binary COPY from one growing buffer, without an object per value (PostgreSQL manual, COPY, "Binary
 * Format"). Not thread-safe.
 */
public final class CopyWriter {
    private static final int FLUSH_BYTES = 1 << 18;
    private static final int INT4 = 23;
    private static final int INT2 = 21;
    private static final int INT8 = 20;
    private static final int FLOAT8 = 701;
    private static final int UUIDS = 2950;

    private final CopyIn copy;
    private final TraceSpan span;
    private byte[] buffer = new byte[FLUSH_BYTES + (1 << 16)];
    private final Utf8Encoder encoder = new Utf8Encoder();
    private int at;
    private long rows;

    /** Starts a {@code copy table(columns) from stdin (format binary)}. */
    public CopyWriter(Connection connection, String statement) throws SQLException {
        span = SqlTracer.start(TraceSpan.current(), statement);
        copy = connection.unwrap(PGConnection.class).getCopyAPI().copyIn(statement);
        byte[] signature = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(signature, 0, buffer, 0, signature.length);
        at = signature.length + 8;
    }

    private void ensureCapacity(int bytes) throws SQLException {
        if (at >= FLUSH_BYTES) {
            copy.writeToCopy(buffer, 0, at);
            at = 0;
            BackgroundWork.step();
        }
        if (buffer.length - at < bytes) {
            buffer = java.util.Arrays.copyOf(buffer, Math.max(buffer.length * 2, at + bytes));
        }
    }

    private void int2Raw(int value) {
        buffer[at++] = (byte) (value >> 8);
        buffer[at++] = (byte) value;
    }

    private void int4Raw(int value) {
        INTS.set(buffer, at, value);
        at += 4;
    }

    private void int8Raw(long value) {
        LONGS.set(buffer, at, value);
        at += 8;
    }

    private static final java.lang.invoke.VarHandle INTS =
            java.lang.invoke.MethodHandles.byteArrayViewVarHandle(int[].class, java.nio.ByteOrder.BIG_ENDIAN);
    private static final java.lang.invoke.VarHandle LONGS =
            java.lang.invoke.MethodHandles.byteArrayViewVarHandle(long[].class, java.nio.ByteOrder.BIG_ENDIAN);

    /** Starts a row of this many columns. */
    public CopyWriter row(int columns) throws SQLException {
        ensureCapacity(64);
        int2Raw(columns);
        rows++;
        return this;
    }

    /** A null of any type. */
    public CopyWriter nullValue() throws SQLException {
        ensureCapacity(4);
        int4Raw(-1);
        return this;
    }

    /** A {@code smallint}. */
    public CopyWriter int2(int value) throws SQLException {
        ensureCapacity(6);
        int4Raw(2);
        int2Raw(value);
        return this;
    }

    /** An {@code int}. */
    public CopyWriter int4(int value) throws SQLException {
        ensureCapacity(8);
        int4Raw(4);
        int4Raw(value);
        return this;
    }

    /** A {@code bigint}. */
    public CopyWriter int8(long value) throws SQLException {
        ensureCapacity(12);
        int4Raw(8);
        int8Raw(value);
        return this;
    }

    /** A {@code boolean}. */
    public CopyWriter bool(boolean value) throws SQLException {
        return bytes(new byte[] {(byte) (value ? 1 : 0)}, 1);
    }

    /** A {@code timestamptz} of these milliseconds since the Unix epoch. */
    public CopyWriter instant(long millis) throws SQLException {
        return int8((millis - 946_684_800_000L) * 1000);
    }

    /** A {@code uuid}. */
    public CopyWriter uuid(UUID value) throws SQLException {
        ensureCapacity(20);
        int4Raw(16);
        int8Raw(value.getMostSignificantBits());
        int8Raw(value.getLeastSignificantBits());
        return this;
    }

    /** A {@code bytea}, or any other type in its binary form. */
    public CopyWriter bytes(byte[] value, int length) throws SQLException {
        ensureCapacity(4 + length);
        int4Raw(length);
        System.arraycopy(value, 0, buffer, at, length);
        at += length;
        return this;
    }

    /** A {@code text}. */
    public CopyWriter text(String value) throws SQLException {
        ByteBuffer utf8 = encoder.encode(withoutNul(value));
        return bytes(utf8.array(), utf8.limit());
    }

    /** Searching is much faster than replacing nothing. */
    private static String withoutNul(String value) {
        return value.indexOf(0) < 0 ? value : value.replace('\u0000', '\ufffd');
    }

    /** A {@code jsonb}; what PostgreSQL cannot hold is replaced, see {@link CleanJson}. */
    public CopyWriter jsonb(String value) throws SQLException {
        ByteBuffer utf8 = encoder.encode(CleanJson.of(value));
        ensureCapacity(5 + utf8.limit());
        int4Raw(utf8.limit() + 1);
        buffer[at++] = 1;
        utf8.get(buffer, at, utf8.limit());
        at += utf8.limit();
        return this;
    }

    private void arrayHeader(boolean nulls, int type, int length) {
        int4Raw(1);
        int4Raw(nulls ? 1 : 0);
        int4Raw(type);
        int4Raw(length);
        int4Raw(1);
    }

    /** An {@code int[]} of the values from {@code from} to {@code to}. @param none the value that stands for null */
    public CopyWriter int4s(int[] values, int from, int to, int none) throws SQLException {
        ensureCapacity(24 + (to - from) * 8);
        int head = at;
        at += 4;
        arrayHeader(true, INT4, to - from);
        boolean nulls = false;
        for (int i = from; i < to; i++) {
            int v = values[i];
            if (v == none) {
                int4Raw(-1);
                nulls = true;
            } else {
                int4Raw(4);
                int4Raw(v);
            }
        }
        INTS.set(buffer, head, at - head - 4);
        INTS.set(buffer, head + 8, nulls ? 1 : 0);
        return this;
    }

    /** A {@code smallint[]} of the first {@code n} values. */
    public CopyWriter int2s(short[] values, int n) throws SQLException {
        ensureCapacity(24 + n * 6);
        int4Raw(20 + n * 6);
        arrayHeader(false, INT2, n);
        for (int i = 0; i < n; i++) {
            int4Raw(2);
            int2Raw(values[i]);
        }
        return this;
    }

    /** A {@code bigint[]} of the values from {@code from} to {@code to}. @param none the value that stands for null */
    public CopyWriter int8s(long[] values, int from, int to, long none) throws SQLException {
        ensureCapacity(24 + (to - from) * 12);
        int head = at;
        at += 4;
        arrayHeader(true, INT8, to - from);
        boolean nulls = false;
        for (int i = from; i < to; i++) {
            if (values[i] == none) {
                int4Raw(-1);
                nulls = true;
            } else {
                int4Raw(8);
                int8Raw(values[i]);
            }
        }
        INTS.set(buffer, head, at - head - 4);
        INTS.set(buffer, head + 8, nulls ? 1 : 0);
        return this;
    }

    /** A {@code double precision[]} of the values from {@code from} to {@code to}. */
    public CopyWriter float8s(double[] values, int from, int to) throws SQLException {
        ensureCapacity(24 + (to - from) * 12);
        int4Raw(20 + (to - from) * 12);
        arrayHeader(false, FLOAT8, to - from);
        for (int i = from; i < to; i++) {
            int4Raw(8);
            int8Raw(Double.doubleToLongBits(values[i]));
        }
        return this;
    }

    /** A {@code uuid[]}. */
    public CopyWriter uuids(List<UUID> values) throws SQLException {
        ensureCapacity(24 + values.size() * 20);
        int4Raw(20 + values.size() * 20);
        arrayHeader(false, UUIDS, values.size());
        for (UUID value : values) {
            int4Raw(16);
            int8Raw(value.getMostSignificantBits());
            int8Raw(value.getLeastSignificantBits());
        }
        return this;
    }

    /** A {@code text[]}; null elements stay null. */
    public CopyWriter texts(@Nullable String[] values) throws SQLException {
        ensureCapacity(24);
        int length = 20;
        byte[][] utf8 = new byte[values.length][];
        boolean nulls = false;
        for (int i = 0; i < values.length; i++) {
            String value = values[i];
            nulls |= value == null;
            utf8[i] = value == null ? new byte[0] : withoutNul(value).getBytes(StandardCharsets.UTF_8);
            length += 4 + utf8[i].length;
        }
        int4Raw(length);
        arrayHeader(nulls, 25, values.length);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) {
                nullValue();
            } else {
                bytes(utf8[i], utf8[i].length);
            }
        }
        return this;
    }

    /** Ends the COPY. @return rows written */
    public long end() throws SQLException {
        ensureCapacity(2);
        int2Raw(-1);
        copy.writeToCopy(buffer, 0, at);
        copy.endCopy();
        span.set("lake.rows", rows).end();
        BackgroundWork.step();
        return rows;
    }
}
