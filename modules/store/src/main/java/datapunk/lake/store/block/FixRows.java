package datapunk.lake.store.block;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Fix;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.FixTable.Column;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.RowBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Days of fixes in the table {@code block}. */
final class FixRows extends BlockRows<FixTable> {
    private static final int COUNT = 21;
    private static final int TIME = Column.TIME.ordinal();
    private static final int LAT = Column.LAT.ordinal();

    @Override
    public String table() {
        return "block";
    }

    @Override
    public String columns() {
        return "shard_key,stream,day,part,n,hash,t,lon,lat,fraction,accuracy,vertical_accuracy,altitude,speed,course,"
                + "method,flags,device,samples,attributes,text_weight";
    }

    @Override
    public String weight() {
        return "n + text_weight";
    }

    @Override
    public String content() {
        return "day,t,lon,lat,fraction,accuracy,vertical_accuracy,altitude,speed,course,method,flags,device,samples,"
                + "attributes";
    }

    @Override
    public FixTable empty() {
        return new FixTable(1024);
    }

    @Override
    public void write(CopyWriter out, int shard, long stream, int part, DaySlice<FixTable> s, byte[] hash)
            throws SQLException {
        out.row(COUNT).int4(shard).int8(stream).int4(s.day()).int2(part).int4(s.size());
        out.bytes(hash, hash.length);
        for (int column = 0; column < Column.values().length; column++) {
            if (column >= TIME && column <= LAT) {
                out.int4s(s.table().ints(column), s.from(), s.to(), DayTable.NONE);
            } else {
                writeInts(out, s, column);
            }
        }
        writeDevices(out, s, s.table().devices());
        byte[] samples = packedSamples(s);
        if (samples.length == 0) {
            out.nullValue();
        } else {
            out.bytes(samples, samples.length);
        }
        writeAttributes(out, s);
        out.int4(Math.toIntExact(s.weight() - s.size()));
    }

    private static void writeAttributes(CopyWriter out, DaySlice<FixTable> s) throws SQLException {
        @Nullable String[] values = new @Nullable String[s.size()];
        boolean any = false;
        for (int i = 0; i < values.length; i++) {
            values[i] = s.table().attributes(s.from() + i);
            any |= values[i] != null;
        }
        if (any) {
            out.texts(values);
        } else {
            out.nullValue();
        }
    }

    @Override
    public byte[] hash(DaySlice<FixTable> s) {
        FixTable table = s.table();
        var sha = new Sha256();
        ByteBuffer buffer = ByteBuffer.allocate(4 + s.size() * 8);
        buffer.putInt(s.size());
        sha.add(buffer.array(), 4);
        for (Column column : Column.values()) {
            buffer.clear();
            buffer.asIntBuffer().put(table.column(column), s.from(), s.size());
            sha.add(buffer.array(), s.size() * 4);
        }
        buffer.clear();
        buffer.asLongBuffer().put(table.devices(), s.from(), s.size());
        sha.add(buffer.array(), s.size() * 8);
        sha.add(packedSamples(s));
        for (int i = s.from(); i < s.to(); i++) {
            String attributes = table.attributes(i);
            if (attributes != null) {
                byte[] utf8 = attributes.getBytes(StandardCharsets.UTF_8);
                sha.add(ByteBuffer.allocate(8)
                        .putInt(i - s.from())
                        .putInt(utf8.length)
                        .array());
                sha.add(utf8);
            }
        }
        return Arrays.copyOf(sha.bytes(), 16);
    }

    /** The activity samples of all rows: per row its length as varint, then its bytes. Empty when no row has any. */
    private static byte[] packedSamples(DaySlice<FixTable> s) {
        int bytes = 0;
        boolean any = false;
        for (int i = s.from(); i < s.to(); i++) {
            int size = s.table().samples(i).size();
            any |= size > 0;
            bytes += size + (size < 128 ? 1 : size < 16384 ? 2 : 4);
        }
        byte[] packed = new byte[any ? bytes : 0];
        int at = 0;
        for (int i = s.from(); any && i < s.to(); i++) {
            ActivitySamples samples = s.table().samples(i);
            at = Varint.put(packed, at, samples.size());
            samples.copyTo(packed, at);
            at += samples.size();
        }
        return at == packed.length ? packed : Arrays.copyOf(packed, at);
    }

    @Override
    public void read(RowBytes row, FixTable into) {
        int day = row.int4();
        int[][] columns = new int[Column.values().length][];
        for (int c = 0; c < columns.length; c++) {
            columns[c] = row.int4s(DayTable.NONE);
        }
        long[] devices = row.int8s(Fix.NO_DEVICE);
        ActivitySamples[] samples = samples(row.bytes(), columns[0].length);
        into.addBlock(day, columns, devices, samples, row.texts());
    }
}
