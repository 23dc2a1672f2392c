package datapunk.lake.app.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.e2e.LakeHttp.Upload;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports are complete, and the lake recognises its own. */
class ExportIT {
    private static LakeUnderTest lake;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = LakeUnderTest.fresh(data);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void createAccount() {
        lake.switchToNewAccount();
    }

    private static JsonObject upload(Path file) throws IOException {
        return new LakeHttp(lake).upload(new Upload(file));
    }

    @Test
    void theModeDetailIsExportedAfterTheReleasedColumns() throws Exception {
        Path ride = Files.writeString(folder.resolve("ride.gpx"), """
                <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1"><trk><type>subway</type><trkseg>
                <trkpt lat="52.480" lon="13.43"><time>2025-12-05T08:00:00Z</time></trkpt>
                <trkpt lat="52.490" lon="13.42"><time>2025-12-05T08:02:00Z</time></trkpt>
                <trkpt lat="52.499" lon="13.41"><time>2025-12-05T08:04:00Z</time></trkpt>
                </trkseg></trk></gpx>""");
        var http = new LakeHttp(lake);
        upload(ride);
        List<String> csv = http.text("/api/moves?format=csv").lines().toList();
        assertEquals(
                "duration_s,from.name,from.lon,from.lat,to.name,to.lon,to.lat,from.town,to.town,start_zone,mode_detail",
                csv.getFirst().substring(csv.getFirst().indexOf("duration_s")));
        assertEquals(
                "240,Neukölln,13.43,52.48,Kreuzberg,13.41,52.499,Berlin,Berlin,Europe/Berlin,subway",
                csv.getLast().substring(csv.getLast().indexOf("240,Neu")));
        JsonObject properties = new JsonObject(http.text("/api/moves?format=geojson"))
                .getJsonArray("features")
                .getJsonObject(0)
                .getJsonObject("properties");
        assertEquals("train subway", properties.getString("mode") + " " + properties.getString("mode_detail"));
    }

    @Test
    void aListIsExportedWholeOrWithALinkToItsNextPage() throws IOException {
        var http = new LakeHttp(lake);
        upload(Takeout.file(folder.resolve("semantic.json"), Takeout.semantic(0, 1300)));
        int stays = http.json("/api/stays?limit=10000").getJsonArray("stays").size();
        assertTrue(stays > 1000, () -> stays + " stays");

        List<String> whole = http.text("/api/stays?format=csv").lines().toList();
        assertEquals(stays + 1, whole.size());
        assertEquals(
                "start,end,lon,lat,place.id,place.name,town,country,country_code,hue,zone,points,why,sources",
                whole.getFirst());
        assertEquals(
                stays,
                http.json("/api/stays?format=geojson").getJsonArray("features").size());
        assertEquals(
                stays,
                http.text("/api/stays?format=gpx")
                        .lines()
                        .filter(line -> line.startsWith("<wpt"))
                        .count());

        List<String> paged = new ArrayList<>(List.of(whole.getFirst()));
        for (Optional<String> next = Optional.of("/api/stays?format=csv&limit=600"); next.isPresent(); ) {
            var page = http.send(lake.request(next.get()));
            paged.addAll(page.body().lines().skip(1).toList());
            next = page.headers().firstValue("Link").map(link -> link.replaceAll("<(.*)>; rel=\"next\"", "$1"));
        }
        assertEquals(whole, paged);

        assertTrue(http.send(lake.request("/api/years?format=gpx")).body().contains("no-positions"));
        assertEquals(400, http.send(lake.request("/api/stays?format=pdf")).statusCode());
    }

    @Test
    void theExportOfAllPointsAddsNothingToItsLakeAndGivesAnotherTheSamePointsAndDevices() throws IOException {
        upload(Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 50)));
        JsonArray rows = points();
        var csv = new StringBuilder("time,lon,lat,accuracy,altitude,speed,course,method,device,source,device_name\r\n");
        for (int i = 0; i < rows.size(); i++) {
            JsonArray row = rows.getJsonArray(i);
            String time = Instant.ofEpochMilli(row.getLong(0)).toString().replaceAll(":(\\d\\d)Z", ":$1.000Z");
            csv.append(row.stream()
                    .skip(1)
                    .map(value -> value == null ? "" : value.toString())
                    .collect(Collectors.joining(",", time + ",", ",My phone\r\n")));
        }
        Path export = Takeout.file(folder.resolve("Every point.csv"), csv.toString());

        assertEquals(50, upload(export).getLong("duplicate"));
        assertEquals(rows, points());
        lake.switchToNewAccount();
        upload(export);
        assertEquals(rows, points());
        JsonObject device =
                new LakeHttp(lake).json("/api/devices").getJsonArray("devices").getJsonObject(0);
        assertEquals("My phone", device.getString("label"));
    }

    private static JsonArray points() {
        return new LakeHttp(lake).json("/api/points").getJsonArray("rows");
    }
}
