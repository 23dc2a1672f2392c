package datapunk.lake.acceptance.geofences;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.DayToEdit;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lake geofences} and {@code lake family} against a running lake. Each test acts for accounts of its own. */
@Tag("integrity")
class GeofenceCommandIT {
    private static final String SQUARE = """
            {"type":"FeatureCollection","features":[{"type":"Feature","properties":{"name":"Drawn"},
             "geometry":{"type":"Polygon","coordinates":[[[1,1],[2,1],[2,2],[1,2],[1,1]]]}}]}""";

    private static LakeUnderTest lake;
    private static LakeProgram program;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() {
        Path data = folder.resolve("data");
        lake = LakeUnderTest.fresh(data);
        program = new LakeProgram(data, lake.database().url());
    }

    @AfterAll
    static void stop() {
        program.close();
        lake.close();
    }

    private static CommandResult run(String words) {
        CommandResult result = program.run(words.split(" "));
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    private static void assertPrints(String words, String expected) {
        String out = run(words).out();
        assertTrue(out.contains(expected), out);
    }

    private static void assertFails(String words, String expected) {
        CommandResult result = program.run(words.split(" "));
        assertEquals(1, result.code(), result::toString);
        assertTrue(result.err().contains(expected), result::toString);
    }

    private static void sendPoint(String account, String query) {
        String key = run("devices add Phone --json --account " + account).json().getString("key");
        assertEquals(
                200, new MemberLake(lake).send(key, "POST", "/in?" + query, "").statusCode());
    }

    @Test
    void aCircleIsAddedChangedAndRemoved() {
        new MemberLake(lake).add("Cleo");
        String geofences = "geofences --account Cleo ";
        assertPrints(geofences, "No geofences yet.");
        assertPrints(
                geofences + "add Opera --at -33.8568,-151.2153 --radius 250",
                "Added opera: Opera (250 m around -33.85680,-151.21530)");
        assertFails(geofences + "add Opera --at 1,2", "Opera");
        sendPoint("Cleo", "lat=-33.8568&lon=-151.2153");
        assertPrints(geofences + "list", "inside: Phone");
        assertPrints(geofences + "show OPERA", "Phone has been inside since 20");

        assertPrints(geofences + "change opera --name Hall\u202e --radius 50", "opera: Hall? (50 m around");
        CommandResult listed = run(geofences + "--json");
        assertFalse(listed.out().contains("\u202e"), listed::out);
        assertEquals(
                "Hall\u202e",
                listed.json().getJsonArray("geofences").getJsonObject(0).getString("name"));

        assertFails("geofences remove opera", "No geofence has the ID or name \"opera\".");
        assertPrints(geofences + "remove opera --yes", "Removed opera");
        assertFails(geofences + "show opera", "geofences --account Cleo");
    }

    @Test
    void geoJsonComesFromAFileOrStandardInputAndTheExportIsAcceptedAgain() throws IOException {
        List.of("Dana", "Emil").forEach(new MemberLake(lake)::add);
        String geofences = "geofences --account Dana ";
        Path file = Files.writeString(folder.resolve("area.geojson"), SQUARE);
        assertPrints(geofences + "add Field --file " + file, "Added field: Field (polygon from 1.0");
        run(geofences + "add Well --at 5,6 --radius 20");
        String exported = run(geofences + "export").out();

        InputStream terminal = System.in;
        System.setIn(new ByteArrayInputStream(exported.getBytes(UTF_8)));
        try {
            run("geofences add --file - --account Emil");
        } finally {
            System.setIn(terminal);
        }
        assertEquals(run(geofences).out(), run("geofences --account Emil").out());

        assertPrints(geofences + "change Well --file " + file, "well: Well (polygon from 1.0");
        Files.writeString(file, SQUARE.replace("[2,1],[2,2]", "[2,2],[2,1]"));
        assertFails(geofences + "add --file " + file, "crosses or overlaps itself near");
        Files.writeString(file, "<gpx/>");
        assertFails(geofences + "add --file " + file, "is not GeoJSON");
        assertFails(geofences + "add --file " + folder.resolve("missing"), "does not exist");
    }

    @Test
    void aGeofenceAroundAPlaceHasTheVisitsFromBeforeItWasAdded() {
        lake.load(DayToEdit.csv(folder.resolve("day.csv")));
        JsonObject work = new EditClient(lake.client)
                .all("places").stream()
                        .filter(place -> Math.abs(place.getDouble("lat") - DayToEdit.WORK) < 0.001
                                && Math.abs(place.getDouble("lon") - DayToEdit.LON) < 0.001)
                        .findAny()
                        .orElseThrow();
        assertPrints(
                "geofences add Work --radius 80 --place " + work.getString("id"),
                "Added work: Work (80 m around 51.43");
        assertFails("geofences add --place Nowhere", "No place is named");

        String visits = "geofences visits Work --zone Europe/Berlin ";
        assertPrints(visits + "--to " + DayToEdit.DATE, "1 visit, 3 h 4");
        assertPrints(visits, DayToEdit.DATE + " 09:1");
        assertPrints(visits + "--from 2024-07-14", "No visits.");
    }

    @Test
    void membersSeeEachOtherOnlyWhileBothHaveJoined() {
        List.of("Anna", "Ben").forEach(new MemberLake(lake)::add);
        sendPoint("Ben", "lat=-12.05&lon=-77.04&batt=80");
        assertFails("family join --device phone --account Anna", "Device not found");
        assertPrints("family join --device phone --account Ben", "Nobody else has joined yet.");
        assertPrints("family --account Anna", "Join with: ./lake family join --account Anna");
        assertPrints("family join --account Anna", "Anna (you)  no position yet");
        Await.until(
                "Anna sees Ben",
                () -> run("family --account Anna")
                        .out()
                        .matches("(?s).*Ben +-12.05000,-77.04000 +\\d+ \\w+ ago +battery 80%.*"));
        assertFalse(run("family leave --json --account Ben").json().getBoolean("sharing"));
        assertFalse(run("family show --account Anna").out().contains("Ben"));
    }
}
