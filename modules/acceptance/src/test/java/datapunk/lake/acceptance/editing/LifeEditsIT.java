package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corrections of homes and trips, and what they must leave as it is. */
@Tag("integrity")
class LifeEditsIT {
    private static final String KIEL = "'first_day':'2021-05-05','last_day':'2021-05-07'";
    private static final String ZONES = "/api/privacy-zones";
    private static final List<String> DETECTED = List.of("2021-05-05 2", "2021-05-09 3");

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static GeofenceAccount owner;

    @BeforeAll
    static void start() throws IOException {
        lake = LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), folder.resolve("data"), Map.of());
        owner = new GeofenceAccount(lake, 1, lake.token());
        lake.load(TravelLife.write(folder));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoAll() {
        list(owner, "corrections")
                .forEach(edit -> owner.send("DELETE", "/api/corrections/" + edit.getString("id"), ""));
        assertEquals(DETECTED, listTrips(owner));
    }

    private static List<JsonObject> list(GeofenceAccount account, String part) {
        return EditClient.objects(account.get("/api/" + part).getJsonArray(part))
                .toList();
    }

    private static List<String> listTrips(GeofenceAccount account) {
        return list(account, "trips").stream()
                .map(trip -> trip.getString("name", trip.getString("first_day")) + " " + trip.getInteger("nights"))
                .toList();
    }

    private static String correct(GeofenceAccount account, int status, String fields) {
        var response = account.send("POST", "/api/corrections", "{'corrections':[{" + fields + "}]}");
        assertEquals(status, response.statusCode(), response.body());
        return response.body();
    }

    private static String run(String words) {
        return new LakeProgram(folder.resolve("data"), lake.database().url())
                .run(words.split(" ", -1))
                .out();
    }

    private static int countDaysAbroad() {
        return owner.get("/api/answers?operation=count&subject=days&place=abroad")
                .getJsonObject("answer")
                .getInteger("value");
    }

    @Test
    void aHomeCoversOtherYearsOnlyIfTheUserSaysSo() {
        assertTrue(run("edit home").startsWith("2021-05-01 to 2021-05-17"));
        assertEquals(0, countDaysAbroad());
        run("edit home set 52.52,13.40 --from 2010-01-01 --to 2015-12-31");
        assertTrue(run("edit home").startsWith("2010-01-01 to 2015-12-31  Berlin"));
        assertEquals("2013-06-01 1", listTrips(owner).getFirst());
        assertEquals(2, countDaysAbroad());
        assertTrue(owner.get(ZONES).encode().contains("\"lat\":52.52,"));
    }

    @Test
    void neitherAnUpgradeNorACorrectionChangesTheZoneOfAHome() {
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-01','to':'2021-05-17'}");
        JsonArray shown = link.view().getJsonArray("days");
        assertEquals(
                Set.of("Kiel", "Hamburg"),
                link.list("stays").stream().map(stay -> stay.getString("town")).collect(Collectors.toSet()));
        // A link that is older than a home has not stored its zone.
        lake.database().queryText("delete from privacy_zone where shard_key = 1 returning 1");
        JsonObject zones = owner.get(ZONES);

        // An overview of an earlier version is read until the timeline has been derived again.
        lake.database()
                .queryText("update timeline set overview = (overview::jsonb - 'homeCandidates')::text returning 1");
        assertEquals(zones, owner.get(ZONES));
        assertEquals(shown, link.view().getJsonArray("days"));

        run("edit home dismiss 53.866,10.687");
        assertEquals(List.of(), listTrips(owner));
        assertEquals(zones, owner.get(ZONES));
        assertEquals(shown, link.view().getJsonArray("days"));

        correct(owner, 201, "'kind':'set-home','lat':53.8663,'lon':10.687,'first_day':'2000-01-01'");
        assertEquals(zones, owner.get(ZONES));
        correct(owner, 201, "'kind':'set-home','lat':52.52,'lon':13.4,'first_day':'2000-01-01'");
        assertEquals(shown, link.view().getJsonArray("days"));
    }

    @Test
    void tripsAreEditedWithoutChangingLinksOrNotes() {
        ShareLink link = ShareLink.create(owner, "{'from':'2021-05-05','to':'2021-05-07'}");
        JsonArray shown = link.view().getJsonArray("days");
        correct(owner, 201, "'kind':'set-note','subject':'trip','text':'Windy'," + KIEL);
        assertEquals(
                0, owner.get("/api/search?q=regatta").getJsonArray("results").size());
        run("edit trip rename 2021-05-06 Regatta");
        run("edit trip merge 2021-05-06 2021-05-10");
        run("edit trip add 2021-05-14 2021-05-15 --title Camping");
        assertEquals(List.of("Regatta 7", "Camping 1"), listTrips(owner));
        for (String path : List.of(
                "search?q=regatta", "search?q=hamburg", "trips?format=csv", "answers?operation=first&subject=trips")) {
            String body = owner.send("GET", "/api/" + path, "").body();
            assertTrue(body.contains("Regatta"), body);
        }
        assertTrue(run("edit note --trip 2021-05-11").contains("Windy"));
        assertEquals(shown, link.view().getJsonArray("days"));
        assertFalse(link.view().encode().contains("Regatta"));

        run("edit trip dismiss 2021-05-08");
        assertEquals(List.of("Camping 1"), listTrips(owner));
        assertEquals(shown, link.view().getJsonArray("days"));
    }

    @Test
    void invalidEditsAreRefused() {
        Map.of(
                        "'name-trip'," + KIEL,
                        "name must",
                        "'merge-trips'," + KIEL,
                        "trip-not-detected",
                        "'dismiss-trip','first_day':'2021-05-01','last_day':'2021-05-02'",
                        "trip-not-detected",
                        "'add-trip','first_day':'2021-05-02','last_day':'2021-05-01'",
                        "last_day must",
                        "'add-trip','first_day':'2020-05-01','last_day':'2020-05-02'",
                        "trip-without-data",
                        "'set-home','lon':1,'lat':1",
                        "first_day must",
                        "'set-home','lon':1,'lat':91," + KIEL,
                        "lat must",
                        "'dismiss-home','lon':1,'lat':1",
                        "home-not-detected")
                .forEach((edit, reason) ->
                        assertTrue(correct(owner, 400, "'kind':" + edit).contains(reason), edit));
        assertEquals(List.of(), list(owner, "corrections"));
    }

    @Test
    void editsMoveWithAnExportAndLoseWhatIsDeleted() throws IOException, InterruptedException {
        correct(owner, 201, "'kind':'set-home','lat':53.866,'lon':10.687,'first_day':'2021-01-01'");
        correct(
                owner,
                201,
                "'kind':'set-home','lat':54.323,'lon':10.135,'first_day':'2000-01-01','last_day':'2001-01-01'");
        correct(owner, 201, "'kind':'add-trip','name':'Sailing'," + KIEL);
        correct(owner, 201, "'kind':'name-trip','name':'Regatta'," + KIEL);
        correct(owner, 201, "'kind':'name-trip','name':'Opera','first_day':'2021-05-09','last_day':'2021-05-12'");
        GeofenceAccount other = GeofenceAccount.join(lake, "other");
        correct(other, 400, "'kind':'dismiss-trip'," + KIEL);
        assertEquals(0, other.get(ZONES).getJsonArray("zones").size());

        Path export = Files.write(folder.resolve("export.zip"), new MediaLake(lake).bytes("/api/export"));
        run("import --account other " + export);
        Await.until("the trips are imported", () -> listTrips(other).equals(List.of("Regatta 2", "Opera 3")));

        correct(other, 201, "'kind':'delete','start':'2021-05-10T10:00:00Z','end':'2021-05-10T11:00:00Z'");
        assertEquals(List.of("Regatta 2", "Opera 3"), listTrips(other));
        correct(other, 201, "'kind':'delete','start':'2021-05-05T06:00:00Z','end':'2021-05-07T18:00:00Z'");
        String left = list(other, "corrections") + other.get("/api/life").encode() + other.get(ZONES);
        List.of("Sailing", "Regatta", "54.323").forEach(gone -> assertFalse(left.contains(gone), gone));
        assertEquals(
                List.of("delete", "delete", "name-trip", "add-trip", "set-home"),
                list(other, "corrections").stream()
                        .map(made -> made.getJsonObject("correction").getString("kind"))
                        .toList());
        assertEquals(5, list(owner, "corrections").size());
    }
}
