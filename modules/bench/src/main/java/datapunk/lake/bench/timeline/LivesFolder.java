package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.bench.timeline.KnownLife.KnownStay;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.records.RecordsReader;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.PositioningMethod;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads lives that were made elsewhere: folders with a {@code Records.json} and a {@code truth.json} such as
 *
 * <pre>{"stays": [{"start": "2019-05-01T08:00:00Z", "end": "…", "lon": 12.5, "lat": 55.7, "radius": 60}],
 *  "trips": [{"start": "…", "end": "…", "mode": "bus", "distance_m": 4200}]}</pre>
 *
 * Times may also be seconds or milliseconds since 1970.
 */
final class LivesFolder {
    private static final String TRUTH = "truth.json";
    private static final double HOUSE = 100;

    private LivesFolder() {}

    /** All lives in a folder and the folders in it. */
    static Stream<KnownLife> lives(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> found = files.filter(f -> f.getFileName().toString().equals(TRUTH))
                    .sorted()
                    .toList();
            if (found.isEmpty()) {
                throw new IOException("No " + TRUTH + " in " + folder + ".");
            }
            return found.stream().map(LivesFolder::life);
        }
    }

    private static KnownLife life(Path truth) {
        Path folder = truth.toAbsolutePath().resolveSibling("");
        try (Stream<Path> files = Files.walk(folder)) {
            Path records = files.filter(f -> f.getFileName().toString().equals("Records.json"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("No Records.json in " + folder + "."));
            JsonObject life = new JsonObject(Files.readString(truth));
            return new KnownLife(
                    folder.getFileName().toString(),
                    objects(life, "stays").map(LivesFolder::stay).toList(),
                    Stream.concat(objects(life, "trips"), objects(life, "moves"))
                            .map(LivesFolder::move)
                            .sorted(Comparator.comparingLong(KnownMove::start))
                            .toList(),
                    devices(records));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<JsonObject> objects(JsonObject life, String name) {
        return life.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast);
    }

    private static KnownStay stay(JsonObject stay) {
        double radius = number(stay, HOUSE, "radius", "radius_m");
        return new KnownStay(
                time(stay.getValue("start")),
                time(stay.getValue("end")),
                number(stay, Double.NaN, "lon", "lng", "longitude"),
                number(stay, Double.NaN, "lat", "latitude"),
                radius,
                String.valueOf(stay.getValue("place")));
    }

    private static KnownMove move(JsonObject move) {
        return new KnownMove(
                time(move.getValue("start")),
                time(move.getValue("end")),
                modes(move.getString("mode", "")),
                number(move, 0, "distance_m", "metres", "meters", "distance"));
    }

    private static double number(JsonObject object, double otherwise, String... names) {
        for (String name : names) {
            if (object.getValue(name) instanceof Number number) {
                return number.doubleValue();
            }
        }
        return otherwise;
    }

    private static long time(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue() < 1e11 ? Math.round(number.doubleValue() * 1000) : number.longValue();
        }
        return OffsetDateTime.parse(value.toString()).toInstant().toEpochMilli();
    }

    private static Set<TravelMode> modes(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "walk", "walking", "foot", "on_foot", "hike", "hiking" -> EnumSet.of(TravelMode.WALK);
            case "run", "running" -> EnumSet.of(TravelMode.RUN);
            case "cycle", "cycling", "bike", "bicycle" -> EnumSet.of(TravelMode.CYCLE);
            case "car", "drive", "driving", "taxi" -> EnumSet.of(TravelMode.CAR);
            case "bus" -> EnumSet.of(TravelMode.BUS);
            case "tram" -> EnumSet.of(TravelMode.BUS, TravelMode.TRAIN);
            case "train", "rail", "metro", "subway" -> EnumSet.of(TravelMode.TRAIN);
            case "ferry", "boat", "ship" -> EnumSet.of(TravelMode.FERRY);
            case "plane", "flight", "fly", "flying" -> EnumSet.of(TravelMode.PLANE);
            default -> EnumSet.noneOf(TravelMode.class);
        };
    }

    private static Map<Long, Track> devices(Path records) throws IOException {
        List<PositionRecord> positions = new ArrayList<>();
        try (InputStream bytes = Files.newInputStream(records)) {
            new RecordsReader().read(Content.of(bytes), new Positions(positions));
        }
        positions.sort(Comparator.comparingLong(PositionRecord::time));
        Map<Long, Track> devices = new HashMap<>();
        for (PositionRecord p : positions) {
            long device = p.device() == null ? 0 : p.device().hashCode();
            devices.computeIfAbsent(device, d -> new Track(positions.size()))
                    .add(
                            p.time(),
                            (int) Math.round(p.lonE9() / 100.0),
                            (int) Math.round(p.latE9() / 100.0),
                            p.measurements().accuracy(),
                            PositioningMethod.ofWord(p.method()) == PositioningMethod.CELL,
                            p.measurements().speed(),
                            Motion.of(p.samples()));
        }
        return devices;
    }

    /** Keeps the positions that a reader finds. */
    private record Positions(List<PositionRecord> found) implements Sink {
        @Override
        public void record(SourceRecord record) {
            if (record instanceof PositionRecord position) {
                found.add(position);
            }
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {}

        @Override
        public void partial(String why) {}
    }
}
