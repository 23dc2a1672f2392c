package datapunk.lake.store.query.workout;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.scan.BlockScan;
import datapunk.lake.store.query.scan.CandidateBlocks;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.SeriesScan;
import datapunk.lake.store.query.scan.StoredPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the user's devices recorded during a workout. Each quantity comes from one device, so none is counted twice. */
public final class WorkoutRecording {
    /** Nothing is read for a longer workout, in milliseconds. */
    private static final long LONGEST = 7 * Fix.DAY;
    /** Denser recordings are thinned to about this many points for each device. */
    private static final int MOST_POINTS = 50_000;

    private record Device(String feed, long id) {}

    private final LakeSnapshot snapshot;
    private final Period period;
    private final List<String> sources;
    private List<TrackPoint> route = List.of();
    private List<Sample> heartRates = List.of();
    private Progress progress = Progress.NONE;

    private WorkoutRecording(LakeSnapshot snapshot, Period period, List<String> sources) {
        this.snapshot = snapshot;
        this.period = period;
        this.sources = sources;
    }

    /** Reads the period of a workout. The sources are the feeds that report it. */
    public static WorkoutRecording read(LakeSnapshot snapshot, ReportedWorkout reported, List<String> sources) {
        Period period = reported.period();
        var recording = new WorkoutRecording(snapshot, period, sources);
        if (period.to() - period.from() <= LONGEST) {
            recording.route = recording.readRoute();
            recording.heartRates = recording.readMeasurements(ObservationKind.HEART_RATE);
            recording.progress = Progress.along(recording.route, reported)
                    .or(() -> Progress.counted(recording.readMeasurements(ObservationKind.DISTANCE), reported))
                    .orElse(Progress.NONE);
        }
        return recording;
    }

    Period period() {
        return period;
    }

    List<TrackPoint> route() {
        return route;
    }

    List<Sample> heartRates() {
        return heartRates;
    }

    Progress progress() {
        return progress;
    }

    private List<TrackPoint> readRoute() {
        long step = 1 + ((period.to() - period.from()) / MOST_POINTS);
        Map<Device, List<TrackPoint>> routes = newDeviceMap();
        var days = new CandidateBlocks(snapshot, AreaFilter.EVERYWHERE, period).all();
        for (StoredPart part : BlockScan.parts(snapshot, days, period)) {
            String feed = snapshot.feeds().getOrDefault(part.key().stream(), "");
            // Only whole blocks have the attributes, which hold the device's own distance.
            FixTable table =
                    BlockScan.whole(snapshot, List.of(part), false).getFirst().table();
            for (int row = 0; row < table.size(); row++) {
                var points = routes.computeIfAbsent(new Device(feed, table.devices()[row]), _ -> new ArrayList<>());
                long time = table.time(row);
                if (period.contains(time)
                        && (points.isEmpty() || time - points.getLast().time() >= step)) {
                    points.add(TrackPoint.of(table, row));
                }
            }
        }
        return chooseDevice(routes);
    }

    /** A counter's measurement is at the end of the time that it covers. */
    private List<Sample> readMeasurements(ObservationKind kind) {
        Map<Device, List<Sample>> series = newDeviceMap();
        var parts = SeriesScan.parts(snapshot, kind, period.firstDay(), period.endDay(), period);
        SeriesScan.visitCounted(snapshot, kind, parts, day -> {
            MeasurementTable table = day.content();
            for (int row = 0; row < table.size(); row++) {
                long time = table.time(row) + (kind.isCounter() ? Math.max(0, table.interval(row)) : 0);
                if (period.contains(table.time(row)) && table.value(row) > 0) {
                    var samples = series.computeIfAbsent(
                            new Device(day.feed(), table.devices()[row]), _ -> new ArrayList<>());
                    if (samples.isEmpty() || time > samples.getLast().time()) {
                        samples.add(new Sample(time, table.value(row)));
                    }
                }
            }
        });
        return chooseDevice(series);
    }

    private static <T> Map<Device, List<T>> newDeviceMap() {
        return new TreeMap<>(Comparator.comparing(Device::feed).thenComparingLong(Device::id));
    }

    /** The device that recorded the most. One of the workout's own sources wins if it has at least a tenth of that. */
    private <T> List<T> chooseDevice(Map<Device, List<T>> devices) {
        Set<String> ofOthers =
                snapshot.ofOthers(devices.keySet().stream().map(Device::feed).toList());
        devices.entrySet()
                .removeIf(device -> ofOthers.contains(device.getKey().feed())
                        || device.getValue().size() < 2);
        return devices.entrySet().stream()
                .max(Comparator.comparingInt(device -> device.getValue().size()
                        * (sources.contains(device.getKey().feed()) ? 10 : 1)))
                .map(Map.Entry::getValue)
                .orElse(List.of());
    }
}
