package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Correcting the time and position of a photo. */
@Tag("integrity")
class PhotoEditsIT extends PhotoTestCase {
    private HttpResponse<String> correct(JsonObject correction) {
        return http.post("/api/corrections", JsonObject.of("corrections", List.of(correction)));
    }

    private HttpResponse<String> retime(String photo, String localTime) {
        return correct(JsonObject.of("kind", "retime-photo", "photo", photo, "local_time", localTime));
    }

    private HttpResponse<String> move(String photo, int lon, int lat) {
        return correct(JsonObject.of("kind", "move-photo", "photo", photo, "lon", lon, "lat", lat));
    }

    private void undoLastCorrection() {
        String id = list("/api/corrections", "corrections").getFirst().getString("id");
        assertEquals(
                2, http.send(lake.request("/api/corrections/" + id).DELETE()).statusCode() / 100);
    }

    @Test
    void aCorrectedTimeOrPositionAppliesEverywhereUntilItIsUndone() throws IOException {
        load(
                "Wrong/clock.jpg",
                camera("1991-07-02T10:00"),
                "Wrong/clock-edited.jpg",
                plain(31),
                "Wrong/lost.jpg.json",
                sidecar("lost.jpg", "1991-07-03T10:00"),
                "Wrong/scan.jpg",
                plain(32));
        String clock = photo(1991, "clock.jpg").getString("id");
        String scan = findUndated("scan.jpg");
        assertPhotos(1991, "clock.jpg 02T10:00 [13,52]", "lost.jpg 03T10:00");
        assertPhotos(1992);

        retime(clock, "1992-07-10T12:00");
        retime(photo(1991, "lost.jpg").getString("id"), "1992-07-20T08:00");
        retime(photo(1992, "lost.jpg").getString("id"), "1992-07-11T08:00");
        retime(scan, "1992-07-12T09:00");
        assertPhotos(1991);
        assertPhotos(1992, "clock.jpg 10T10:00 [13,52]", "lost.jpg 11T08:00", "scan.jpg 12T09:00");
        for (String path : List.of("/api/photos/", "/api/entries/")) {
            assertEquals(
                    photo(1992, "clock.jpg").getString("id"),
                    http.json(path + clock).getString("id"));
        }

        // The clock of a photo stays when it moves to another zone.
        move(photo(1992, "scan.jpg").getString("id"), 139, 36);
        change("hide", photo(1992, "clock.jpg").getString("id"));
        assertPhotos(1992, "lost.jpg 11T08:00", "scan.jpg 12T00:00 [139,36]");
        assertPhotos(1991);
        change("restore", list("/api/items/removed", "items").getFirst().getString("id"));
        undoLastCorrection();
        undoLastCorrection();
        assertPhotos(1992, "clock.jpg 10T10:00 [13,52]", "lost.jpg 11T08:00");
        assertFalse(http.json("/api/photos/" + scan).containsKey("start"));

        int corrections = list("/api/corrections", "corrections").size();
        change("delete", photo(1992, "lost.jpg").getString("id"));
        assertEquals(corrections - 2, list("/api/corrections", "corrections").size());
        undoLastCorrection();
        assertPhotos(1991, "clock.jpg 02T10:00 [13,52]");
        assertEquals(404, retime("A".repeat(32), "1992-07-10T12:00").statusCode());
        assertEquals(400, retime(clock, "1992-07-10T12:00Z").statusCode());
    }

    private String findUndated(String title) {
        return list("/api/photos?undated=true", "photos").stream()
                .filter(photo -> photo.getString("title").equals(title))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }

    @Test
    void aDeletedPeriodTakesThePositionsOfCorrectedPhotos() throws Exception {
        load("Secret/in.jpg", camera("1993-07-05T10:00"), "Secret/out.jpg", camera("1993-07-20T10:00"));
        move(photo(1993, "in.jpg").getString("id"), 12, 54);
        var deletion = JsonObject.of("kind", "delete", "start", "1993-07-05T00:00:00Z", "end", "1993-07-06T00:00:00Z");
        correct(deletion);
        assertFalse(http.json("/api/corrections").encode().contains("move-photo"));
        assertEquals(400, move(photo(1993, "in.jpg").getString("id"), 12, 54).statusCode());
        lake.settle();
        String file = media.url("media", "out.jpg");
        assertFalse(http.json(file).getBoolean("positionRemoved"));
        retime(photo(1993, "out.jpg").getString("id"), "1993-07-05T14:00");
        assertPhotos(1993, "in.jpg 05T10:00", "out.jpg 05T14:00");
        assertTrue(http.json(file).getBoolean("positionRemoved"));

        String deleted = list("/api/corrections", "corrections").get(1).getString("id");
        http.send(lake.request("/api/corrections/" + deleted).DELETE());
        assertPhotos(1993, "in.jpg 05T10:00", "out.jpg 05T12:00 [13,52]");
    }
}
