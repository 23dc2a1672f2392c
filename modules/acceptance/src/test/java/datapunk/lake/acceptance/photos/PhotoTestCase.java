package datapunk.lake.acceptance.photos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An account for the tests of one class, each of which imports photos into the July of its own year. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PhotoTestCase {
    Path folder;
    LakeUnderTest lake;
    MediaLake media;
    LakeHttp http;

    @BeforeAll
    void start(@TempDir Path temporary) {
        folder = temporary;
        lake = PackageLake.newAccount();
        media = new MediaLake(lake);
        http = media.http();
    }

    @AfterAll
    void stop() {
        lake.close();
    }

    /** Imports a zip of name, content, name, content and so on. */
    JsonObject load(Object... files) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        for (int i = 0; i < files.length; i += 2) {
            entries.put(
                    (String) files[i],
                    files[i + 1] instanceof byte[] bytes
                            ? bytes
                            : files[i + 1].toString().getBytes(UTF_8));
        }
        return importArchive(
                Files.write(Files.createTempFile(folder, "photos", ".zip"), MediaLake.zip(ZipEntry.STORED, entries)));
    }

    JsonObject importArchive(Path zip) throws IOException {
        return lake.load(zip);
    }

    static byte[] camera(String time) throws IOException {
        return TestPhoto.at(time + ":00Z").bytes();
    }

    /** A picture without metadata. */
    static byte[] plain(int width) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, 8, BufferedImage.TYPE_INT_RGB), "jpeg", bytes);
        return bytes.toByteArray();
    }

    static JsonObject sidecar(String title, String time) {
        String seconds = Long.toString(Instant.parse(time + ":00Z").getEpochSecond());
        return JsonObject.of("title", title, "url", "https://photos.example/" + seconds)
                .put("photoTakenTime", JsonObject.of("timestamp", seconds));
    }

    List<JsonObject> list(String path, String field) {
        return http.json(path).getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    List<JsonObject> gallery(int year) {
        return list("/api/photos?zone=UTC&from=" + year + "-07-01&to=" + year + "-08-01", "photos");
    }

    static String describe(JsonObject photo) {
        return photo.getString("title") + " "
                + Instant.ofEpochMilli(photo.getLong("start")).toString().substring(8, 16)
                + (photo.containsKey("at")
                        ? " "
                                + photo.getJsonArray("at")
                                        .encode()
                                        .replace(".0,", ",")
                                        .replace(".0]", "]")
                        : "");
    }

    /** Asserts the photos of a year in the gallery and among the entries, each as title, day, time and position. */
    void assertPhotos(int year, String... expected) {
        List<JsonObject> entries =
                list("/api/entries?zone=UTC&from=" + year + "-07-01&to=" + year + "-08-01", "entries");
        for (List<JsonObject> photos : List.of(gallery(year), entries)) {
            assertEquals(
                    List.of(expected),
                    photos.stream().map(PhotoTestCase::describe).sorted().toList());
        }
        assertEquals(ids(entries), ids(gallery(year)));
        assertEquals(ids(entries), ids(search("photos July " + year)));
        int total = http.json("/api/photos/days").getInteger("total");
        assertEquals(total, http.json("/api/search?q=photos").getInteger("total"));
        assertEquals(total, http.json("/api/summary").getJsonObject("features").getInteger("media", 0));
    }

    List<JsonObject> search(String query) {
        lake.settle();
        return list("/api/search?zone=UTC&q=" + URLEncoder.encode(query, UTF_8), "results");
    }

    static List<String> ids(List<JsonObject> items) {
        return items.stream().map(item -> item.getString("id")).sorted().toList();
    }

    JsonObject photo(int year, String title) {
        return gallery(year).stream()
                .filter(photo -> photo.getString("title").equals(title))
                .findFirst()
                .orElseThrow();
    }

    void change(String action, String id) {
        var response = http.post("/api/items/" + action, JsonObject.of("ids", List.of(id)));
        assertEquals(200, response.statusCode(), response::body);
    }
}
