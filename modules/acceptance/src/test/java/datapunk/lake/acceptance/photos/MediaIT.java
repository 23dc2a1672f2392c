package datapunk.lake.acceptance.photos;

import static datapunk.lake.acceptance.support.MediaLake.mail;
import static datapunk.lake.acceptance.support.MediaLake.mailbox;
import static datapunk.lake.acceptance.support.MediaLake.tgz;
import static datapunk.lake.acceptance.support.MediaLake.zip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.drew.imaging.jpeg.JpegMetadataReader;
import com.drew.metadata.exif.GpsDirectory;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestRawFile;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding, copying, serving and deleting the files of photos and emails. */
@Tag("integrity")
class MediaIT {
    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MediaLake media;

    @TempDir
    Path folder;

    private final List<String> imports = new ArrayList<>();

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(data);
        media = new MediaLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @AfterEach
    void undoLeavesNothing() {
        for (String id : imports) {
            assertEquals(
                    2,
                    media.http()
                                    .send(lake.request("/api/imports/" + id).DELETE())
                                    .statusCode()
                            / 100);
        }
        Await.until(
                "nothing is left",
                () -> media.count("media_file") + media.count("media_source") + media.count("thumbnail") == 0);
        assertEquals(0, media.count("item"));
    }

    private void load(Path... files) {
        imports.add(lake.load(files).getString("id"));
    }

    private void upload(Path file, boolean keep) throws IOException {
        JsonObject request = media.http().transfer(new LakeHttp.Upload(file)).put("keep", keep);
        imports.add(lake.awaitEnd(new JsonObject(
                                media.http().post("/api/imports", request).body())
                        .getString("id"))
                .getString("id"));
        lake.settle();
    }

    private Path write(String name, byte[] bytes) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.write(folder.resolve(name), bytes);
    }

    private static byte[] photo(int day) throws IOException {
        return TestPhoto.at("2020-03-%02dT12:00:00Z".formatted(day)).bytes();
    }

    private static Path stored(byte[] bytes) {
        return data.resolve("uploads/1").resolve(new Sha256().add(bytes).hex());
    }

    @Test
    void photosAreFoundInEveryKindOfContainer() throws Exception {
        var undated = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(640, 480, BufferedImage.TYPE_INT_RGB), "png", undated);
        write("folder/a [1].jpg", photo(1));
        write("folder/undated.png", undated.toByteArray());
        load(
                folder.resolve("folder"),
                write("stored.zip", zip(ZipEntry.STORED, Map.of("x/2.jpg", photo(2)))),
                write(
                        "deflated.zip",
                        zip(
                                ZipEntry.DEFLATED,
                                Map.of(
                                        "3.jpg",
                                        photo(3),
                                        "in.zip",
                                        zip(ZipEntry.DEFLATED, Map.of("4.jpg", photo(4)))))),
                write("packed.tgz", tgz(Map.of("a.txt", new byte[9], "ä/5.jpg", photo(5)))));
        Files.delete(folder.resolve("packed.tgz"));
        assertEquals(6, media.count("thumbnail"));
        List<String> names = List.of("a [1].jpg", "2.jpg", "3.jpg", "4.jpg", "5.jpg");
        for (int day = 1; day <= names.size(); day++) {
            String url = media.url("media", names.get(day - 1));
            assertArrayEquals(photo(day), media.bytes(url + "/original"));
            var part = media.send(lake.request(url + "/original")
                    .header("Range", "bytes=100-199")
                    .header("Accept-Encoding", "gzip"));
            assertEquals(206, part.statusCode());
            assertArrayEquals(Arrays.copyOfRange(photo(day), 100, 200), part.body());
            assertEquals(List.of(316, 640), List.of(media.width(url, 256), media.width(url, 2048)));
            assertEquals(day >= 4, Files.exists(stored(photo(day))), "only packed files are copied");
        }
        assertEquals(316, media.width(media.url("media", "undated.png"), 256));
        assertEquals(
                folder + "/deflated.zip!/in.zip!/4.jpg",
                media.http().json(media.url("media", "4.jpg")).getString("where"));
    }

    @Test
    void aPhotoThatAnOlderReaderStoredAtItsWallClockTimeIsFound() throws Exception {
        load(write("1.jpg", photo(1)));
        sql("update item set t = t + interval '2 hours'");
        for (String table : List.of("media_file", "media_source", "media_scan", "thumbnail")) {
            sql("delete from " + table);
        }
        assertEquals(200, media.http().post("/api/media/scan", JsonObject.of()).statusCode());
        lake.settle();
        assertArrayEquals(photo(1), media.bytes(media.url("media", "1.jpg") + "/original"));
    }

    @Test
    void emailsAreFoundInEveryKindOfContainer() throws Exception {
        String filler = ("x".repeat(70) + "\n").repeat(70_000);
        Path plain = write("folder/plain.mbox", mailbox(mail("m1", "one"), mail("m2", "two")));
        load(
                plain.getParent(),
                write("one.eml", mail("m3", "three").getBytes(StandardCharsets.UTF_8)),
                write(
                        "small.zip",
                        zip(ZipEntry.DEFLATED, Map.of("a.mbox", mailbox(mail("m4", "four"), mail("m5", "five"))))),
                write(
                        "large.zip",
                        zip(ZipEntry.DEFLATED, Map.of("a.mbox", mailbox(mail("m6", filler), mail("m7", "seven"))))),
                write("mail.tgz", tgz(Map.of("a.mbox", mailbox(mail("m8", "eight"))))));
        assertEquals(2, media.count("media_source where origin = 'copy'"));
        Files.write(plain, mailbox(mail("later", "appended")), StandardOpenOption.APPEND);
        List<String> texts = List.of("one", "two", "three", "four", "five", filler, "seven", "eight");
        for (int i = 1; i <= texts.size(); i++) {
            assertEquals(mail("m" + i, texts.get(i - 1)), media.text(media.url("mail", "m" + i) + "/original"));
        }
        var headers =
                media.send(lake.request(media.url("mail", "m3") + "/original")).headers();
        assertTrue(headers.firstValue("Content-Disposition").orElseThrow().startsWith("attachment"));
        assertTrue(headers.firstValue("Content-Security-Policy").orElseThrow().startsWith("sandbox"));

        Files.write(plain, mailbox(mail("m9", "uno"), mail("m0", "dos")));
        assertEquals("404 media-moved", media.refusal(media.url("mail", "m1") + "/original"));
    }

    @Test
    void aMovedOriginalKeepsItsThumbnailAndSaysWhereItWas() throws Exception {
        Path file = write("disk/1.jpg", photo(1));
        write("disk/2.jpg", Arrays.copyOf(photo(2), 2000));
        load(file.getParent());
        String url = media.url("media", "1.jpg");
        assertEquals("422 media-damaged", media.refusal(media.url("media", "2.jpg") + "/thumbnail"));

        Files.move(file.getParent(), folder.resolve("elsewhere"));
        assertEquals(316, media.width(url, 256));
        assertEquals("404 media-moved", media.refusal(url + "/original"));
        JsonObject moved = media.http().json(url);
        assertEquals(
                List.of(false, "media-moved", file.toString()),
                Stream.of("available", "code", "where").map(moved::getValue).toList());

        write("disk/1.jpg", photo(9));
        assertEquals("404 media-moved", media.refusal(url + "/original"));
        Files.setLastModifiedTime(write("disk/1.jpg", photo(1)), FileTime.fromMillis(0));
        assertArrayEquals(photo(1), media.bytes(url + "/original"));

        Files.delete(file);
        load(folder.resolve("elsewhere"));
        assertArrayEquals(photo(1), media.bytes(url + "/original"));
    }

    /** A restore leaves this state for the files of a folder that is gone. */
    @Test
    void restoredFilesOfAFolderAreServedFromTheStoreAndGoWithTheirItems() throws Exception {
        byte[] mailbox = mailbox(mail("r1", "one"), mail("r2", "two"));
        byte[] grown = mailbox(mail("r1", "one"), mail("r2", "two"), mail("r3", "later"));
        Path file = write("disk/1.jpg", photo(1));
        write("disk/a.mbox", mailbox);
        load(file.getParent());
        for (var restored : Map.of("1.jpg", photo(1), "a.mbox", grown).entrySet()) {
            Path stored = stored(restored.getValue());
            Files.createDirectories(stored.getParent());
            Files.write(stored, restored.getValue());
            Files.delete(file.resolveSibling(restored.getKey()));
            sql("update media_source set key = '1/%s' where name = 'disk/%s'"
                    .formatted(stored.getFileName(), restored.getKey()));
        }

        media.http().post("/api/media/scan", JsonObject.of());
        lake.settle();
        String url = media.url("media", "1.jpg");
        assertArrayEquals(photo(1), media.bytes(url + "/original"));
        assertEquals(file.toString(), media.http().json(url).getString("where"));
        assertEquals(mail("r2", "two"), media.text(media.url("mail", "r2") + "/original"));

        undoLeavesNothing();
        imports.clear();
        List<Path> copies = List.of(stored(photo(1)), stored(grown));
        Await.until("they are deleted", () -> copies.stream().noneMatch(Files::exists));
    }

    /** A recovery to before an undo leaves this state: the rows are there, and the file is not. */
    @Test
    void aDeletedUploadSaysToUploadItAgain() throws Exception {
        Path file = write("1.jpg", photo(1));
        upload(file, true);
        String url = media.url("media", "1.jpg");
        Files.delete(stored(photo(1)));
        assertEquals("404 media-deleted", media.refusal(url + "/original"));
        assertEquals("404 media-deleted", media.refusal(url + "/thumbnail?size=2048"));
        assertTrue(media.http().text(url).contains("Upload it again."));
        upload(file, true);
        assertArrayEquals(photo(1), media.bytes(url + "/original"));
    }

    @Test
    void failingBackgroundWorkShowsInTheHealth() throws Exception {
        sql("alter table media_source add constraint broken check (false) not valid");
        try {
            imports.add(lake.loadWithoutSettling(write("1.jpg", photo(1))).getString("id"));
            assertTrue(media.http().awaitHealth("media", "degraded").contains("cannot be prepared"));
        } finally {
            sql("alter table media_source drop constraint broken");
        }
        media.http().post("/api/media/scan", JsonObject.of());
        media.http().awaitHealth("media", "up");
    }

    @Test
    void linksNeedNoHeaderAndEndWithTheirSession() throws Exception {
        load(write("1.jpg", photo(1)), write("2.jpg", photo(2)));
        String url = media.url("media", "1.jpg");
        for (String path : List.of(url, url + "/thumbnail", url + "/original", "/api/media/status")) {
            assertEquals("401 token-missing", media.refusal(media.anonymous(path)));
        }
        addAccount(2, "other-token");
        assertEquals(
                "404 media-unknown",
                media.refusal(media.anonymous(url + "/thumbnail").header("Authorization", "Bearer other-token")));
        assertEquals(
                "404 media-unknown",
                media.refusal(media.anonymous(url + "/original").header("Authorization", "Bearer other-token")));
        assertEquals("400 id-malformed", media.refusal("/api/media/..%2F..%2Fetc/original"));
        assertEquals("400 size-unknown", media.refusal(url + "/thumbnail?size=9999"));

        sql("insert into session (shard_key, id, secret_hash, browser, created, used) values (1, gen_random_uuid(), '"
                + new Sha256().add("session").hex() + "', '', now(), now())");
        String link = new JsonObject(media.http()
                        .send(media.anonymous(url).header("Authorization", "Bearer session"))
                        .body())
                .getString("url");
        // Any few letters can occur in the encoded token by chance, so the file's name is sought in its bytes.
        assertTrue(link.matches("/api/media/[\\w-]{32}/original\\?link=[\\w-]+"), link);
        byte[] token = Base64.getUrlDecoder().decode(link.substring(link.indexOf('=') + 1));
        assertFalse(new String(token, StandardCharsets.ISO_8859_1).contains("1.jpg"), link);
        assertArrayEquals(photo(1), media.send(media.anonymous(link)).body());
        assertEquals(
                "403 media-link-invalid",
                media.refusal(media.anonymous(link.replace(url, media.url("media", "2.jpg")))));
        assertEquals("403 media-link-invalid", media.refusal(media.anonymous(url + "/original?link=x")));
        sql("delete from session");
        Await.until(
                "the link has ended",
                () -> media.http().send(media.anonymous(link)).statusCode() == 403);
    }

    private static void addAccount(int shard, String token) throws SQLException {
        sql("insert into account (shard_key, name, token_hash) values (%d, 'other', '%s')"
                .formatted(shard, new Sha256().add(token).hex()));
    }

    private static void sql(String statement) throws SQLException {
        try (var connection = lake.database().connect()) {
            connection.createStatement().execute(statement);
        }
    }

    private static void delete(String day, String originals) {
        var deletion = JsonObject.of(
                "kind", "delete", "start", day + "T11:00:00Z", "end", day + "T13:00:00Z", "originals", originals);
        assertEquals(
                201,
                media.http()
                        .post("/api/corrections", JsonObject.of("corrections", List.of(deletion)))
                        .statusCode());
    }

    private static boolean hasGps(byte[] photo) throws Exception {
        return JpegMetadataReader.readMetadata(new ByteArrayInputStream(photo))
                .containsDirectoryOfType(GpsDirectory.class);
    }

    @Test
    void droppingAnUploadFirstSavesItsMediaWithoutDeletedPositions() throws Exception {
        // The sidecar moves the second photo into the deleted period.
        byte[] sidecar = "{\"title\": \"21.jpg\", \"photoTakenTime\": {\"timestamp\": \"1584705600\"}}"
                .getBytes(StandardCharsets.UTF_8);
        byte[] takeout = zip(
                ZipEntry.DEFLATED,
                Map.of(
                        "p/20.jpg",
                        photo(20),
                        "p/21.jpg",
                        photo(28),
                        "p/21.jpg.json",
                        sidecar,
                        "p/22.jpg",
                        photo(22),
                        "a.mbox",
                        mailbox(mail("kept", "text"))));
        upload(write("takeout.zip", takeout), true);
        assertArrayEquals(photo(28), media.bytes(media.url("google.photos", "21.jpg") + "/original"));

        delete("2020-03-20", "keep");
        assertFalse(hasGps(media.bytes(media.url("media", "20.jpg") + "/original")));
        assertTrue(Files.exists(stored(takeout)));

        delete("2020-03-20", "drop");
        Await.until("the upload is deleted", () -> !Files.exists(stored(takeout)));
        for (String name : List.of("20.jpg", "21.jpg")) {
            String url = media.url("media", name);
            byte[] served = media.bytes(url + "/original");
            assertFalse(hasGps(served));
            assertTrue(Files.exists(stored(served)), "it is stored as it is served");
            assertTrue(media.http().json(url).getBoolean("positionRemoved"));
            assertEquals(640, media.width(url, 1024));
        }
        assertFalse(Files.exists(stored(photo(20))));
        assertTrue(hasGps(media.bytes(media.url("media", "22.jpg") + "/original")));
        assertEquals(mail("kept", "text"), media.text(media.url("mail", "kept") + "/original"));
    }

    private byte[] rawFile(TestRawFile.Preview preview) throws Exception {
        write("raw.tif", TestRawFile.with(preview));
        OtherPrograms.run(
                folder,
                "exiftool",
                "-m",
                "-overwrite_original",
                "-DateTimeOriginal=2020:03:17 12:00:00",
                "-GPSLatitude=52.5",
                "-GPSLatitudeRef=N",
                "-GPSLongitude=13.4",
                "-GPSLongitudeRef=E",
                "raw.tif");
        return Files.readAllBytes(folder.resolve("raw.tif"));
    }

    @Test
    void droppingAnUploadKeepsItsRawFilesWholeAndNeverServesAThumbnailAsTheOriginal() throws Exception {
        byte[] large = rawFile(TestRawFile.Preview.JPEG_STRIP);
        byte[] small = rawFile(TestRawFile.Preview.NONE);
        byte[] upload = zip(ZipEntry.DEFLATED, Map.of("large.dng", large, "small.dng", small));
        upload(write("raw.zip", upload), true);
        assertEquals(200, media.width(media.url("media", "large.dng"), 2048));

        delete("2020-03-17", "drop");
        Await.until("the upload is deleted", () -> !Files.exists(stored(upload)));
        assertTrue(Files.exists(stored(large)) && Files.exists(stored(small)));
        assertTrue(media.http()
                .json("/api/imports/" + imports.getFirst())
                .getString("message")
                .matches("Saved unchanged, because their location cannot be removed .*: large.dng, small.dng."));
        byte[] served = media.bytes(media.url("media", "large.dng") + "/original");
        assertFalse(hasGps(served));
        assertEquals(400, ImageIO.read(new ByteArrayInputStream(served)).getHeight());
        assertTrue(media.refusal(media.url("media", "small.dng") + "/original").endsWith(" media-position-kept"));
        assertEquals(2, media.count("media_file where settled"), "they are not copied again in every round");
    }

    @Test
    void anEarlierCopyLosesItsPositionTooAndGoesWithItsImport() throws Exception {
        load(write("a.tgz", tgz(Map.of("25.jpg", photo(25)))));
        Path copy = stored(photo(25));
        assertTrue(Files.exists(copy));
        delete("2020-03-25", "auto");
        Await.until("the copy with the position is deleted", () -> !Files.exists(copy));
        Path erased = stored(media.bytes(media.url("media", "25.jpg") + "/original"));
        assertFalse(hasGps(Files.readAllBytes(erased)));
        undoLeavesNothing();
        imports.clear();
        Await.until("the copy is deleted", () -> !Files.exists(erased));
    }

    @Test
    void anUploadThatIsNotKeptLeavesPreviews() throws Exception {
        byte[] archive =
                tgz(Map.of("big.jpg", new TestPhoto(Instant.parse("2020-04-01T00:00:00Z"), 2400, 1200, 1).bytes()));
        upload(write("a.tgz", archive), false);
        Await.until("the upload is deleted", () -> !Files.exists(stored(archive)));
        String url = media.url("media", "big.jpg");
        assertTrue(media.http().json(url).getBoolean("previewOnly"));
        assertEquals(List.of(316, 2048), List.of(media.width(url, 256), media.width(url, 2048)));
        assertEquals(0, media.count("media_source where origin <> 'preview'"));
    }
}
