package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converted videos, live and motion photos, and camera details. ffmpeg and ExifTool make and check the files. */
@Tag("integrity")
class VideoPlaybackIT {
    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static MediaLake media;
    private static byte[] clip;

    @BeforeAll
    static void start() throws Exception {
        Path roll = Files.createDirectory(folder.resolve("roll"));
        ffmpeg(roll, "-i testsrc=d=1:s=1601x901 -f lavfi -i sine=d=1 -r 5 -c:v mjpeg -metadata title=Secret old.avi");
        ffmpeg(roll, "-i testsrc=d=1:s=64x48 -c:v mpeg4 -metadata creation_time=2020-03-01T12:00:00Z IMG_1.MOV");
        ffmpeg(folder, "-i testsrc=d=1:s=96x48 -c:v mpeg4 clip.mp4");
        clip = Files.readAllBytes(folder.resolve("clip.mp4"));
        Files.write(
                roll.resolve("IMG_1.JPG"), TestPhoto.at("2020-03-01T12:00:00Z").bytes());
        Files.write(
                roll.resolve("still.jpg"), TestPhoto.at("2020-03-02T12:00:00Z").bytes());
        OtherPrograms.run(
                roll,
                "exiftool",
                "-overwrite_original",
                "-Make=Canon",
                "-Model=Canon EOS 6D",
                "-LensModel=EF50mm",
                "-ExposureTime=1/250",
                "-FNumber=2.8",
                "-ISO=400",
                "-FocalLength=50",
                "still.jpg");
        try (OutputStream out = Files.newOutputStream(roll.resolve("motion.jpg"))) {
            out.write(TestPhoto.at("2020-03-03T12:00:00Z").bytes());
            out.write("ftyp, and MotionPhoto_Data".getBytes(StandardCharsets.US_ASCII));
            out.write(clip);
            out.write("SEFH, which is a trailer, SEFT".getBytes(StandardCharsets.US_ASCII));
        }
        lake = PackageLake.newAccount();
        media = new MediaLake(lake);
        lake.load(roll);
    }

    @AfterAll
    static void stop() {
        if (lake != null) {
            lake.close();
        }
    }

    private static void ffmpeg(Path in, String arguments) throws Exception {
        OtherPrograms.run(in, ("ffmpeg -v error -f lavfi " + arguments).split(" ", -1));
    }

    /** Asks until the conversion has ended, and returns the codecs, size and title of its result. */
    private static String probe(String url) throws Exception {
        HttpResponse<byte[]> response;
        do {
            response = media.send(media.anonymous(url));
        } while (response.statusCode() == 202);
        assertEquals(200, response.statusCode());
        Files.write(folder.resolve("result"), response.body());
        String command =
                "ffprobe -v error -of csv=p=0 -show_entries stream=codec_name,width,height:format_tags=title result";
        return OtherPrograms.run(folder, command.split(" ", -1)).strip().replaceAll("\\s+", " ");
    }

    @Test
    void aVideoIsConvertedOnDemandAndWithoutItsMetadataUntilItIsHidden() throws Exception {
        String url = media.url("media", "old.avi");
        String link = media.http().json(url).getString("convertedUrl");
        assertEquals("h264,1280,720 aac", probe(link));
        assertEquals("vp8,1280,720 opus", probe(link + "&to=webm"));
        assertEquals(
                206,
                media.send(media.anonymous(link).header("Range", "bytes=0-0")).statusCode());
        assertEquals("400 parameter-malformed", media.refusal(url + "/converted?to=gif"));
        media.http().post("/api/items/hide", JsonObject.of("ids", List.of(url.replace("/api/media/", ""))));
        assertEquals("404 media-unknown", media.refusal(media.anonymous(link)));
    }

    @Test
    void theVideoOfALiveOrMotionPhotoIsFound() throws Exception {
        String motion = media.url("media", "motion.jpg");
        String live = media.url("media", "IMG_1.JPG");
        for (String url : List.of(motion, live)) {
            assertEquals(JsonObject.of("motion", true), media.http().json(url + "/details"));
        }
        assertArrayEquals(clip, media.bytes(motion + "/motion"));
        assertArrayEquals(Files.readAllBytes(folder.resolve("roll/IMG_1.MOV")), media.bytes(live + "/motion"));
        assertEquals("h264,96,48", probe(media.http().json(motion).getString("convertedUrl")));
        assertEquals("h264,64,48", probe(media.http().json(live).getString("convertedUrl")));
    }

    @Test
    void aStillHasItsCameraDetailsAndNoVideo() throws Exception {
        String url = media.url("media", "still.jpg");
        JsonObject details = media.http().json(url + "/details");
        assertFalse((Boolean) details.remove("motion"));
        assertEquals(
                JsonObject.of(
                        "camera",
                        "Canon EOS 6D",
                        "lens",
                        "EF50mm",
                        "exposureSeconds",
                        0.004,
                        "fNumber",
                        2.8,
                        "iso",
                        400.0,
                        "focalLength",
                        50.0),
                details);
        assertEquals("404 media-no-video", media.refusal(url + "/motion"));
    }
}
