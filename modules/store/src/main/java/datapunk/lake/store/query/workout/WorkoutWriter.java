package datapunk.lake.store.query.workout;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a recording as JSON, reduced to what a map and a chart can show. */
public final class WorkoutWriter {
    private static final int ROUTE_POINTS = 2000;
    private static final int CURVE_POINTS = 300;
    /** The speed over fewer milliseconds is mostly noise. */
    private static final long SHORTEST_WINDOW = 20_000;

    private WorkoutWriter() {}

    /** Writes the fields of the route, the curves, and the splits of this many metres. */
    public static void write(JsonGenerator out, WorkoutRecording recording, double splitMetres) throws IOException {
        long window = 1 + ((recording.period().to() - recording.period().from()) / CURVE_POINTS);
        List<Sample> altitudes = recording.route().stream()
                .filter(point -> !Double.isNaN(point.altitude()))
                .map(point -> new Sample(point.time(), point.altitude()))
                .toList();
        writeRoute(out, recording.route());
        writeCurve(out, "speed", recording.progress().speeds(Math.max(window, SHORTEST_WINDOW)));
        writeCurve(out, "heartRate", average(recording.heartRates(), window));
        writeCurve(out, "altitude", average(altitudes, window));
        var highest = recording.heartRates().stream().mapToDouble(Sample::value).max();
        if (highest.isPresent()) {
            out.writeNumberField("maxHeartRate", highest.getAsDouble());
        }
        writeSplits(out, recording.progress().split(splitMetres), recording.heartRates());
    }

    private static void writeRoute(JsonGenerator out, List<TrackPoint> route) throws IOException {
        int every = Math.ceilDiv(route.size(), ROUTE_POINTS);
        out.writeArrayFieldStart("route");
        for (int i = 0; i < route.size(); i++) {
            if (i % every == 0 || i == route.size() - 1) {
                out.writeStartArray();
                out.writeNumber(route.get(i).time());
                out.writeNumber(route.get(i).lon());
                out.writeNumber(route.get(i).lat());
                out.writeEndArray();
            }
        }
        out.writeEndArray();
    }

    private static List<Sample> average(List<Sample> samples, long window) {
        Map<Long, List<Sample>> windows = samples.stream()
                .collect(Collectors.groupingBy(sample -> sample.time() / window, TreeMap::new, Collectors.toList()));
        return windows.values().stream()
                .map(some -> new Sample(
                        (some.getFirst().time() + some.getLast().time()) / 2,
                        some.stream().mapToDouble(Sample::value).average().orElseThrow()))
                .toList();
    }

    private static void writeCurve(JsonGenerator out, String name, List<Sample> samples) throws IOException {
        out.writeArrayFieldStart(name);
        for (Sample sample : samples) {
            out.writeStartArray();
            out.writeNumber(sample.time());
            out.writeNumber(round(sample.value()));
            out.writeEndArray();
        }
        out.writeEndArray();
    }

    /** Watches record more often when something changes, so each heart rate is weighted by the time before it. */
    private static void writeSplits(JsonGenerator out, List<Progress.Split> splits, List<Sample> heartRates)
            throws IOException {
        long heaviest = Math.max(10_000, 3 * Sample.medianInterval(heartRates));
        int next = 0;
        out.writeArrayFieldStart("splits");
        for (Progress.Split split : splits) {
            double sum = 0;
            long weights = 0;
            for (; next < heartRates.size() && heartRates.get(next).time() <= split.end(); next++) {
                Sample rate = heartRates.get(next);
                long since = rate.time()
                        - (next == 0 ? split.start() : heartRates.get(next - 1).time());
                long weight = rate.time() < split.start() ? 0 : Math.min(since, heaviest);
                sum += rate.value() * weight;
                weights += weight;
            }
            out.writeStartObject();
            out.writeNumberField("start", split.start());
            out.writeNumberField("end", split.end());
            out.writeNumberField("meters", round(split.metres()));
            out.writeNumberField("seconds", round(split.seconds()));
            if (weights > 0) {
                out.writeNumberField("averageHeartRate", round(sum / weights));
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static double round(double value) {
        return Math.rint(value * 1000) / 1000;
    }
}
