package datapunk.lake.store.block;

import datapunk.lake.model.Fix;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.RowBytes;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Arrays;

/** Days of measurements in the table {@code series}. */
final class MeasurementRows extends BlockRows<MeasurementTable> {
    private static final int COUNT = 11;
    private static final int TIME = 0;
    private static final int INTERVAL = 1;
    private static final int ROW_BYTES = 24;

    @Override
    public String table() {
        return "series";
    }

    @Override
    public String columns() {
        return "shard_key,stream,day,part,n,keys,hash,t,value,interval,device";
    }

    @Override
    public String weight() {
        return "n";
    }

    @Override
    public String content() {
        return "day,t,value,interval,device";
    }

    @Override
    public MeasurementTable empty() {
        return new MeasurementTable(1024);
    }

    @Override
    public void write(CopyWriter out, int shard, long stream, int part, DaySlice<MeasurementTable> s, byte[] hash)
            throws SQLException {
        out.row(COUNT).int4(shard).int8(stream).int4(s.day()).int2(part).int4(s.size());
        out.int4(s.countKeys()).bytes(hash, hash.length);
        out.int4s(s.table().ints(TIME), s.from(), s.to(), DayTable.NONE);
        out.float8s(s.table().values(), s.from(), s.to());
        writeInts(out, s, INTERVAL);
        writeDevices(out, s, s.table().devices());
    }

    @Override
    public byte[] hash(DaySlice<MeasurementTable> s) {
        ByteBuffer buffer = ByteBuffer.allocate(s.size() * ROW_BYTES);
        MeasurementTable table = s.table();
        for (int i = s.from(); i < s.to(); i++) {
            buffer.putInt(table.ints(TIME)[i]).putInt(table.interval(i));
            buffer.putDouble(table.value(i)).putLong(table.devices()[i]);
        }
        return Arrays.copyOf(new Sha256().add(buffer.array()).bytes(), 16);
    }

    @Override
    public void read(RowBytes row, MeasurementTable into) {
        int day = row.int4();
        int[] times = row.int4s(DayTable.NONE);
        double[] values = row.float8s();
        into.addBlock(day, times, row.int4s(DayTable.NONE), values, row.int8s(Fix.NO_DEVICE));
    }
}
