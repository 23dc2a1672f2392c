package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The stays and moves of an account as they are kept. */
final class TimelineRows {
    /** Earlier than everything: the year 1, UTC milliseconds. */
    static final long FIRST = -62_135_596_800_000L;
    /** Later than everything: the year 10000, UTC milliseconds. */
    static final long LAST = 253_402_300_800_000L;

    /** The days of {@link #FIRST} and {@link #LAST}, since 1970. */
    static final int FIRST_DAY = (int) (FIRST / Fix.DAY);

    static final int LAST_DAY = (int) (LAST / Fix.DAY);

    /** Answers that show stays and moves depend on these. */
    static final Set<ObservationKind> SHOWN_LIKE = Set.of(ObservationKind.STAY, ObservationKind.MOVE);

    /** How far totals and the route map may lag behind a live phone; milliseconds. */
    private static final long QUARTER_HOUR = 900_000;

    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;
    private boolean news;

    /** @param shown takes the days for which something else is shown */
    TimelineRows(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
    }

    /** Replaces what begins in a period (UTC milliseconds), if it is not the same. */
    void replace(long from, long to, Timeline timeline) throws SQLException {
        Timeline known = read(from, to);
        if (known.stays().equals(timeline.stays()) && known.moves().equals(timeline.moves())) {
            return;
        }
        news |= !roughly(known, from).equals(roughly(timeline, from));
        note(known.stays(), timeline.stays(), Stay::start, Stay::end);
        note(known.moves(), timeline.moves(), Move::start, Move::end);
        try (var s = connection.createStatement()) {
            s.execute("delete from stay where " + where(shard, from, to));
            s.execute("delete from move where " + where(shard, from, to));
        }
        var stays = new CopyWriter(
                connection,
                "copy stay(shard_key,t_start,t_end,lon,lat,fixes,stated,corrected) from stdin (format binary)");
        for (Stay stay : timeline.stays()) {
            stays.row(8).int4(shard).instant(stay.start()).instant(stay.end());
            stays.int4(stay.lon())
                    .int4(stay.lat())
                    .int4(stay.fixes())
                    .uuids(stay.statedBy())
                    .bool(stay.isCorrected());
        }
        stays.end();
        var moves = new CopyWriter(
                connection,
                "copy move(shard_key,t_start,t_end,mode,metres,fixes,corrected,path,seconds,detail)"
                        + " from stdin (format binary)");
        for (Move move : timeline.moves()) {
            moves.row(10).int4(shard).instant(move.start()).instant(move.end());
            moves.text(move.mode().code())
                    .int4(move.metres())
                    .int4(move.fixes())
                    .bool(move.isCorrected());
            int[] path = move.path().lonLats();
            int[] seconds = move.path().seconds();
            moves.int4s(path, 0, path.length, DayTable.NONE).int4s(seconds, 0, seconds.length, DayTable.NONE);
            moves.text(move.detail());
        }
        moves.end();
        pack(from, to);
    }

    private void pack(long from, long to) throws SQLException {
        try (var s = connection.createStatement()) {
            s.execute("select pack_timeline(" + shard + ", " + text(from) + ", " + text(to) + ")");
        }
    }

    /** Gives a stay another end (UTC milliseconds) and number of fixes. */
    void resize(Stay stay, long end, int fixes) throws SQLException {
        if (end == stay.end() && fixes == stay.fixes()) {
            return;
        }
        news |= roughly(end) != roughly(stay.end());
        shown.derived(SHOWN_LIKE, day(stay.start()), day(Math.max(end, stay.end())));
        Statements.inline(connection)
                .update(
                        "update stay set t_end = ?, fixes = ? where shard_key = ? and t_start = ?",
                        StatementRows.time(end),
                        fixes,
                        shard,
                        StatementRows.time(stay.start()));
        pack(stay.start(), stay.start());
    }

    /** Whether a stay was added or removed, or the end of a stay or of the last move has passed a quarter hour. */
    boolean hasNews() {
        return news;
    }

    private static List<Long> roughly(Timeline timeline, long from) {
        List<Long> ends = new ArrayList<>();
        timeline.stays().forEach(stay -> ends.add(roughly(stay.end())));
        ends.add(roughly(
                timeline.moves().isEmpty() ? from : timeline.moves().getLast().end()));
        return ends;
    }

    private static long roughly(long time) {
        return Math.ceilDiv(time, QUARTER_HOUR);
    }

    /** The UTC day of a time in milliseconds. */
    static int day(long time) {
        return (int) Math.floorDiv(time, Fix.DAY);
    }

    /** Notes the days from the first difference to the last. */
    private <T> void note(List<T> known, List<T> now, ToLongFunction<T> start, ToLongFunction<T> end) {
        int same = 0;
        while (same < known.size() && same < now.size() && known.get(same).equals(now.get(same))) {
            same++;
        }
        int sameLast = 0;
        while (sameLast < known.size() - same
                && sameLast < now.size() - same
                && known.get(known.size() - 1 - sameLast).equals(now.get(now.size() - 1 - sameLast))) {
            sameLast++;
        }
        List<T> different = new ArrayList<>(known.subList(same, known.size() - sameLast));
        different.addAll(now.subList(same, now.size() - sameLast));
        if (!different.isEmpty()) {
            long first = different.stream().mapToLong(start).min().orElseThrow();
            long last = different.stream().mapToLong(end).max().orElseThrow();
            shown.derived(SHOWN_LIKE, day(first), day(last));
        }
    }

    /** What begins in a period (UTC milliseconds), without rules. */
    Timeline read(long from, long to) throws SQLException {
        List<Stay> stays = stays(where(shard, from, to) + " order by t_start");
        List<Move> moves = new ArrayList<>();
        CopyReader.read(
                connection,
                "select t_start,t_end,mode,metres,fixes,corrected,path,seconds,detail from move where "
                        + where(shard, from, to) + " order by t_start",
                row -> moves.add(new Move(
                        row.instant(),
                        row.instant(),
                        TravelMode.ofCode(row.text()),
                        row.int4(),
                        row.int4(),
                        row.bool(),
                        Path.of(row.int4s(DayTable.NONE)).at(row.int4s(DayTable.NONE)),
                        row.text())));
        return new Timeline(stays, moves, Map.of());
    }

    /** The last stay that begins before a time, UTC milliseconds. */
    Optional<Stay> stayBefore(long time) throws SQLException {
        return stays(where(shard, FIRST, time) + " order by t_start desc limit 1").stream()
                .findFirst();
    }

    private List<Stay> stays(String condition) throws SQLException {
        List<Stay> stays = new ArrayList<>();
        CopyReader.read(
                connection,
                "select t_start,t_end,lon,lat,fixes,stated,corrected from stay where " + condition,
                row -> stays.add(new Stay(
                        row.instant(), row.instant(), row.int4(), row.int4(), row.int4(), row.uuids(), row.bool())));
        return stays;
    }

    /** Start of the last stay or move that begins at a time or earlier (UTC milliseconds), or {@link #FIRST}. */
    long startBefore(long time) throws SQLException {
        String where = " where t_start <= " + text(time) + " and shard_key = " + shard + ")";
        return start(
                "select greatest((select max(t_start) from stay" + where + ", (select max(t_start) from move" + where
                        + ")",
                FIRST);
    }

    /** Start of the first stay or move that begins at a time or later (UTC milliseconds), or {@link #LAST}. */
    long startAfter(long time) throws SQLException {
        String where = " where t_start >= " + text(time) + " and shard_key = " + shard + ")";
        return start(
                "select least((select min(t_start) from stay" + where + ", (select min(t_start) from move" + where
                        + ")",
                LAST);
    }

    private long start(String query, long otherwise) throws SQLException {
        try (var s = connection.createStatement();
                var rows = s.executeQuery(query)) {
            rows.next();
            var start = rows.getObject(1, java.time.OffsetDateTime.class);
            return start == null ? otherwise : start.toInstant().toEpochMilli();
        }
    }

    /** The condition for rows of an account that begin in a period, UTC milliseconds. */
    static String where(int shard, long from, long to) {
        return "shard_key = " + shard + " and t_start >= " + text(from) + " and t_start < " + text(to);
    }

    private static String text(long time) {
        return "'" + Instant.ofEpochMilli(Math.clamp(time, FIRST, LAST - 1)) + "'::timestamptz";
    }

    /** All stays and moves. */
    Set<Object> told() throws SQLException {
        Timeline whole = read(FIRST, LAST);
        Set<Object> told = new HashSet<>(whole.stays());
        whole.moves().forEach(move -> told.add(move.untimed()));
        return told;
    }
}
