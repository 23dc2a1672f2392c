package datapunk.lake.acceptance.photos;

import static datapunk.lake.testkit.TestXmp.RED_QUARTER;
import static datapunk.lake.testkit.TestXmp.face;
import static datapunk.lake.testkit.TestXmp.microsoft;
import static datapunk.lake.testkit.TestXmp.packet;
import static datapunk.lake.testkit.TestXmp.people;
import static datapunk.lake.testkit.TestXmp.region;
import static datapunk.lake.testkit.TestXmp.regions;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** The people that XMP names, the rectangles of their faces, and their portraits. */
final class PhotoFacesIT extends PhotoTestCase {
    private static final String BLUE_CORNER = "0.9 0.9 0.1 0.1";

    private static byte[] tagged(String time, int orientation, String xmp) throws IOException {
        return new TestPhoto(Instant.parse(time + ":00Z"), 640, 480, orientation).withXmp(xmp);
    }

    private JsonObject readTags(JsonObject photo) {
        return http.json("/api/photos/" + photo.getString("id") + "/faces");
    }

    /** The names of a photo, and then each face with its left, top, width and height. */
    private String describeTags(int year, String title) {
        JsonObject tags = readTags(photo(year, title));
        return tags.getJsonArray("people").getList()
                + tags.getJsonArray("faces").stream()
                        .map(face -> " " + ((JsonObject) face).getMap().values())
                        .collect(Collectors.joining());
    }

    private List<String> findTitles(String parameter, String value) {
        lake.settle();
        return list("/api/search?kind=media&" + parameter + "=" + URLEncoder.encode(value, UTF_8), "results").stream()
                .map(result -> result.getString("title"))
                .toList();
    }

    private BufferedImage readImage(String path) throws IOException, InterruptedException {
        return ImageIO.read(new ByteArrayInputStream(media.bytes(path)));
    }

    private static String nameColour(BufferedImage image, double across, double down) {
        var colour = new Color(image.getRGB((int) (across * image.getWidth()), (int) (down * image.getHeight())));
        return colour.getRed() > colour.getBlue() ? "red" : "blue";
    }

    private String describePortrait(String person) throws IOException, InterruptedException {
        lake.settle();
        String path = "/api/people/" + person + "/portrait";
        int status = media.send(lake.request(path)).statusCode();
        return status == 200 ? nameColour(readImage(path), 0.5, 0.5) : Integer.toString(status);
    }

    /** The thumbnail is turned by libvips, so it checks the rectangle independently. */
    private void assertMarksTheRedQuarter(JsonObject photo) throws IOException, InterruptedException {
        List<JsonObject> faces = list("/api/photos/" + photo.getString("id") + "/faces", "faces");
        assertEquals(1, faces.size(), photo::encode);
        JsonObject face = faces.getFirst();
        assertEquals(List.of(0.5, 0.5), List.of(face.getDouble("width"), face.getDouble("height")));
        BufferedImage upright = readImage("/api/media/" + photo.getString("id") + "/thumbnail");
        assertEquals(
                "red", nameColour(upright, face.getDouble("left") + 0.25, face.getDouble("top") + 0.25), photo::encode);
    }

    @Test
    void rectanglesFollowAllOrientationsInFilesAndSidecars() throws Exception {
        List<Object> files = new ArrayList<>();
        for (int orientation = 1; orientation <= 8; orientation++) {
            files.addAll(List.of(
                    "in" + orientation + ".jpg",
                    tagged("2001-07-0" + orientation + "T10:00", orientation, face("Ida")),
                    "by" + orientation + ".jpg",
                    tagged("2001-07-0" + orientation + "T11:00", orientation, packet()),
                    "by" + orientation + ".xmp",
                    face("Ida")));
        }
        // Lightroom gives the upright size.
        String lightroom = packet(regions(480, 640, region("Face", "Ida", RED_QUARTER)));
        files.addAll(List.of("lightroom.jpg", tagged("2001-07-09T10:00", 6, lightroom)));
        files.addAll(List.of("windows.jpg", tagged("2001-07-10T10:00", 6, packet(microsoft("Ida", "0.5,0,0.5,0.5")))));
        load(files.toArray());
        assertEquals(18, gallery(2001).size());
        for (JsonObject photo : gallery(2001)) {
            assertMarksTheRedQuarter(photo);
        }
    }

    @Test
    void whatExifToolWritesIsReadFromEveryContainer() throws Exception {
        Path photos = Files.createDirectory(folder.resolve("containers"));
        Files.write(folder.resolve("source.jpg"), camera("2002-07-01T10:00"));
        List<String> types = List.of("jpg", "png", "webp", "tif", "heic");
        for (String type : types) {
            OtherPrograms.run(folder, "vips", "copy", "source.jpg", "containers/as-" + type + "." + type + "[strip]");
        }
        OtherPrograms.run(
                photos,
                "exiftool",
                "-overwrite_original",
                "-Orientation#=6",
                "-DateTimeOriginal=2002:07:01 10:00:00",
                "-RegionInfo={AppliedToDimensions={W=640,H=480,Unit=pixel},"
                        + "RegionList=[{Name=Asa Lind,Type=Face,Area={X=0.25,Y=0.25,W=0.5,H=0.5,Unit=normalized}}]}",
                ".");
        lake.load(photos);
        assertEquals(types.size(), findTitles("person", "Asa Lind").size());
        for (JsonObject photo : gallery(2002)) {
            assertMarksTheRedQuarter(photo);
        }
    }

    @Test
    void aSidecarOutranksTheFileAndItsOwnEarlierVersion() throws Exception {
        String both =
                packet(regions(640, 480, region("Face", "Ole", RED_QUARTER), region("Face", "Olaf", BLUE_CORNER)));
        load(
                "xmp.jpg", tagged("2003-07-01T10:00", 1, both),
                "xmp.jpg.xmp",
                        packet(people("Ole", "Uwe"), "<xmp:MetadataDate>2020-01-01T00:00:00Z</xmp:MetadataDate>"),
                "google.jpg", tagged("2003-07-02T10:00", 1, both),
                "google.jpg.json",
                        sidecar("google.jpg", "2003-07-02T10:00").put("people", List.of(JsonObject.of("name", "Ole"))),
                "nameless.jpg", tagged("2003-07-03T10:00", 1, face("Olaf")),
                "nameless.xmp", packet(regions(640, 480, region("Pet", "Rex", BLUE_CORNER))));
        assertEquals("[Ole, Uwe] [Ole, 0.0, 0.0, 0.5, 0.5]", describeTags(2003, "xmp.jpg"));
        assertEquals("[Ole] [Ole, 0.0, 0.0, 0.5, 0.5]", describeTags(2003, "google.jpg"));
        assertEquals(List.of("nameless.jpg"), findTitles("person", "Olaf"));
        assertEquals(List.of(), findTitles("person", "Rex"));
        assertEquals(List.of("nameless.jpg"), findTitles("q", "Rex"));

        load(
                "xmp.jpg.xmp",
                packet(
                        regions(640, 480, region("Face", "Ole", BLUE_CORNER)),
                        "<xmp:MetadataDate>2021-01-01T00:00:00Z</xmp:MetadataDate>"));
        assertEquals("[Ole] [Ole, 0.85, 0.85, 0.1, 0.1]", describeTags(2003, "xmp.jpg"));
        assertEquals(List.of(), findTitles("person", "Uwe"));
    }

    @Test
    void aPictureOfAnotherShapeKeepsOnlyTheName() throws Exception {
        String square = packet(regions(640, 640, region("Face", "Eva", RED_QUARTER)), microsoft("Eva", "0,0,0.5,0.5"));
        load(
                "cropped.jpg", tagged("2004-07-01T10:00", 1, square),
                "beside.jpg", camera("2004-07-02T10:00"),
                "beside.xmp", square,
                "turned.jpg",
                        tagged("2004-07-03T10:00", 1, packet(regions(480, 640, region("Face", "Eva", RED_QUARTER)))),
                "scaled.jpg",
                        tagged("2004-07-04T10:00", 1, packet(regions(4032, 3024, region("Face", "Eva", RED_QUARTER)))));
        for (String title : List.of("cropped.jpg", "beside.jpg", "turned.jpg")) {
            assertEquals("[Eva]", describeTags(2004, title));
        }
        assertMarksTheRedQuarter(photo(2004, "scaled.jpg"));
    }

    @Test
    void aPortraitIsTheLargestFaceThatIsStillShown() throws Exception {
        load(
                "large.jpg", tagged("2005-07-01T10:00", 6, face("Maja Holm")),
                "small.jpg", camera("2005-07-02T10:00"),
                "small.xmp", packet(regions(640, 480, region("Face", "Maja Holm", BLUE_CORNER))),
                "unmarked.jpg", tagged("2005-07-03T10:00", 1, packet(people("Maja Holm"))),
                "contacts.vcf", "BEGIN:VCARD\nVERSION:3.0\nFN:Maja Holm\nEND:VCARD\n");
        lake.settle();
        JsonObject maja = list("/api/people?q=Maja", "people").getFirst();
        assertTrue(maja.getBoolean("inPhotos"));
        String person = maja.getString("id");
        assertEquals("red", describePortrait(person));

        String large = photo(2005, "large.jpg").getString("id");
        change("hide", large);
        assertEquals("404 photo-unknown", media.refusal("/api/photos/" + large + "/faces"));
        assertEquals("blue", describePortrait(person));
        change("delete", photo(2005, "small.jpg").getString("id"));
        assertEquals("204", describePortrait(person));
        change("restore", large);
        assertEquals("red", describePortrait(person));
    }

    @Test
    void aKeyNeedsPhotosForNamesAndGetsNoPictures() throws Exception {
        load("key.jpg", tagged("2006-07-01T10:00", 1, face("Kim Berg")));
        String id = photo(2006, "key.jpg").getString("id");
        lake.settle();
        for (String kind : List.of("photos", "contacts")) {
            String secret = new JsonObject(http.post("/api/keys", JsonObject.of("name", kind, "kinds", List.of(kind)))
                            .body())
                    .getString("key");
            for (String path : List.of("/api/photos/" + id + "/faces", "/api/people/photos:Kim%20Berg/portrait")) {
                assertEquals(
                        403,
                        http.send(media.anonymous(path).header("Authorization", "Bearer " + secret))
                                .statusCode());
            }
            String found = http.send(
                            media.anonymous("/api/search?person=Kim").header("Authorization", "Bearer " + secret))
                    .body();
            assertEquals(kind.equals("photos"), found.contains("key.jpg"), found);
        }
    }
}
