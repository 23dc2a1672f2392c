package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.DayToEdit.DATE;
import static datapunk.lake.acceptance.support.DayToEdit.at;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.DayToEdit;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SaveRace;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.LakeClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Excluded points, added stays and moves, notes and disabled modes through the API. */
@Tag("integrity")
@Tag("smoke")
class EditingIT {
    private static final List<String> PARTS = List.of("stays", "moves", "outliers", "notes");

    private static LakeUnderTest lake;

    private Path file;
    private LakeHttp http;
    private EditClient edits;
    private String imported;

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = LakeUnderTest.fresh(data);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void importTheDay(@TempDir Path folder) throws IOException {
        file = DayToEdit.csv(folder.resolve("day.csv"));
        lake.switchToNewAccount();
        http = new LakeHttp(lake);
        edits = new EditClient(lake.client);
        imported = http.upload(new Upload(file)).getString("id");
    }

    @Test
    void ofSimultaneousEditsOfOneVersionOnlyOneIsSaved() {
        var api = new ApiAccount(lake, lake.key());
        String circle = "{'name': 'Old', 'lon': 8, 'lat': 47, 'radius': 300}";
        String zone = json(201, api.send("POST", "/api/privacy-zones", circle)).getString("id");
        json(201, api.send("POST", "/api/geofences", circle));
        json(201, api.send("POST", "/api/live/devices", "{'name': 'Old'}"));
        edits.add(dayNote("Old"));
        String note = "{'corrections': [{'kind': 'set-note', 'subject': 'day', 'date': '" + DATE
                + "', 'text': 'New %d', 'seen': {'text': 'Old'}}]}";
        String name = "{'name': 'New %d', 'seen': {'name': 'Old'}}";
        for (List<String> request : List.of(
                List.of("POST", "/api/corrections", note),
                List.of("PATCH", "/api/geofences/old", name),
                List.of("PATCH", "/api/privacy-zones/" + zone, name),
                List.of("PATCH", "/api/live/devices/old", name),
                List.of("PUT", "/api/display-name", "{'displayName': 'New %d', 'seen': {'displayName': ''}}"))) {
            var race = SaveRace.run(
                    i -> api.send(request.get(0), request.get(1), request.get(2).formatted(i)));
            assertTrue(race.current().getMap().containsValue("New " + race.winner()), race::toString);
        }
        json(400, api.send("PATCH", "/api/geofences/old", "{'name': 'New', 'seen': {'nmae': 'Old'}}"));
    }

    private List<List<JsonObject>> shown() {
        return PARTS.stream().map(edits::all).toList();
    }

    private List<JsonObject> during(String part, String from, String to) {
        return edits.during(part, at(from), at(to));
    }

    private static JsonObject period(String kind, String from, String to) {
        return JsonObject.of("kind", kind, "start", at(from), "end", at(to));
    }

    private JsonObject exclusion(String from, String to) {
        List<JsonObject> points = edits.points(Instant.parse(at(from)), Instant.parse(at(to)), 1000);
        return JsonObject.of("kind", "exclude-points", "points", new JsonArray(points));
    }

    private static JsonObject dayNote(String text) {
        return JsonObject.of("kind", "set-note", "subject", "day", "date", DATE, "text", text);
    }

    private List<JsonObject> oneOfEach() {
        return List.of(
                exclusion("16:00", "18:00"),
                period("confirm-stay", "12:00", "13:00").put("lon", 12.4).put("lat", 51.45),
                period("add-move", "14:00", "15:00").put("mode", "cycle"),
                JsonObject.of("kind", "disable-mode", "mode", "car"),
                dayNote("<b>Swim</b>\n'; --"),
                JsonObject.of(
                        "kind",
                        "set-note",
                        "subject",
                        "place",
                        "lon",
                        DayToEdit.LON + 0.0005,
                        "lat",
                        DayToEdit.HOME,
                        "text",
                        "Key under the mat"),
                JsonObject.of(
                        "kind",
                        "set-note",
                        "subject",
                        "trip",
                        "first_day",
                        DATE,
                        "last_day",
                        "2024-07-20",
                        "text",
                        "Lakes"));
    }

    @Test
    void everyEditSurvivesAReimportAndCanBeUndone() throws IOException {
        var unedited = shown();
        assertEquals("car", during("moves", "07:05", "07:10").getFirst().getString("mode"));
        for (JsonObject correction : oneOfEach()) {
            String id = edits.add(correction);
            assertNotEquals(unedited, shown(), correction::encode);
            edits.undo(id);
            assertEquals(unedited, shown(), correction::encode);
        }
        oneOfEach().forEach(edits::add);
        assertEdited();

        lake.client.undo(imported);
        assertEquals(List.of(), edits.all("outliers"));
        http.upload(new Upload(file));
        assertEdited();
    }

    private void assertEdited() {
        assertEquals(List.of(), during("stays", "16:10", "18:00"));
        JsonObject excluded = during("outliers", "16:00", "18:00").getFirst();
        assertEquals(List.of("excluded", 61), List.of(excluded.getString("reason"), excluded.getInteger("points")));
        assertEquals(61, exclusion("16:00", "18:00").getJsonArray("points").size());

        assertEquals(51.45, during("stays", "12:10", "12:50").getFirst().getDouble("lat"));
        JsonObject added = during("moves", "14:10", "14:50").getFirst();
        assertEquals(
                List.of("cycle", at("14:00"), at("15:00")),
                Stream.of("mode", "start", "end").map(added::getString).toList());
        assertEquals(7_740, added.getInteger("distance_m"), 100);
        assertNotEquals("car", during("moves", "07:05", "07:10").getFirst().getString("mode"));

        List<JsonObject> notes = edits.all("notes");
        assertEquals(
                List.of("<b>Swim</b>\n'; --", "Key under the mat", "Lakes"),
                notes.stream().map(n -> n.getString("text")).toList());
        assertEquals(
                during("stays", "06:00", "06:10").getFirst().getJsonObject("place"),
                notes.get(1).getJsonObject("place"));
    }

    @Test
    void falsePointsAreKeptAndExplainedButNotCounted() {
        JsonObject outlier = edits.all("outliers").getFirst();
        assertEquals(
                List.of("jump", at("05:30"), at("05:35")),
                Stream.of("reason", "start", "end").map(outlier::getString).toList());
        assertEquals(6, outlier.getInteger("points"));
        assertEquals(JsonArray.of("Germany"), edits.all("years").getFirst().getJsonArray("countries"));
        assertEquals(List.of(), during("moves", "05:00", "06:50"));
    }

    @Test
    void undoingAnEditBringsBackTheTextBeforeAndADeletionLeavesNone() {
        edits.add(dayNote("First"));
        edits.undo(edits.add(dayNote("Second")));
        assertEquals("First", edits.all("notes").getFirst().getString("text"));
        assertEquals(List.of(), edits.during("notes", "2024-07-14", "2024-07-15"));
        edits.add(dayNote("Third"));
        edits.undo(edits.add(dayNote("")));
        assertEquals(List.of(), edits.all("notes"));
    }

    @Test
    void deletingAPeriodLeavesNoPositionInCorrectionsOrOutliers() {
        edits.add(exclusion("05:30", "06:00"));
        edits.add(exclusion("16:00", "18:00"));
        edits.add(period("add-move", "14:00", "15:00").put("mode", "cycle"));
        edits.add(dayNote("Kept"));
        lake.client.delete(Instant.parse(at("05:00")), Instant.parse(at("06:00")));
        lake.client.delete(Instant.parse(at("14:30")), Instant.parse(at("16:30")));

        String corrections = http.text("/api/corrections");
        Stream.of("-77.0", "add-move", at("16:29")).forEach(gone -> assertFalse(corrections.contains(gone), gone));
        List<JsonObject> outliers = edits.all("outliers");
        assertEquals(
                List.of(at("16:30")),
                outliers.stream().map(o -> o.getString("start")).toList());
        assertEquals(31, outliers.getFirst().getInteger("points"));
        assertEquals(1, edits.all("notes").size());
    }

    @Test
    void anotherAccountNeitherSeesNorUndoesEdits() {
        List<String> ids = oneOfEach().stream().map(edits::add).toList();
        var before = shown();
        String token = lake.createAccount();
        try (var client = new LakeClient(lake.request("/").build().uri(), token)) {
            var other = new EditClient(client);
            Stream.concat(PARTS.stream(), Stream.of("corrections"))
                    .forEach(part -> assertEquals(List.of(), other.all(part), part));
            for (String id : ids) {
                var undo = lake.request("/api/corrections/" + id)
                        .setHeader("Authorization", "Bearer " + token)
                        .DELETE();
                assertEquals(
                        "correction-unknown", new JsonObject(http.send(undo).body()).getString("code"));
            }
            other.add(dayNote(""));
            other.add(exclusion("05:00", "11:00"));
            other.add(period("confirm-stay", "08:00", "09:00").put("lon", 1).put("lat", 2));
            assertEquals(1, other.all("stays").size());
        }
        assertEquals(before, shown());
    }

    @Test
    void invalidEditsAreRefusedWithTheReasonAndChangeNothing() {
        JsonObject point = JsonObject.of("time", at("05:00"), "lon", 1, "lat", 2);
        Map<String, JsonObject> refused = Map.ofEntries(
                Map.entry("walking cannot be turned off", JsonObject.of("kind", "disable-mode", "mode", "walk")),
                Map.entry("mode must be", period("add-move", "11:00", "15:00").put("mode", "rocket")),
                Map.entry(
                        "later than start", period("add-move", "15:00", "11:00").put("mode", "car")),
                Map.entry("limit for walk", period("add-move", "14:50", "15:00").put("mode", "walk")),
                Map.entry(
                        "too short",
                        period("add-move", "12:00", "15:00").put("mode", "car").put("metres", 5)),
                Map.entry(
                        "metres must be",
                        period("add-move", "12:00", "15:00").put("mode", "car").put("metres", -5)),
                Map.entry(
                        "from must be",
                        period("add-move", "12:00", "15:00").put("mode", "car").put("from", "home")),
                Map.entry("points must be", JsonObject.of("kind", "exclude-points", "points", JsonArray.of())),
                Map.entry(
                        "1 to 10000",
                        JsonObject.of(
                                "kind", "exclude-points", "points", new JsonArray(Collections.nCopies(10_001, point)))),
                Map.entry(
                        "lat must be",
                        JsonObject.of(
                                "kind",
                                "exclude-points",
                                "points",
                                JsonArray.of(point.copy().put("lat", 91)))),
                Map.entry("at most 10000 characters", dayNote("x".repeat(10_001))),
                Map.entry("control characters", dayNote("a\0b")),
                Map.entry("date must be", dayNote("x").put("date", "2024-02-30")),
                Map.entry("subject must be", dayNote("x").put("subject", "year")));
        refused.forEach((reason, correction) -> {
            var response = http.post(
                    "/api/corrections", JsonObject.of("corrections", JsonArray.of(dayNote("Valid"), correction)));
            assertEquals(400, response.statusCode(), reason);
            assertTrue(response.body().contains(reason), response::body);
        });
        assertEquals(List.of(), edits.all("corrections"));
    }
}
