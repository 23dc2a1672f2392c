package datapunk.lake.acceptance.photos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.output.LedgerSummary;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tables in Apple's export date, file and hide the photos beside them. */
@Tag("integrity")
class ICloudPhotosIT extends PhotoTestCase {
    private static final String ONE = "iCloud Fotos Teil 1 von 2/";
    private static final String TWO = "iCloud Fotos Teil 2 von 2/";
    private static final String TABLE = "Photos/Photo Details.csv";
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEEE MMMM d,uuuu h:mm a", Locale.US);

    /** Each row is a name, a UTC time, and perhaps the column that says "yes". */
    private static String table(String... rows) {
        var text = new StringBuilder("imgName,fileChecksum,favorite,hidden,deleted,originalCreationDate,viewCount\n");
        for (String row : rows) {
            String[] words = row.split(" ", -1);
            text.append("%s,AcQTH38VUJ8ryqOCgiKu%08x".formatted(words[0], (words[0] + words[1]).hashCode()));
            for (String column : List.of("favorite", "hidden", "deleted")) {
                text.append(row.endsWith(column) ? ",yes" : ",no");
            }
            text.append(",\"%s GMT\",0\n".formatted(DATE.format(LocalDateTime.parse(words[1]))));
        }
        return text.toString();
    }

    /** A picture whose time has no zone, and which has no position. */
    private static byte[] clock(String time) throws IOException {
        return withXmp("exif:DateTimeOriginal='" + time + "'");
    }

    private static byte[] withXmp(String attributes) throws IOException {
        byte[] jpeg = plain(8);
        byte[] xmp = ("http://ns.adobe.com/xap/1.0/\0<x:xmpmeta xmlns:x='adobe:ns:meta/'>"
                        + "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><rdf:Description rdf:about=''"
                        + " xmlns:exif='http://ns.adobe.com/exif/1.0/' " + attributes + "/>"
                        + "</rdf:RDF></x:xmpmeta>")
                .getBytes(UTF_8);
        return ByteBuffer.allocate(jpeg.length + 4 + xmp.length)
                .put(jpeg, 0, 2)
                .putShort((short) 0xffe1)
                .putShort((short) (2 + xmp.length))
                .put(xmp)
                .put(jpeg, 2, jpeg.length - 2)
                .array();
    }

    /** A video without a time. */
    private static byte[] video(int length) {
        return Arrays.copyOf("\0\0\0\u0018ftypisom".getBytes(UTF_8), 24 + length);
    }

    private List<String> titles(String query) {
        return list("/api/photos?" + query, "photos").stream()
                .map(photo -> photo.getString("title"))
                .sorted()
                .toList();
    }

    private JsonObject album(String title) {
        return list("/api/photos/albums", "albums").stream()
                .filter(album -> album.getString("title").equals(title))
                .findFirst()
                .orElseThrow();
    }

    private void undo(JsonObject report) {
        lake.client.undo(report.getString("id"));
        lake.settle();
    }

    @Test
    void aRowDatesTheFileInItsOwnFolder() throws IOException {
        load(
                TWO + "Photos/IMG_0403.JPG", plain(9),
                TWO + "Photos/Photo Details-1.csv", table("IMG_0403.JPG 2011-07-10T15:53"),
                TWO + "Photos/Photo Details-2.csv", "");
        Map<String, byte[]> part = Map.of(
                "IMG_0403.JPG", plain(10),
                "IMG_0404.JPG", clock("2011-07-03T17:41:40"),
                "IMG_0405.JPG", camera("2011-07-04T10:00"),
                "IMG_0406.JPG", clock("2011-07-05T10:00:00"),
                "Photo Details.csv",
                        table(
                                        "IMG_0403.JPG 2011-07-02T07:08",
                                        "IMG_0404.JPG 2011-07-03T12:11",
                                        "IMG_0405.JPG 2011-07-20T10:00",
                                        "IMG_0406.JPG 2011-07-21T10:00",
                                        "IMG_0407.JPG 2011-07-22T10:00")
                                .getBytes(UTF_8));
        Path photos = Files.createDirectories(folder.resolve(ONE + "Photos"));
        for (var file : part.entrySet()) {
            Files.write(photos.resolve(file.getKey()), file.getValue());
        }
        lake.load(photos.getParent());
        lake.load(Files.write(folder.resolve("again.tgz"), MediaLake.tgz(part)));
        assertPhotos(
                2011,
                "IMG_0403.JPG 02T07:08",
                "IMG_0403.JPG 10T15:53",
                "IMG_0404.JPG 03T12:11",
                "IMG_0405.JPG 04T10:00 [13,52]",
                "IMG_0406.JPG 05T10:00");
        JsonObject zoned = photo(2011, "IMG_0404.JPG");
        assertEquals(Instant.parse("2011-07-03T12:11:40Z").toEpochMilli(), zoned.getLong("start"));
        assertEquals("+05:30", zoned.getString("zone"));
        assertEquals(List.of(), search("originalCreationDate"));
    }

    @Test
    void hiddenAndDeletedPhotosAreShownNowhere() throws IOException {
        byte[] duplicate = camera("2012-07-06T10:00");
        JsonObject report = load(
                ONE + "Photos/IMG_1200.JPG",
                camera("2012-07-01T10:00"),
                ONE + "Photos/IMG_1201.JPG",
                camera("2012-07-02T10:00"),
                ONE + "Photos/IMG_1201-1.MOV",
                video(1),
                ONE + "Photos/IMG_1202.JPG",
                plain(11),
                ONE + "Photos/IMG_1203.JPG",
                camera("2012-07-04T10:00"),
                ONE + "Photos/IMG_1205.JPG",
                duplicate,
                ONE + "Recently Deleted/IMG_1204.JPG",
                camera("2012-07-05T10:00"),
                ONE + "Recently Deleted/IMG_1206.JPG",
                duplicate,
                ONE + "Recently Deleted/Photo Details.csv",
                table("IMG_1206.JPG 2012-07-06T10:00 deleted"),
                ONE + "Albums/Hidden.csv",
                "imgName\nIMG_1203.JPG\n",
                ONE + TABLE,
                table(
                        "IMG_1200.JPG 2012-07-01T10:00",
                        "IMG_1201.JPG 2012-07-02T10:00 hidden",
                        "IMG_1202.JPG 2012-07-03T10:00 deleted",
                        "IMG_1203.JPG 2012-07-04T10:00",
                        "IMG_1205.JPG 2012-07-06T10:00"));
        String[] shown = {"IMG_1200.JPG 01T10:00 [13,52]", "IMG_1205.JPG 06T10:00 [13,52]"};
        assertPhotos(2012, shown);
        for (String name : List.of("IMG_1201", "IMG_1202", "IMG_1203", "IMG_1204")) {
            assertFalse(search(name).toString().contains(name), name);
            assertFalse(http.text("/api/photos").contains(name), name);
        }

        lake.database()
                .execute(
                        "update reading set reader_version = 0 where id in (select reading_id from import_file where import_id = '"
                                + report.getString("id") + "')");
        lake.awaitEnd(lake.client.reread(report.getString("id"), false, List.of()));
        lake.settle();
        assertPhotos(2012, shown);

        JsonObject newer = load(
                TWO + "Recently Deleted/IMG_1200.JPG", camera("2012-07-01T10:00"),
                TWO + "Recently Deleted/Photo Details.csv", table("IMG_1200.JPG 2012-07-01T10:00 deleted"));
        assertPhotos(2012, shown[1]);
        undo(newer);
        load("Camera/IMG_1203.JPG", camera("2012-07-04T10:00"));
        assertPhotos(2012, shown[0], "IMG_1203.JPG 04T10:00 [13,52]", shown[1]);
    }

    @Test
    void anAlbumFindsItsPhotosInAllPartsUnlessANameIsAmbiguous() throws IOException {
        load(
                ONE + "Albums/Lake.csv", "Images\nIMG_0700.JPG\nIMG_0701.JPG\nIMG_0799.JPG\n",
                ONE + "Albums/Favorites.csv", "imgName\nIMG_0700.JPG\n",
                ONE + "Memories/A day out.csv", "imageName\nIMG_0700.JPG\n");
        load(
                "Photos/IMG_0700.JPG",
                camera("2013-07-01T10:00"),
                "Photos/IMG_0701.JPG",
                plain(12),
                "Photos/IMG_0702.JPG",
                camera("2013-07-03T10:00"),
                TABLE,
                table(
                        "IMG_0700.JPG 2013-07-01T10:00",
                        "IMG_0701.JPG 2013-07-02T10:00",
                        "IMG_0702.JPG 2013-07-03T10:00 favorite"));
        assertEquals(List.of("IMG_0700.JPG", "IMG_0701.JPG"), titles("album=iCloud/Lake"));
        assertEquals(List.of("IMG_0700.JPG", "IMG_0702.JPG"), titles("favourite=true"));
        assertEquals(1, list("/api/photos/albums", "albums").size());
        assertEquals(2, search("photos Lake").size());

        JsonObject third = load("Photos/IMG_0701.JPG", plain(13), TABLE, table("IMG_0701.JPG 2013-07-09T10:00"));
        assertEquals(4, gallery(2013).size());
        assertEquals(List.of("IMG_0700.JPG"), titles("album=iCloud/Lake"));
        assertEquals(1, album("Lake").getInteger("ambiguous"));
        undo(third);
        assertEquals(2, album("Lake").getInteger("count"));
        assertFalse(album("Lake").containsKey("ambiguous"));

        Map.of("photos", true, "places", false).forEach((group, isReadable) -> {
            var created = http.post("/api/keys", JsonObject.of("name", group, "kinds", List.of(group)));
            String key = new JsonObject(created.body()).getString("key");
            var found = new MemberLake(lake).send(key, "GET", "/api/search?q=lake&kind=memory", "");
            assertEquals(isReadable, found.body().contains("Lake"), group);
        });
    }

    /** Asserts that an import reports what the gallery has gained, and returns its report. */
    private JsonObject assertGain(long photos, String sentence, Callable<JsonObject> load) throws Exception {
        long before = http.json("/api/photos/days").getLong("total");
        JsonObject report = load.call();
        assertEquals(photos, http.json("/api/photos/days").getLong("total") - before);
        assertEquals(
                photos, report.getJsonObject("gained").getJsonObject("counts").getLong("photo", 0L));
        String summary = LedgerSummary.format(report, 200, 0).getFirst();
        assertTrue(summary.startsWith(sentence), summary);
        assertEquals(
                before + photos, lake.client.summary().getJsonObject("counts").getLong("photo"));
        return report;
    }

    @Test
    void theSummarySaysWhatTheGalleryGained() throws Exception {
        byte[] copied = camera("2008-07-01T10:00");
        List<Object> export = List.of(
                ONE + "Photos/IMG_0901.JPG", copied,
                ONE + "Photos/Copies/IMG_0901.JPG", copied,
                ONE + "Photos/IMG_0902.JPG", plain(31),
                ONE + "Photos/IMG_0902.MOV", video(31),
                ONE + "Photos/IMG_0903.JPG", plain(32),
                ONE + TABLE,
                        table(
                                "IMG_0901.JPG 2008-07-01T10:00",
                                "IMG_0902.JPG 2008-07-02T10:00",
                                "IMG_0902.MOV 2008-07-02T10:00",
                                "IMG_0903.JPG 2009-07-03T10:00"));
        JsonObject first = assertGain(3, "Imported 3 photos.", () -> load(export.toArray()));
        assertEquals(JsonObject.of("media_file", 5, "photo_record", 4), first.getJsonObject("counts"));
        assertEquals("2008-07-01T10:00:00Z", first.getJsonObject("gained").getString("first"));
        assertEquals("2009-07-03T10:00:00Z", first.getJsonObject("gained").getString("last"));

        assertGain(0, "Nothing new", () -> lake.awaitEnd(lake.client.reread(first.getString("id"), false, List.of())));
        assertGain(0, "Nothing new", () -> load(export.toArray()));
        assertGain(
                1,
                "Imported 1 photo.",
                () -> load("a/IMG_0901.JPG", copied, "a/IMG_0904.JPG", camera("2008-07-04T10:00")));
    }

    @Test
    void rowsJoinTheFilesOfALivePhotoAndFollowIt() throws IOException {
        load(
                ONE + "Photos/IMG_0861.JPG", plain(14),
                ONE + "Photos/IMG_0861.MOV", video(2),
                ONE + "Photos/IMG_0861-1.MOV", video(3),
                ONE + TABLE,
                        table(
                                "IMG_0861.JPG 2014-07-09T10:00",
                                "IMG_0861.MOV 2014-07-01T10:00",
                                "IMG_0861-1.MOV 2014-07-09T10:00"));
        assertPhotos(2014, "IMG_0861.JPG 09T10:00", "IMG_0861.MOV 01T10:00");
        String id = photo(2014, "IMG_0861.JPG").getString("id");
        assertTrue(http.text("/api/entries/" + id).contains("IMG_0861-1.MOV"));
        change("hide", id);
        assertPhotos(2014, "IMG_0861.MOV 01T10:00");
        change("delete", photo(2014, "IMG_0861.MOV").getString("id"));
        assertPhotos(2014);
        assertFalse(http.text("/api/photos").contains("IMG_0861"));
    }

    @Test
    void timesTellApartTwoRowsWithOneName() throws IOException {
        load(
                ONE + "Photos/IMG_0900.JPG",
                camera("2015-07-01T10:00"),
                ONE + "Photos/IMG_0900-1.JPG",
                camera("2015-07-08T10:00"),
                ONE + "Photos/IMG_0901.JPG",
                plain(15),
                ONE + "Photos/IMG_0901-1.JPG",
                plain(16),
                ONE + "Photos/IMG_0902.JPG",
                plain(17),
                ONE + TABLE,
                table(
                        "IMG_0900.JPG 2015-07-01T10:00",
                        "IMG_0900.JPG 2015-07-08T10:00 hidden",
                        "IMG_0901.JPG 2015-07-02T10:00",
                        "IMG_0901.JPG 2015-07-09T10:00 hidden",
                        "IMG_0902.JPG 2015-07-03T10:00",
                        "IMG_0902.JPG 2015-07-10T10:00 hidden"));
        assertPhotos(2015, "IMG_0900.JPG 01T10:00 [13,52]");
        assertFalse(http.text("/api/photos?undated=true").contains("IMG_0901"));
    }

    @Test
    void aPhotoThatARowDatesIntoADeletedPeriodLosesItsPosition() throws IOException {
        load(
                ONE + "Photos/IMG_1000.JPG", withXmp("exif:GPSLatitude='54,10.8N' exif:GPSLongitude='12,4.8E'"),
                ONE + TABLE, table("IMG_1000.JPG 2016-07-01T10:00"));
        assertPhotos(2016, "IMG_1000.JPG 01T10:00 [12.08,54.18]");
        lake.client.delete(Instant.parse("2016-07-01T09:00:00Z"), Instant.parse("2016-07-01T11:00:00Z"));
        assertPhotos(2016, "IMG_1000.JPG 01T10:00");
    }
}
