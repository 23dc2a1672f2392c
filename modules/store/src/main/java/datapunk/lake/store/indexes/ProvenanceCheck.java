package datapunk.lake.store.indexes;

import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Locale;

/** Checks that each provenance bitmap fits its day, and that together they cover all of its records. */
final class ProvenanceCheck {
    private final BitSet covered = new BitSet();
    private long stream;
    private int day;
    private int records;
    private long wrongBitmaps;
    private long uncovered;

    private ProvenanceCheck() {}

    static Verdict run(Connection connection, int shard) throws SQLException {
        var check = new ProvenanceCheck();
        CopyReader.read(connection, Sql.of(ProvenanceCheck.class, "provenance").formatted(shard), check::add);
        check.endDay();
        return check.wrongBitmaps + check.uncovered == 0
                ? Verdict.INTACT
                : new Verdict(String.format(
                        Locale.ROOT,
                        "Bitmaps that do not fit their day: %,d. Records without a source: %,d.",
                        check.wrongBitmaps,
                        check.uncovered));
    }

    private void add(RowBytes row) {
        long rowStream = row.int8();
        int rowDay = row.int4();
        if (rowStream != stream || rowDay != day) {
            endDay();
        }
        stream = rowStream;
        day = rowDay;
        records = row.int4();
        int count = row.int4();
        byte[] members = row.bytes();
        BitSet bits = BitSet.valueOf(members);
        if (members.length == 0 && count > 0) {
            bits.set(0, records);
        }
        if (bits.cardinality() != count || bits.length() > records) {
            wrongBitmaps++;
        }
        covered.or(bits);
    }

    private void endDay() {
        uncovered += records - covered.get(0, records).cardinality();
        covered.clear();
    }
}
