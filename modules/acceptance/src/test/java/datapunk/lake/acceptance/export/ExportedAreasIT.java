package datapunk.lake.acceptance.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The privacy zones and geofences of an export arrive in the account that imports it. */
@Tag("integrity")
class ExportedAreasIT {
    private static final String ZONES = "/api/privacy-zones";
    private static final String CLINIC = "{'name':'Clinic','lon':12.37,'lat':51.34,'radius':300}";

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static GeofenceAccount source;
    private static Path export;

    private final GeofenceAccount target = GeofenceAccount.join(lake, "Member " + UUID.randomUUID());

    @BeforeAll
    static void start() throws Exception {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        source = new GeofenceAccount(lake, 1, lake.token());
        lake.load(Files.writeString(
                folder.resolve("points.csv"),
                IntStream.range(10, 60)
                        .mapToObj(minute -> "2021-05-03T10:" + minute + ":00Z,51.34,12.37\n")
                        .collect(Collectors.joining("", "time,latitude,longitude\n", ""))));
        assertEquals(1, countSharedStays(source));
        source.send("POST", ZONES, CLINIC);
        source.addGeofence(CLINIC);
        source.addGeofence(
                "{'name':'Fiji','type':'Polygon','coordinates':[[[179,-17],[-179,-17],[-179,-16],[179,-17]]]}");
        export = ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static int countSharedStays(GeofenceAccount account) {
        return ShareLink.create(account, "{'from':'2021-05-03'}").list("stays").size();
    }

    private JsonObject upload(Path file) throws IOException {
        lake.switchTo(target.token());
        return new LakeHttp(lake).upload(new LakeHttp.Upload(file));
    }

    /** Imports a file of zones as release 0fbe4160 wrote it. */
    private String uploadZone(String zone) throws IOException {
        String text = ("{'lake_export':{'version':1,'content':'derived'}}\n" + zone + "\n").replace('\'', '"');
        var trailer = JsonObject.of(
                "lake_export",
                JsonObject.of("lines", 1, "sha256", new Sha256().add(text).hex()));
        return upload(Files.writeString(folder.resolve("privacy-zones.ndjson"), text + trailer + "\n"))
                .encode();
    }

    private static List<String> describe(JsonArray areas, String... fields) {
        return areas.stream()
                .map(area ->
                        Stream.of(fields).map(((JsonObject) area)::getString).collect(Collectors.joining(" ")))
                .toList();
    }

    private List<String> listZones() {
        return describe(target.get(ZONES).getJsonArray("zones"), "name", "radius", "enabled", "home");
    }

    private static List<String> listGeofences(GeofenceAccount account) {
        return describe(account.get("/api/geofences").getJsonArray("geofences"), "id", "name", "radius", "geometry");
    }

    @Test
    void aLinkWithholdsTheSameStayAndARepeatedImportAddsNothing() throws IOException {
        String id = upload(export).getString("id");
        assertEquals(1, target.get("/api/stays").getJsonArray("stays").size());
        assertEquals(0, countSharedStays(target));

        lake.client.undo(id);
        assertFalse(upload(export).encode().contains("These differ"));
        assertEquals(List.of("Clinic 300 true false"), listZones());
        assertEquals(listGeofences(source), listGeofences(target));
    }

    @Test
    void theAccountKeepsItsOwnAndTheReportSaysSo() throws IOException {
        target.send("POST", ZONES, CLINIC.replace("300", "900"));
        target.addGeofence(CLINIC.replace("300", "900"));
        target.addGeofence("{'id':'fiji','name':'Other','lon':1,'lat':1}");

        String report = upload(export).encode();

        assertEquals(3, report.split("which were kept: Clinic", -1).length, report);
        assertEquals(List.of("Clinic 900 true false"), listZones());
        assertEquals(
                List.of("Clinic 900.0", "Fiji null", "Other 100.0"),
                describe(target.get("/api/geofences").getJsonArray("geofences"), "name", "radius"));
    }

    @Test
    void aRereadAddsAZoneOnlyIfTheEarlierReleaseHadLeftItOut() throws IOException {
        String id = new JsonObject(uploadZone("{'name':'Clinic','lon':12.37,'lat':51.34,'radius':300,'enabled':true}"))
                .getString("id");
        String own = " where shard_key = " + lake.readAccountId();
        lake.database().execute("delete from privacy_zone" + own);
        for (int masking : List.of(4, 3)) {
            assertEquals(List.of(), listZones());
            lake.database().execute("update reading set reader_version = 0, masking = " + masking + own);
            id = lake.awaitEnd(lake.client.reread(id, false, List.of())).getString("id");
        }
        assertEquals(List.of("Clinic 300 true false"), listZones());
    }

    @Test
    void theHomeInAReleasedExportIsAddedButNeverTurnedOff() throws IOException {
        String home = "{'name':'','lon':13.4,'lat':52.5,'radius':800,'enabled':true}";
        uploadZone(home);
        assertTrue(uploadZone(home.replace("true", "false")).contains("kept: the zone of a home"));
        assertTrue(uploadZone(home.replace("52.5", "91")).contains("Line 2 is invalid"));
        assertEquals(List.of(" 800 true true"), listZones());
    }
}
