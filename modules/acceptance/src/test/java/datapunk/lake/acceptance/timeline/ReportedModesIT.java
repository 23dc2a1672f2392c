package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.TimelineLists;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modes that sources report reach the timeline, also through the lake's own GPX export. */
@Tag("smoke")
class ReportedModesIT {
    private static final Instant START = Instant.parse("2024-05-11T09:00:00Z");
    private static final String STRAVA = """
            Activity ID,Activity Date,Activity Name,Activity Type,Activity Description,Elapsed Time,Distance,Filename
            1,"May 11, 2024, 9:00:00 AM",Morning,%s,,1800,6.0,activities/1.gpx
            """;

    private static LakeUnderTest lake;

    @TempDir
    private Path files;

    private final TimelineLists timeline = new TimelineLists(lake);
    private final List<String> imports = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = PackageLake.newAccount();
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoAll() {
        while (!imports.isEmpty()) {
            lake.client.undo(imports.removeLast());
        }
    }

    private void load(Path file) {
        imports.add(lake.load(file).getString("id"));
    }

    private void load(String name, String text) throws IOException {
        load(Files.writeString(files.resolve(name), text));
    }

    /** Six kilometres to the north in half an hour: a run, a slow ride or a bus in a jam. */
    private static String points(String format, int shiftSeconds, double lon) {
        return IntStream.rangeClosed(0, 360)
                .mapToObj(i -> String.format(
                        Locale.ROOT, format, 51.3 + i * 0.00015, lon, START.plusSeconds(5L * i + shiftSeconds)))
                .collect(Collectors.joining());
    }

    private static String gpx(String metadata, String fields, int shiftSeconds, double lon) {
        return "<gpx xmlns:osmand='o'><metadata>" + metadata + "</metadata><trk>" + fields + "<trkseg>"
                + points("<trkpt lat='%.6f' lon='%.6f'><time>%s</time></trkpt>", shiftSeconds, lon)
                + "</trkseg></trk></gpx>";
    }

    private static String gpx(String fields) {
        return gpx("", fields, 0, 12.3);
    }

    private static String tcx(String sport, String creator) {
        return "<TrainingCenterDatabase><Activities><Activity Sport='" + sport + "'><Id>" + START + "</Id><Lap><Track>"
                + points(
                        "<Trackpoint><Position><LatitudeDegrees>%.6f</LatitudeDegrees><LongitudeDegrees>%.6f"
                                + "</LongitudeDegrees></Position><Time>%s</Time></Trackpoint>",
                        0, 12.3)
                + "</Track></Lap><Creator><Name>" + creator + "</Name></Creator></Activity></Activities>"
                + "</TrainingCenterDatabase>";
    }

    /** The same six kilometres as a FIT ride. Field numbers are those of Garmin's FIT profile. */
    private Path fit(int manufacturer, int subSport) throws IOException {
        int start = (int) (START.getEpochSecond() - 631_065_600);
        var data = ByteBuffer.allocate(8192).position(12);
        data.put(HexFormat.of().parseHex("4000010000" + "03000100010284020284" + "0004"));
        data.putShort((short) manufacturer).putShort((short) 0);
        data.put(HexFormat.of().parseHex("4000010014" + "03fd0486000485010485"));
        for (int i = 0; i <= 360; i++) {
            data.put((byte) 0).putInt(start + 5 * i).putInt(semicircles(51.3 + i * 0.00015));
            data.putInt(semicircles(12.3));
        }
        data.put(HexFormat.of().parseHex("4000010012" + "04fd0486020486050100060100"));
        data.put((byte) 0).putInt(start + 1800).putInt(start).put((byte) 2).put((byte) subSport);
        int end = data.position();
        data.put(0, HexFormat.of().parseHex("0c203408" + "00000000" + "2e464954"));
        data.order(ByteOrder.LITTLE_ENDIAN).putInt(4, end - 12);
        return Files.write(files.resolve("ride.fit"), Arrays.copyOf(data.array(), end + 2));
    }

    private static int semicircles(double degrees) {
        return (int) Math.round(degrees / 180 * (1L << 31));
    }

    @Test
    void fitFilesFromZwiftOrWithAVirtualSportGiveNoMove() throws IOException {
        int garmin = 1;
        int road = 7;
        load(fit(garmin, road));
        assertEquals(List.of("cycle"), timeline.modes());
        int zwift = 260;
        int virtualActivity = 58;
        for (int[] marks : new int[][] {{zwift, road}, {garmin, virtualActivity}}) {
            undoAll();
            load(fit(marks[0], marks[1]));
            assertEquals(361, lake.client.summary().getInteger("fixes"));
            assertEquals(List.of(), timeline.moves());
        }
    }

    @Test
    void appleHealthSaysWhetherARouteWasIndoors() throws IOException {
        String export = """
                <?xml version="1.0" encoding="UTF-8"?>
                <HealthData locale="en_GB">
                 <Workout workoutActivityType="HKWorkoutActivityTypeCycling" sourceName="Watch"
                   startDate="2024-05-11 11:00:00 +0200" endDate="2024-05-11 11:30:00 +0200">
                  <MetadataEntry key="HKIndoorWorkout" value="%d"/>
                 </Workout>
                </HealthData>""";
        load("route.gpx", gpx(""));
        load("export.xml", export.formatted(0));
        assertEquals(List.of("cycle"), timeline.modes());
        lake.client.undo(imports.removeLast());
        load("export.xml", export.formatted(1));
        assertEquals(List.of(), timeline.moves());
    }

    @Test
    void theTypeOfATrackIsItsMode() throws IOException {
        load("bus.gpx", gpx("<type>Bus</type>"));
        assertEquals(List.of("bus"), timeline.modes());
        undoAll();
        load("osmand.gpx", gpx("<extensions><osmand:activity>tram</osmand:activity></extensions>", "", 0, 12.3));
        assertEquals(List.of("train"), timeline.modes());
        assertEquals("tram", timeline.moves().getFirst().getString("mode_detail"));
    }

    @Test
    void theSportOfAWorkoutIsItsMode() throws IOException {
        for (var sport : Map.of("Biking", "cycle", "Running", "run").entrySet()) {
            load("watch.tcx", tcx(sport.getKey(), "Forerunner"));
            assertEquals(List.of(sport.getValue()), timeline.modes());
            undoAll();
        }
    }

    @Test
    void aWorkoutFromAnotherImportSetsTheModeUntilItIsUndone() throws IOException {
        load("activities.csv", STRAVA.formatted("Walk"));
        assertEquals(List.of(), timeline.moves(), "a workout without positions is no move");
        undoAll();
        load("1.gpx", gpx(""));
        List<String> detected = timeline.modes();
        assertNotEquals(List.of("walk"), detected);
        load("activities.csv", STRAVA.formatted("Walk"));
        assertEquals(List.of("walk"), timeline.modes());
        lake.client.undo(imports.removeLast());
        assertEquals(detected, timeline.modes());
    }

    @Test
    void oneRideFromTwoAppsIsOneMove() throws IOException {
        load("one.gpx", gpx("<type>cycling</type>"));
        load("two.gpx", gpx("", "<type>Ride</type>", 2, 12.3002));
        assertEquals(List.of("cycle"), timeline.modes());
        assertEquals(6000, timeline.metres(), 300);
    }

    @Test
    void virtualRidesKeepTheirPointsAndGiveNoMove() throws IOException {
        load("1.gpx", gpx(""));
        assertEquals(1, timeline.moves().size());
        load("activities.csv", STRAVA.formatted("Virtual Ride"));
        load("zwift.tcx", tcx("Biking", "Zwift"));
        assertEquals(List.of(), timeline.moves());
        assertEquals(List.of(), timeline.list("carried"));
        assertEquals(722, lake.client.summary().getInteger("fixes"));
        lake.client.undo(imports.remove(1));
        assertEquals(List.of(), timeline.moves());
        lake.client.undo(imports.removeLast());
        assertEquals(1, timeline.moves().size());
    }

    @Test
    void googlesSubwayKeepsItsDistanceAndRoute() throws IOException {
        load("2024_MAY.json", """
                {"timelineObjects": [{"activitySegment": {"activityType": "IN_SUBWAY", "distance": 7400,
                  "startLocation": {"latitudeE7": 525000000, "longitudeE7": 134000000},
                  "endLocation": {"latitudeE7": 525500000, "longitudeE7": 134000000},
                  "duration": {"startTimestamp": "2024-05-11T09:00:00Z", "endTimestamp": "2024-05-11T09:15:00Z"},
                  "waypointPath": {"waypoints": [{"latE7": 525100000, "lngE7": 134300000},
                                                 {"latE7": 525400000, "lngE7": 134300000}]}}}]}""");
        assertEquals(List.of("train"), timeline.modes());
        assertEquals("subway", timeline.moves().getFirst().getString("mode_detail"));
        assertEquals(7400, timeline.metres());
        assertEquals(4, timeline.moves().getFirst().getJsonArray("path").size());
    }

    @Test
    @Tag("slow")
    void daysOfTheSampleSurviveTheRoundTripThroughGpx() throws IOException {
        Path sample = files.resolve("2019.zip");
        SampleTakeout.write(sample, Year.of(2019), Year.of(2019));
        load(sample);
        List<LocalDate> days = new ArrayList<>(List.of(LocalDate.parse("2019-10-12"), LocalDate.parse("2019-03-05")));
        for (String mode : List.of("plane", "train")) {
            days.add(LocalDate.parse(timeline.list("moves", "&from=2019-09-15&to=2019-11-15").stream()
                    .filter(move -> move.getString("mode").equals(mode))
                    .findFirst()
                    .orElseThrow()
                    .getString("start")
                    .substring(0, 10)));
        }
        assertRoundTrips(days);
    }

    @Test
    void daysOfARealTraceSurviveTheRoundTripThroughGpx() throws IOException {
        Path trace = Fixtures.folder().resolveSibling("cases/traces/mobilitynet-ios-3/Records.json");
        assumeTrue(Files.exists(trace), "no traces beside the fixtures");
        load(trace);
        assertRoundTrips(List.of(LocalDate.parse("2019-07-22"), LocalDate.parse("2019-07-24")));
    }

    private void assertRoundTrips(List<LocalDate> days) throws IOException {
        Map<String, List<JsonObject>> exported = new LinkedHashMap<>();
        for (LocalDate day : days) {
            String period = "&from=" + day + "&to=" + day.plusDays(1);
            exported.put(new LakeHttp(lake).text("/api/moves?format=gpx" + period), timeline.list("moves", period));
        }
        for (var day : exported.entrySet()) {
            undoAll();
            load("day.gpx", day.getKey());
            List<JsonObject> before = day.getValue();
            assertFalse(before.isEmpty());
            assertEquals(
                    modes(before), modes(timeline.moves()), before.getFirst().getString("start"));
            int metres =
                    before.stream().mapToInt(m -> m.getInteger("distance_m")).sum();
            assertEquals(
                    metres, timeline.metres(), 0.05 * metres, before.getFirst().getString("start"));
        }
    }

    private static List<String> modes(List<JsonObject> moves) {
        return moves.stream()
                .map(move -> move.getString("mode") + " " + move.getString("mode_detail", ""))
                .toList();
    }
}
