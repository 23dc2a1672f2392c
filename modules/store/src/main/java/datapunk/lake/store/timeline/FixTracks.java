package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.store.timeline.DeviceDays.Device;
import datapunk.lake.store.timeline.FillingRows.Filled;
import datapunk.lake.timeline.track.Filling;
import datapunk.lake.timeline.track.PersonalDevice.Source;
import datapunk.lake.timeline.track.Role;
import datapunk.lake.timeline.track.Track;
import datapunk.lake.timeline.track.TrackMerger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the fixes of an account as tracks, only the columns that they need. */
final class FixTracks {
    /** An eighth of the default heap, enough for nearly three million fixes. */
    private static final long MOST_CACHED_BYTES = 32 << 20;

    private final Connection connection;
    private final int shard;
    /** The devices that completed the person's own; the first one has the number 1. */
    private final List<Device> others = new ArrayList<>();

    private final Map<Device, Integer> numbers = new HashMap<>();

    /** All pieces of the days before {@link #cachedEnd}, in order. */
    private final List<Piece> cached = new ArrayList<>();

    private int cachedEnd = Integer.MIN_VALUE;

    private record Piece(Role role, Device device, PackedFixes fixes) {}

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
                "select " + PackedFixes.COLUMNS + ",null::bytea from block b where b.shard_key = " + shard
                        + " and b.stream = " + stream + " and b.day = any ('{" + list + "}'::int[])"
                        + " order by b.day, b.part",
                row -> PackedFixes.read(row, stream, hidden)
                        .forEach((device, fixes) ->
                                fixes.appendTo(tracks.computeIfAbsent(device, _ -> new Track(1)), Long.MIN_VALUE)));
        return tracks;
    }

    /**
     * Keeps the first days in memory, as many as fit, for a derivation that reads all days several times.
     *
     * @param ends ascending days after which to check whether more fit
     */
    void cache(List<Integer> ends) throws SQLException {
        dropCache();
        long bytes = 0;
        for (int i = 0; i < ends.size() && bytes < MOST_CACHED_BYTES; i++) {
            for (Piece piece : read(Math.max(cachedEnd, TimelineRows.FIRST_DAY), ends.get(i))) {
                cached.add(piece);
                bytes += piece.fixes.bytes();
            }
            cachedEnd = ends.get(i);
        }
    }

    void dropCache() {
        cached.clear();
        cachedEnd = Integer.MIN_VALUE;
    }

    /** The person's track on some days. @param endDay the day after the last */
    Track own(int firstDay, int endDay) throws SQLException {
        return since(firstDay * Fix.DAY, endDay);
    }

    /** The person's track from a time on, UTC milliseconds. @param endDay the day after the last */
    Track since(long from, int endDay) throws SQLException {
        int firstDay = TimelineRows.day(from);
        List<Piece> pieces = new ArrayList<>(cached);
        pieces.removeIf(piece -> piece.fixes.day() < firstDay || piece.fixes.day() >= endDay);
        if (endDay > cachedEnd) {
            pieces.addAll(read(Math.max(firstDay, cachedEnd), endDay));
        }
        Track primary = new Track(1024);
        Map<Source, Track> completing = new HashMap<>();
        for (Piece piece : pieces) {
            Track track = piece.role == Role.PRIMARY
                    ? primary
                    : completing.computeIfAbsent(
                            new Source(piece.device.number(), piece.role), _ -> trackOf(piece.device));
            piece.fixes.appendTo(track, from);
        }
        return TrackMerger.merge(primary, completing);
    }

    private List<Piece> read(int firstDay, int endDay) throws SQLException {
        List<Piece> pieces = new ArrayList<>();
        var hidden = new HiddenFixes(connection, shard, firstDay, endDay);
        CopyReader.read(
                connection,
                "select d.role,d.stream,d.device," + PackedFixes.COLUMNS
                        + ",b.samples from device_day d join block b on b.shard_key = d.shard_key"
                        + " and b.stream = d.stream and b.day = d.day where (d.own or d.fills) and d.shard_key = "
                        + shard + " and d.day >= " + firstDay + " and d.day < " + endDay + " order by b.day, b.part",
                row -> {
                    Role role = Role.values()[row.int4()];
                    Device device = new Device(row.int8(), row.int8());
                    PackedFixes fixes =
                            PackedFixes.read(row, device.stream(), hidden).get(device.id());
                    if (fixes != null) {
                        pieces.add(new Piece(role, device, fixes));
                    }
                });
        return pieces;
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
}
