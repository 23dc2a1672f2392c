package datapunk.lake.store.timeline;

import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Fix;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.RowBytes;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.timeline.DeviceDays.Device;
import datapunk.lake.store.timeline.FillingRows.Filled;
import datapunk.lake.timeline.track.Filling;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.PersonalDevice.Source;
import datapunk.lake.timeline.track.Role;
import datapunk.lake.timeline.track.Track;
import datapunk.lake.timeline.track.TrackMerger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the fixes of an account as tracks, only the columns that they need. */
final class FixTracks {
    private static final String COLUMNS = "b.day,b.part::int,b.t,b.lon,b.lat,b.accuracy,b.speed,b.method,b.device";
    private static final double PER_METRE = 1000;

    private final Connection connection;
    private final int shard;
    /** The devices that completed the person's own; the first one has the number 1. */
    private final List<Device> others = new ArrayList<>();

    private final Map<Device, Integer> numbers = new HashMap<>();

    FixTracks(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /** The fixes of some days of a stream, by device, without detected activities. */
    Map<Long, Track> byDevice(long stream, Collection<Integer> days) throws SQLException {
        Map<Long, Track> tracks = new HashMap<>();
        String list = days.stream().map(String::valueOf).collect(Collectors.joining(","));
        var hidden = new HiddenFixes(connection, shard, Collections.min(days), Collections.max(days) + 1);
        CopyReader.read(
                connection,
                "select " + COLUMNS + ",null::bytea from block b where b.shard_key = " + shard + " and b.stream = "
                        + stream + " and b.day = any ('{" + list + "}'::int[]) order by b.day, b.part",
                row -> {
                    Block block = Block.read(row);
                    BitSet skipped = hidden.in(stream, block.day, block.part, block.times);
                    for (int i = 0; i < block.size(); i++) {
                        if (!skipped.get(i)) {
                            block.copy(i, tracks.computeIfAbsent(block.device(i), _ -> new Track(1)));
                        }
                    }
                });
        return tracks;
    }

    /** The person's track on some days. @param endDay the day after the last */
    Track own(int firstDay, int endDay) throws SQLException {
        return since(firstDay * Fix.DAY, endDay);
    }

    /** The person's track from a time on, UTC milliseconds. @param endDay the day after the last */
    Track since(long from, int endDay) throws SQLException {
        Track primary = new Track(1024);
        Map<Source, Track> completing = new HashMap<>();
        var hidden = new HiddenFixes(connection, shard, TimelineRows.day(from), endDay);
        CopyReader.read(
                connection,
                "select d.role,d.stream,d.device," + COLUMNS
                        + ",b.samples from device_day d join block b on b.shard_key = d.shard_key"
                        + " and b.stream = d.stream and b.day = d.day where (d.own or d.fills) and d.shard_key = "
                        + shard + " and d.day >= " + Math.floorDiv(from, Fix.DAY) + " and d.day < " + endDay
                        + " order by b.day, b.part",
                row -> {
                    Role role = Role.values()[row.int4()];
                    Device device = new Device(row.int8(), row.int8());
                    Track track = role == Role.PRIMARY
                            ? primary
                            : completing.computeIfAbsent(new Source(device.number(), role), _ -> trackOf(device));
                    Block block = Block.read(row);
                    BitSet skipped = hidden.in(device.stream(), block.day, block.part, block.times);
                    for (int i = 0; i < block.size(); i++) {
                        if (block.time(i) >= from && block.device(i) == device.id() && !skipped.get(i)) {
                            block.copy(i, track);
                        }
                    }
                });
        return TrackMerger.merge(primary, completing);
    }

    /** An empty track. A file may name any number of devices; those beyond the highest number share it. */
    private Track trackOf(Device device) {
        int number = numbers.computeIfAbsent(device, each -> {
            if (others.size() < Short.MAX_VALUE) {
                others.add(each);
            }
            return others.size();
        });
        return new Track(1, number);
    }

    /** Which times of a track that this object read another device than the person's own tells. */
    List<Filled> filled(Track track) {
        return Filling.of(track).stream()
                .map(f -> new Filled(f.start(), f.end(), others.get(f.device() - 1)))
                .toList();
    }

    /** One row of the table. Columns have one value for each fix, one for all, or none. */
    private record Block(
            int day,
            int part,
            int[] times,
            int[] lons,
            int[] lats,
            int[] accuracies,
            int[] speeds,
            int[] methods,
            long[] devices,
            ActivitySamples[] samples) {

        static Block read(RowBytes row) {
            int day = row.int4();
            int part = row.int4();
            int[] times = row.int4s(DayTable.NONE);
            return new Block(
                    day,
                    part,
                    times,
                    row.int4s(DayTable.NONE),
                    row.int4s(DayTable.NONE),
                    row.int4s(DayTable.NONE),
                    row.int4s(DayTable.NONE),
                    row.int4s(DayTable.NONE),
                    row.int8s(Fix.NO_DEVICE),
                    BlockRows.samples(row.bytes(), times.length));
        }

        int size() {
            return times.length;
        }

        long time(int fix) {
            return day * Fix.DAY + times[fix];
        }

        long device(int fix) {
            return devices.length == 0 ? Fix.NO_DEVICE : devices[devices.length == 1 ? 0 : fix];
        }

        private static int value(int[] column, int fix) {
            return column.length == 0 ? DayTable.NONE : column[column.length == 1 ? 0 : fix];
        }

        private static double metres(int[] column, int fix) {
            int value = value(column, fix);
            return value == DayTable.NONE ? Double.NaN : value / PER_METRE;
        }

        /** Appends a fix to a track; of several payloads under one key the first. */
        void copy(int fix, Track track) {
            long time = time(fix);
            int last = track.size() - 1;
            if (last >= 0 && track.time(last) == time && track.lon(last) == lons[fix] && track.lat(last) == lats[fix]) {
                return;
            }
            track.add(
                    time,
                    lons[fix],
                    lats[fix],
                    metres(accuracies, fix),
                    value(methods, fix) == PositioningMethod.CELL.code(),
                    metres(speeds, fix),
                    samples.length == 0 ? Motion.UNKNOWN : Motion.of(samples[fix]));
        }
    }
}
