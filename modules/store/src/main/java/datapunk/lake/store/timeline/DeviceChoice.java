package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.timeline.DeviceDays.Device;
import datapunk.lake.store.timeline.DeviceDays.Row;
import datapunk.lake.timeline.track.PersonalDevice;
import datapunk.lake.timeline.track.PersonalDevice.Source;
import datapunk.lake.timeline.track.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Chooses the sources of each day and stores their roles. */
record DeviceChoice(Connection connection, int shard) {
    /** Chooses among all rows of an account. @return the days on which a role changed */
    TreeSet<Integer> update(List<Row> rows) throws SQLException {
        Map<Integer, List<Source>> chosen = choose(rows);
        List<Row> changed = new ArrayList<>();
        for (Row row : rows) {
            Optional<Role> role = chosen.getOrDefault(row.day().day(), List.of()).stream()
                    .filter(source -> source.device() == row.day().device())
                    .map(Source::role)
                    .findFirst();
            if (!role.equals(row.role())) {
                changed.add(new Row(row.device(), row.day(), role));
            }
        }
        store(changed);
        return new TreeSet<>(changed.stream().map(row -> row.day().day()).toList());
    }

    private Map<Integer, List<Source>> choose(List<Row> rows) throws SQLException {
        Set<Long> ownStreams = new HashSet<>(VirtualActivities.WORKOUT_FILES);
        CopyReader.read(
                connection,
                "select id from stream where feed like 'live.%' and shard_key = " + shard,
                row -> ownStreams.add(row.int8()));
        Set<Long> claimed = new HashSet<>();
        rows.stream()
                .filter(row -> ownStreams.contains(row.device().stream()))
                .forEach(row -> claimed.add(row.day().device()));
        Map<Integer, List<Source>> chosen =
                new HashMap<>(PersonalDevice.choose(rows.stream().map(Row::day).toList(), claimed)
                        .byDay());
        for (Correction correction : new CorrectionRows(connection, shard).all()) {
            if (correction instanceof CarryDevice carried) {
                var device = new Device(Hash64.of(carried.source()), HexFormat.fromHexDigitsToLong(carried.device()));
                rows.stream()
                        .filter(row ->
                                row.device().equals(device) && isIn(row.day().day(), carried))
                        .forEach(
                                row -> chosen.put(row.day().day(), List.of(new Source(device.number(), Role.PRIMARY))));
            }
        }
        return chosen;
    }

    private static boolean isIn(int day, CarryDevice carried) {
        return (day + 1) * Fix.DAY > carried.start() && day * Fix.DAY < carried.end();
    }

    private void store(List<Row> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        Object[] days = rows.stream().map(row -> row.day().day()).toArray();
        Object[] streams = rows.stream().map(row -> row.device().stream()).toArray();
        Object[] devices = rows.stream().map(row -> row.device().id()).toArray();
        Object[] roles = rows.stream()
                .map(row -> row.role().map(Role::ordinal).orElse(-1))
                .toArray();
        new Statements(connection, DeviceChoice.class)
                .update(
                        "used_days",
                        connection.createArrayOf("int", days),
                        connection.createArrayOf("bigint", streams),
                        connection.createArrayOf("bigint", devices),
                        connection.createArrayOf("int", roles),
                        shard);
    }
}
