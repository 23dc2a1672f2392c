package datapunk.lake.acceptance.photos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One photo is one item, whatever lies beside it. */
@Tag("integrity")
class PhotoGroupsIT extends PhotoTestCase {
    private static final String BEACH = "exif:GPSLatitude='54,10.8N' exif:GPSLongitude='12,4.8E'";

    private static String xmp(String attributes, String caption) {
        return """
                <x:xmpmeta xmlns:x='adobe:ns:meta/'><rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'>
                <rdf:Description rdf:about='' xmlns:exif='http://ns.adobe.com/exif/1.0/'
                 xmlns:xmp='http://ns.adobe.com/xap/1.0/' xmlns:dc='http://purl.org/dc/elements/1.1/' %s>
                <dc:description><rdf:Alt><rdf:li xml:lang='x-default'>%s</rdf:li></rdf:Alt></dc:description>
                <dc:subject><rdf:Bag><rdf:li>seaweed</rdf:li></rdf:Bag></dc:subject>
                </rdf:Description></rdf:RDF></x:xmpmeta>""".formatted(attributes, caption);
    }

    @Test
    void albumsAndFavouritesComeFromTakeout() throws IOException {
        byte[] upright = new TestPhoto(Instant.parse("1994-07-02T10:00:00Z"), 64, 48, 6).bytes();
        JsonObject album =
                JsonObject.of("title", "Sea & sand", "description", "", "date", JsonObject.of("timestamp", "1"));
        load(
                "Photos from 1994/metadata.json",
                album.copy().put("title", "Photos from 1994"),
                "Photos from 1994/a.jpg",
                upright,
                "Photos from 1994/a.jpg.json",
                sidecar("a.jpg", "1994-07-02T10:00"),
                "Photos from 1994/b.jpg.json",
                sidecar("b.jpg", "1994-07-03T10:00").put("favorited", true),
                "Sea _ sand/metadata.json",
                album,
                "Sea _ sand/a.jpg",
                upright,
                "Sea _ sand/a.jpg.json",
                sidecar("a.jpg", "1994-07-02T10:00"));
        List<JsonObject> albums = list("/api/photos/albums?from=1994-07-01&to=1994-08-01", "albums");
        JsonObject cover = (JsonObject) albums.getFirst().remove("cover");
        assertEquals(
                List.of(JsonObject.of(
                        "id",
                        "Sea _ sand",
                        "title",
                        "Sea & sand",
                        "count",
                        1,
                        "firstDay",
                        "1994-07-02",
                        "lastDay",
                        "1994-07-02")),
                albums);
        assertTrue(cover.getJsonObject("file").getBoolean("rotated"));
        assertEquals(List.of(cover), list("/api/photos?album=Sea+_+sand", "photos"));
        assertEquals(
                JsonArray.of("Sea _ sand"),
                http.json("/api/photos/" + cover.getString("id")).getJsonArray("albums"));
        assertEquals(List.of(photo(1994, "b.jpg")), list("/api/photos?favourite=true", "photos"));
        assertTrue(photo(1994, "b.jpg").getBoolean("favourite"));
    }

    @Test
    void anXmpSidecarCorrectsItsOwnPhotoOnly() throws IOException {
        String real = "exif:DateTimeOriginal='2001-07-18T14:30:00+02:00' ";
        load(
                "1998/07/a.jpg", camera("2020-04-05T15:00"),
                "1998/07/a.xmp", xmp(real + BEACH, "At the sandcastle"),
                "2001/07/a.jpg", camera("2001-07-02T10:00"),
                "2001/07/b.jpg", camera("2001-07-03T10:00"),
                "2001/07/b.jpg.xmp", xmp(BEACH, "Moved"),
                "2001/07/c.jpg", camera("2001-07-04T10:00"),
                "2001/07/c.XMP", xmp("xmp:CreateDate='2001-07-30T08:00:00Z'", "Rated"),
                "2001/07/d.v2.jpg", plain(8),
                "2001/07/d.v2.xmp", xmp("xmp:CreateDate='2001-07-05T12:00:00' " + BEACH, "Local time"),
                "2001/07/lost.xmp", xmp(real, "No file"));
        assertPhotos(
                2001,
                "a.jpg 02T10:00 [13,52]",
                "a.jpg 18T12:30 [12.08,54.18]",
                "b.jpg 03T10:00 [12.08,54.18]",
                "c.jpg 04T10:00 [13,52]",
                "d.v2.jpg 05T10:00 [12.08,54.18]");
        assertEquals(
                "Moved",
                http.json("/api/entries/" + photo(2001, "b.jpg").getString("id"))
                        .getString("text"));
        assertEquals(List.of(photo(2001, "b.jpg").getString("id")), ids(search("moved")));
        assertEquals(4, search("seaweed").size());
        change("hide", photo(2001, "d.v2.jpg").getString("id"));
        load(
                "07/d.v2.xmp", xmp(real, "Edited later"),
                "07/c.xmp", xmp("xmp:MetadataDate='2024-01-01T00:00:00Z' " + real, "Newer"));
        var period = JsonObject.of("kind", "delete", "start", "2001-07-03T09:00:00Z", "end", "2001-07-03T11:00:00Z");
        assertEquals(
                201,
                http.post("/api/corrections", JsonObject.of("corrections", List.of(period)))
                        .statusCode());
        assertPhotos(
                2001,
                "a.jpg 02T10:00 [13,52]",
                "a.jpg 18T12:30 [12.08,54.18]",
                "b.jpg 03T10:00",
                "c.jpg 18T12:30 [13,52]");
    }

    @Test
    void theIdOfAMergedEntryStillResolves() throws IOException {
        byte[] video = ByteBuffer.allocate(24)
                .putInt(24)
                .put("ftypisom".getBytes(UTF_8))
                .array();
        load(
                "p/PXL_20020702_100002000.MP",
                video,
                "p/IMG_E0001.JPG",
                camera("2002-07-03T10:15"),
                "p/scan.jpg",
                plain(9));
        List<String> before = new ArrayList<>(ids(gallery(2002)));
        before.addAll(ids(list("/api/photos?undated=true", "photos")));
        byte[] original = camera("2002-07-03T10:00");
        load(
                "p/PXL_20020702_100002000.MP.jpg", camera("2002-07-02T10:00"),
                "p/IMG_0001 copy.JPG", original,
                "p/IMG_0001.JPG", original,
                "p/IMG_0001 (1).JPG", original,
                "p/scan.xmp", xmp("exif:DateTimeOriginal='2002-07-04T10:00:00Z'", ""));
        assertPhotos(
                2002,
                "IMG_0001.JPG 03T10:00 [13,52]",
                "PXL_20020702_100002000.MP.jpg 02T10:00 [13,52]",
                "scan.jpg 04T10:00");
        for (String route : List.of("/api/entries/", "/api/photos/")) {
            assertEquals(
                    ids(gallery(2002)),
                    ids(before.stream().map(id -> http.json(route + id)).toList()),
                    route);
        }
        before.forEach(id -> change("hide", id));
        assertPhotos(2002);
    }

    @Test
    void whatWasTrashedOrCachedIsNotShown() throws IOException {
        byte[] kept = camera("2003-07-03T10:00");
        load("Bin/a.jpg", camera("2003-07-02T10:00"), "Backup/b.jpg", kept);
        assertPhotos(2003, "a.jpg 02T10:00 [13,52]", "b.jpg 03T10:00 [13,52]");
        load(
                "Bin/a.jpg.json", sidecar("a.jpg", "2003-07-02T10:00").put("trashed", true),
                "Bin/b.jpg", kept,
                "Bin/b.jpg.json", sidecar("b.jpg", "2003-07-03T10:00").put("trashed", true),
                "Trash/c.jpg", plain(10),
                "Trash/c.jpg.json",
                        sidecar("c.jpg", "2003-07-04T10:00")
                                .put("archived", true)
                                .put("trashed", false),
                "nas/#recycle/d.jpg", camera("2003-07-05T10:00"),
                "nas/@eaDir/e.jpg/SYNOPHOTO_THUMB_M.jpg", camera("2003-07-06T10:00"),
                "DCIM/.thumbnails/1.jpg", camera("2003-07-07T10:00"));
        assertPhotos(2003, "b.jpg 03T10:00 [13,52]", "c.jpg 04T10:00");
    }

    @Test
    void aPhotoIsFoundInEachOfItsAlbumsByTheirTitles() throws IOException {
        List<Object> files = new ArrayList<>();
        for (String album : List.of("Photos from 2005/", "Nora_s reg/", "Lighthouses/")) {
            files.addAll(
                    List.of(album + "a.jpg", plain(30), album + "a.jpg.json", sidecar("a.jpg", "2005-07-02T10:00")));
        }
        load(files.toArray());
        assertPhotos(2005, "a.jpg 02T10:00");
        load("Nora_s reg/metadata.json", JsonObject.of("albumData", JsonObject.of("title", "Nora's regatta")));
        assertEquals(ids(gallery(2005)), ids(search("photos lighthouses")));
        assertEquals(ids(gallery(2005)), ids(search("photos regatta")));
        assertEquals(List.of(), search("photos \"reg\""));
    }

    @Test
    void thePositionOfAPhotoIsAPlace() throws IOException {
        String castle = "exif:GPSLatitude='34,50.3N' exif:GPSLongitude='134,41.6E'";
        String cape = "exif:GPSLatitude='33.92' exif:GPSLatitudeRef='S' exif:GPSLongitude='18.42'";
        load(
                "a.jpg", camera("2006-07-02T10:00"),
                "a.xmp", xmp(castle, ""),
                "b.jpg", camera("2006-07-09T10:00"),
                "b.xmp", xmp(cape, ""),
                "Japan.jpg", camera("2006-07-10T10:00"));
        for (String query : List.of("photos in Japan", "Himeji", "Fotos in Himeji")) {
            assertEquals(List.of(photo(2006, "a.jpg").getString("id")), ids(search(query)), query);
        }
        var created = http.post("/api/keys", JsonObject.of("name", "Frame", "kinds", List.of("photos")));
        String key = new JsonObject(created.body()).getString("key");
        var withoutPlaces = media.anonymous("/api/search?q=Himeji").header("Authorization", "Bearer " + key);
        assertEquals(0, new JsonObject(http.send(withoutPlaces).body()).getInteger("total"));
        for (String query : List.of("photos in South Africa", "cape town")) {
            assertEquals(List.of(photo(2006, "b.jpg").getString("id")), ids(search(query)), query);
        }
    }

    /** The year of the overview as days, countries and towns. */
    private String describeYear(int year) {
        JsonObject sums = list("/api/years?from=" + year + "-01-01&to=" + (year + 1) + "-01-01", "years")
                .getFirst();
        return sums.getInteger("days") + " " + sums.getJsonArray("countries") + " " + sums.getInteger("towns");
    }

    /** The towns of some days in the overview; a dash for a day with only photos or emails. */
    private List<String> townsFrom(String date, int days, String zone) {
        JsonObject life = http.json("/api/life?zone=" + zone).getJsonObject("life");
        List<String> towns = new ArrayList<>();
        for (Object element : life.getJsonArray("nights")) {
            JsonArray run = (JsonArray) element;
            int town = run.getInteger(0);
            String name = town < 0
                    ? ""
                    : life.getJsonArray("towns").getJsonObject(town).getString("name");
            towns.addAll(Collections.nCopies(run.getInteger(1), name));
        }
        assertEquals(
                List.of(towns.size(), towns.size()),
                List.of(life.getInteger("days"), life.getJsonArray("km").size()));
        for (Object element : life.getJsonArray("other_days")) {
            JsonArray run = (JsonArray) element;
            towns.subList(run.getInteger(0), run.getInteger(0) + run.getInteger(1))
                    .replaceAll(town -> town.isEmpty() ? "-" : town);
        }
        int from = (int) ChronoUnit.DAYS.between(LocalDate.parse(life.getString("first")), LocalDate.parse(date));
        return towns.subList(from, from + days);
    }

    @Test
    void daysWithPhotosOrEmailsCountWhereTheTimelineHasNone() throws IOException {
        String lisbon = xmp("exif:GPSLatitude='38.72' exif:GPSLongitude='-9.14'", "");
        int countries = http.json("/api/summary").getInteger("countries");
        load(
                "l/a.jpg", camera("1999-07-01T10:00"),
                "l/a.xmp", lisbon,
                "l/b.jpg", camera("1999-07-02T11:00"),
                "l/b.xmp", lisbon,
                "l/1999-07-03 12.00.00.jpg", plain(40),
                "a.mbox", MediaLake.mailbox(MediaLake.mail("Hello", "").replace("Sat, 1 Feb 2020 10", "4 Jul 1999 23")),
                "l/1999-07-06.jpg", plain(41));
        assertEquals(List.of("Lisbon", "Lisbon", "-", "-", "", "-"), townsFrom("1999-07-01", 6, "UTC"));
        assertEquals(List.of("Lisbon", "Lisbon", "-", "", "-", "-"), townsFrom("1999-07-01", 6, "Europe/Berlin"));
        assertEquals("5 [\"Portugal\"] 1", describeYear(1999));
        assertEquals(countries + 1, http.json("/api/summary").getInteger("countries"));

        var track = new StringBuilder("<gpx version='1.1' xmlns='http://www.topografix.com/GPX/1/1'><trk><trkseg>");
        for (int minute = 0; minute < 180; minute += 5) {
            Instant time = Instant.parse("1999-07-02T10:00:00Z").plusSeconds(60L * minute);
            track.append("<trkpt lat='52.52' lon='13.4'><time>" + time + "</time></trkpt>");
        }
        load("a.gpx", track + "</trkseg></trk></gpx>");
        assertEquals(List.of("Lisbon", "Berlin", "-"), townsFrom("1999-07-01", 3, "UTC"));
        assertEquals("5 [\"Germany\",\"Portugal\"] 2", describeYear(1999));
        change("hide", photo(1999, "a.jpg").getString("id"));
        assertEquals("4 [\"Germany\"] 1", describeYear(1999));
    }

    @Test
    void filesThatShareAnAddressStayApart() throws IOException {
        List<Object> files = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            JsonObject sidecar = sidecar(i + ".jpg", "2004-07-02T10:00").put("description", "Gopher" + i);
            for (String album : List.of("Photos from 2004/", "Gophers/")) {
                files.addAll(List.of(album + i + ".jpg", plain(20 + i), album + i + ".jpg.json", sidecar));
            }
        }
        load(files.toArray());
        assertPhotos(2004, "1.jpg 02T10:00", "2.jpg 02T10:00", "3.jpg 02T10:00");
        JsonObject second = http.json("/api/entries/" + photo(2004, "2.jpg").getString("id"));
        assertEquals(22, second.getJsonObject("file").getInteger("width"));
        assertEquals(
                "Gopher2", second.getJsonArray("statements").getJsonObject(0).getString("text"));
        assertEquals(List.of(second.getString("id")), ids(search("gopher2")));
        change("hide", second.getString("id"));
        assertPhotos(2004, "1.jpg 02T10:00", "3.jpg 02T10:00");
        change("hide", photo(2004, "1.jpg").getString("id"));
        assertPhotos(2004, "3.jpg 02T10:00");
        change("restore", second.getString("id"));
        assertPhotos(2004, "2.jpg 02T10:00", "3.jpg 02T10:00");
    }
}
