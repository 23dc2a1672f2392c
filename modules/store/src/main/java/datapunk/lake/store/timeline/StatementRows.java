package datapunk.lake.store.timeline;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.timeline.life.VisitedPlace.StatedName;
import datapunk.lake.timeline.source.ReportedMoves;
import datapunk.lake.timeline.source.ReportedMoves.Report;
import datapunk.lake.timeline.stated.Rule;
import datapunk.lake.timeline.stated.StatedMove;
import datapunk.lake.timeline.stated.StatedStay;
import datapunk.lake.timeline.stated.Statements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads what sources state about stays and moves, and keeps what became of it. */
final class StatementRows {
    private final Connection connection;
    private final int shard;

    StatementRows(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /** One statement with what is kept of it. Times are UTC milliseconds. */
    private record Row(
            UUID id,
            long stream,
            long start,
            long end,
            @Nullable String name,
            @Nullable String address) {}

    /** Statements about a time and their rows. @param duplicates see {@link ReportedMoves} */
    record Read(Statements statements, List<Row> rows, Map<UUID, UUID> duplicates) {}

    /** Number of statements of each day. */
    Map<Integer, Integer> days() throws SQLException {
        Map<Integer, Integer> days = new TreeMap<>();
        CopyReader.read(
                connection,
                "select d.day, d.n from item_day d join stream s on s.shard_key = d.shard_key and s.id = d.stream"
                        + " where s.kind in ('stay', 'move') and d.day > -2147483648 and d.shard_key = " + shard,
                row -> days.merge(row.int4(), row.int4(), Integer::sum));
        return days;
    }

    /** What is stated about a time, from one millisecond since 1970 to another. */
    Read read(long from, long to) throws SQLException {
        List<StatedStay> stays = new ArrayList<>();
        List<Report> reports = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        try (var s = connection.prepareStatement(Sql.of(StatementRows.class, "statements"))) {
            s.setInt(1, shard);
            s.setObject(2, time(from));
            s.setObject(3, time(to));
            try (ResultSet found = s.executeQuery()) {
                while (found.next()) {
                    Row row = row(found);
                    String kind = found.getString(3);
                    boolean isWorkout = kind.equals(ObservationKind.WORKOUT.code());
                    if (!isWorkout) {
                        rows.add(row);
                    }
                    if (kind.equals(ObservationKind.STAY.code())) {
                        boolean isLocated = found.getObject(6) != null;
                        int lon = isLocated ? found.getInt(6) : StatedStay.NO_POSITION;
                        int lat = isLocated ? found.getInt(7) : StatedStay.NO_POSITION;
                        stays.add(new StatedStay(row.id, row.start, row.end, lon, lat, found.getInt(8)));
                        continue;
                    }
                    StatedMove move = MoveReports.read(found, row.id, row.start, row.end);
                    if (!isWorkout || !move.word().isEmpty()) {
                        reports.add(new Report(move, !found.getString(12).startsWith("google.")));
                    }
                }
            }
        }
        if (!reports.isEmpty()) {
            var virtual = new VirtualActivities(connection, shard, from, to);
            reports.removeIf(r -> virtual.fill(r.move().start(), r.move().end()));
        }
        ReportedMoves moves = ReportedMoves.of(reports);
        return new Read(new Statements(stays, moves.moves()), rows, moves.duplicates());
    }

    private static Row row(ResultSet found) throws SQLException {
        return new Row(
                found.getObject(1, UUID.class),
                found.getLong(2),
                found.getObject(4, OffsetDateTime.class).toInstant().toEpochMilli(),
                found.getObject(5, OffsetDateTime.class).toInstant().toEpochMilli(),
                found.getString(10),
                found.getString(11));
    }

    /** Replaces what is kept of statements that begin in a time (UTC milliseconds). */
    void replace(long from, long to, Read read, Map<UUID, Rule> rules) throws SQLException {
        try (var s = connection.prepareStatement(
                "delete from stated where shard_key = ? and t_start >= ? and t_start < ?")) {
            s.setInt(1, shard);
            s.setObject(2, time(from));
            s.setObject(3, time(to));
            s.executeUpdate();
        }
        var copy = new CopyWriter(
                connection,
                "copy stated(shard_key,t_start,id,t_end,stream,rule,name,address) from stdin (format binary)");
        for (Row row : read.rows) {
            Rule rule = rules.get(read.duplicates.getOrDefault(row.id, row.id));
            if (rule != null && row.start >= from && row.start < to) {
                copy.row(8)
                        .int4(shard)
                        .instant(row.start)
                        .uuid(row.id)
                        .instant(row.end)
                        .int8(row.stream);
                text(copy.text(rule.code()), row.name);
                text(copy, row.address);
            }
        }
        copy.end();
    }

    /** The names that sources give, by id of the item. */
    Map<UUID, StatedName> names() throws SQLException {
        Map<UUID, StatedName> names = new HashMap<>();
        CopyReader.read(
                connection,
                "select id, coalesce(name, ''), coalesce(address, '') from stated"
                        + " where (name is not null or address is not null) and shard_key = " + shard,
                row -> names.put(row.uuid(), new StatedName(row.text(), row.text())));
        return names;
    }

    private static void text(CopyWriter copy, @Nullable String text) throws SQLException {
        if (text == null) {
            copy.nullValue();
        } else {
            copy.text(text);
        }
    }

    static OffsetDateTime time(long millis) {
        return Instant.ofEpochMilli(Math.clamp(millis, TimelineRows.FIRST, TimelineRows.LAST))
                .atOffset(ZoneOffset.UTC);
    }
}
