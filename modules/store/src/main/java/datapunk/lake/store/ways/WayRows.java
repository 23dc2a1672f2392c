package datapunk.lake.store.ways;

import datapunk.lake.model.Fix;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.index.Months;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps the moves and stays of an account once more, as the map of ways reads them. */
public final class WayRows {
    private final Connection connection;
    private final int shard;

    /** The ways of an account. */
    public WayRows(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /** Writes all months anew. */
    public void replace(Life life) throws SQLException {
        Statements.inline(connection).update("delete from way where shard_key = ?", shard);
        CopyWriter copy = copy();
        trace(life, Set.of(), row -> row.write(copy, shard));
        copy.end();
    }

    /**
     * Brings some {@link Months} up to date. A phone does that with each point, so only rows that differ are written.
     *
     * @return whether there were any
     */
    public boolean replace(Life life, Set<Integer> months) throws SQLException {
        if (months.isEmpty()) {
            return false;
        }
        Set<Row> gone = new HashSet<>();
        CopyReader.read(
                connection,
                "select traffic::int,detail::int,cell,month,traces from way where shard_key = " + shard
                        + " and month = any (array" + months + ")",
                row -> gone.add(new Row(row.int4(), row.int4(), row.int4(), row.int4(), ByteBuffer.wrap(row.bytes()))));
        List<Row> added = new ArrayList<>();
        trace(life, months, row -> {
            if (!gone.remove(row)) {
                added.add(row);
            }
        });
        delete(gone);
        CopyWriter copy = copy();
        for (Row row : added) {
            row.write(copy, shard);
        }
        copy.end();
        return !gone.isEmpty() || !added.isEmpty();
    }

    private void delete(Set<Row> rows) throws SQLException {
        try (var s = Statements.inline(connection)
                .prepare("delete from way where (shard_key, traffic, detail, cell, month) = (?, ?, ?, ?, ?)")) {
            for (Row row : rows) {
                Statements.bind(s, shard, row.traffic, row.zoom, row.cell, row.month);
                s.addBatch();
            }
            s.executeBatch();
        }
    }

    private record Row(int traffic, int zoom, int cell, int month, ByteBuffer traces) {
        void write(CopyWriter copy, int shard) throws SQLException {
            byte[] bytes = new byte[traces.remaining()];
            traces.get(0, bytes);
            copy.row(6)
                    .int4(shard)
                    .int2(traffic)
                    .int2(zoom)
                    .int4(cell)
                    .int4(month)
                    .bytes(bytes, bytes.length);
        }
    }

    private interface RowSink {
        void take(Row row) throws SQLException;
    }

    private record Key(Traffic traffic, Detail detail, int cell) {}

    /** @param months those that are wanted, or none for all */
    private static void trace(Life life, Set<Integer> months, RowSink sink) throws SQLException {
        var tracer = new Tracer(life);
        Map<Key, PackedTraces> packed = new HashMap<>();
        List<Stay> stays = life.stays();
        List<Move> moves = life.moves();
        int stay = 0;
        int move = 0;
        while (stay < stays.size() || move < moves.size()) {
            int month = Math.min(
                    stay < stays.size() ? month(stays.get(stay).start()) : Integer.MAX_VALUE,
                    move < moves.size() ? month(moves.get(move).start()) : Integer.MAX_VALUE);
            boolean isWanted = months.isEmpty() || months.contains(month);
            for (; stay < stays.size() && month(stays.get(stay).start()) == month; stay++) {
                if (isWanted) {
                    tracer.take(stays.get(stay));
                    pack(Traffic.STREET, tracer, packed);
                }
            }
            for (; move < moves.size() && month(moves.get(move).start()) == month; move++) {
                if (isWanted) {
                    tracer.take(moves.get(move));
                    pack(Traffic.of(moves.get(move).mode()), tracer, packed);
                }
            }
            for (var entry : packed.entrySet()) {
                Key key = entry.getKey();
                sink.take(new Row(
                        key.traffic.code(),
                        key.detail.zoom(),
                        key.cell,
                        month,
                        ByteBuffer.wrap(entry.getValue().bytes())));
            }
            packed.clear();
        }
    }

    private static int month(long time) {
        return Months.ofDay((int) Math.floorDiv(time, Fix.DAY));
    }

    private static void pack(Traffic traffic, Tracer tracer, Map<Key, PackedTraces> packed) {
        if (traffic == Traffic.AIR) {
            packed.computeIfAbsent(new Key(traffic, Detail.FINEST, TraceCells.WORLD), k -> new PackedTraces())
                    .add(tracer.ends());
            return;
        }
        for (Detail detail : traffic.details()) {
            Trace trace = tracer.at(detail);
            if (trace.size() > 0) {
                packed.computeIfAbsent(new Key(traffic, detail, TraceCells.of(detail, trace)), k -> new PackedTraces())
                        .add(trace);
            }
        }
    }

    private CopyWriter copy() throws SQLException {
        return new CopyWriter(
                connection, "copy way(shard_key,traffic,detail,cell,month,traces) from stdin (format binary)");
    }
}
