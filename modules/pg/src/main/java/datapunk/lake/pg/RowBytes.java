package datapunk.lake.pg;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the values of one row of a binary COPY, or one binary array, in order. */
public final class RowBytes {
    private final ByteBuffer in;

    /** Reads from the position of this buffer. */
    public RowBytes(ByteBuffer in) {
        this.in = in;
    }

    /** Skips the header before the first row of a binary COPY. */
    public void skipHeader() {
        in.position(in.position() + 19);
    }

    /** Whether bytes are left. */
    public boolean hasMore() {
        return in.hasRemaining();
    }

    /** Number of columns of the next row, or -1 at the end of the COPY. */
    public int columns() {
        return in.getShort();
    }

    private int length() {
        return in.getInt();
    }

    /** An {@code int} that is not null. */
    public int int4() {
        length();
        return in.getInt();
    }

    /** A {@code bigint} that is not null. */
    public long int8() {
        length();
        return in.getLong();
    }

    /** A {@code boolean} that is not null. */
    public boolean bool() {
        length();
        return in.get() != 0;
    }

    /** A {@code timestamptz} in milliseconds since the Unix epoch; {@link Long#MIN_VALUE} for {@code -infinity}. */
    public long instant() {
        long micros = int8();
        return micros == Long.MIN_VALUE ? micros : Math.floorDiv(micros, 1000) + 946_684_800_000L;
    }

    /** A {@code uuid} that is not null. */
    public UUID uuid() {
        length();
        return new UUID(in.getLong(), in.getLong());
    }

    /** A {@code bytea}; empty when null. */
    public byte[] bytes() {
        int n = length();
        byte[] value = new byte[Math.max(n, 0)];
        in.get(value);
        return value;
    }

    /** Whether the next value is null; if so, skips it. */
    public boolean skipNull() {
        if (in.getInt(in.position()) >= 0) {
            return false;
        }
        in.getInt();
        return true;
    }

    /** A {@code text}; empty when null. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** A one-dimensional {@code int[]}; empty when null or empty. @param none stands for a null element */
    public int[] int4s(int none) {
        if (skipNull()) {
            return new int[0];
        }
        length();
        return int4sBody(none);
    }

    /** The body of a binary {@code int[]}, as {@code array_send} gives it. @param none stands for a null element */
    public int[] int4sBody(int none) {
        int[] values = new int[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            values[i] = in.getInt() < 0 ? none : in.getInt();
        }
        return values;
    }

    /** The body of a binary {@code smallint[]} without nulls. */
    public short[] int2sBody() {
        short[] values = new short[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            in.getInt();
            values[i] = in.getShort();
        }
        return values;
    }

    /** A one-dimensional {@code smallint[]} without nulls. */
    public short[] int2s() {
        length();
        return int2sBody();
    }

    /** A one-dimensional {@code bigint[]}; empty when null or empty. @param none stands for a null element */
    public long[] int8s(long none) {
        if (skipNull()) {
            return new long[0];
        }
        length();
        return int8sBody(none);
    }

    /** The body of a binary {@code bigint[]}. @param none stands for a null element */
    public long[] int8sBody(long none) {
        long[] values = new long[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            values[i] = in.getInt() < 0 ? none : in.getLong();
        }
        return values;
    }

    /** A one-dimensional {@code double precision[]} without nulls; empty when null. */
    public double[] float8s() {
        if (skipNull()) {
            return new double[0];
        }
        length();
        return float8sBody();
    }

    /** The body of a binary {@code double precision[]} without nulls. */
    public double[] float8sBody() {
        double[] values = new double[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            in.getInt();
            values[i] = in.getDouble();
        }
        return values;
    }

    /** A one-dimensional {@code uuid[]} without nulls. */
    public List<UUID> uuids() {
        length();
        UUID[] values = new UUID[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            values[i] = uuid();
        }
        return List.of(values);
    }

    /** A one-dimensional {@code text[]}; empty when null. Null elements stay null. */
    public @Nullable String[] texts() {
        if (skipNull()) {
            return new @Nullable String[0];
        }
        length();
        @Nullable String[] values = new @Nullable String[arrayLength()];
        for (int i = 0; i < values.length; i++) {
            String value = skipNull() ? null : text();
            // Neighbours are often equal, and share their memory then.
            values[i] = i > 0 && Objects.equals(value, values[i - 1]) ? values[i - 1] : value;
        }
        return values;
    }

    private int arrayLength() {
        int dimensions = in.getInt();
        in.getInt();
        in.getInt();
        if (dimensions == 0) {
            return 0;
        }
        int n = in.getInt();
        in.getInt();
        return n;
    }
}
