package datapunk.lake.acceptance.support;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import javax.imageio.ImageIO;

/** A small Takeout: three weeks in Utrecht with a trip to Lisbon, and photos of both. */
public final class PhotoLibrary {
    /** Sidecars without files, one a day from 2015 on. They make the gallery long. */
    static final int OLD = 400;
    /** The size of the gallery: the old ones, four items of the trip and one without a date. */
    public static final int TOTAL = OLD + 5;

    private static final Instant START = Instant.parse("2021-05-01T00:00:00Z");
    private static final Instant OUT = Instant.parse("2021-05-10T08:00:00Z");
    private static final Instant BACK = Instant.parse("2021-05-14T14:00:00Z");
    private static final Duration FLIGHT = Duration.ofHours(3);

    private PhotoLibrary() {}

    /** Writes the files into a folder. */
    public static Path write(Path folder) throws IOException {
        Files.writeString(folder.resolve("Records.json"), records());
        Path photos = Files.createDirectories(folder.resolve("Photos"));
        Files.write(photos.resolve("tram.jpg"), jpeg(0xe0b020));
        Files.write(photos.resolve("tram-edited.jpg"), jpeg(0xffd040));
        sidecar(photos, "tram.jpg", Instant.parse("2021-05-11T09:00:00Z"), 38.7101, -9.1401);
        Files.write(photos.resolve("dinner.jpg"), jpeg(0x2060c0));
        sidecar(photos, "dinner.jpg", Instant.parse("2021-05-11T19:00:00Z"), 0, 0);
        try (InputStream clip = PhotoLibrary.class.getResourceAsStream("/photos/clip.mp4")) {
            Files.copy(Objects.requireNonNull(clip), photos.resolve("waves.mp4"));
        }
        sidecar(photos, "waves.mp4", Instant.parse("2021-05-11T20:00:00Z"), 0, 0);
        Files.write(photos.resolve("broken.jpg"), Arrays.copyOf(jpeg(0), 40));
        sidecar(photos, "broken.jpg", Instant.parse("2021-05-12T10:00:00Z"), 0, 0);
        Files.write(photos.resolve("scan.jpg"), jpeg(0x808080));
        for (int i = 0; i < OLD; i++) {
            sidecar(
                    photos,
                    "old" + i + ".jpg",
                    Instant.parse("2015-01-01T12:00:00Z").plus(Duration.ofDays(i)),
                    0,
                    0);
        }
        return folder;
    }

    private static String records() {
        var points = new JsonArray();
        for (Instant at = START; at.isBefore(START.plus(Duration.ofDays(21))); at = at.plusSeconds(900)) {
            boolean isAway = at.isAfter(OUT) && at.isBefore(BACK.plus(FLIGHT));
            if (!isAway || (at.isAfter(OUT.plus(FLIGHT)) && at.isBefore(BACK))) {
                points.add(JsonObject.of(
                        "timestamp",
                        at.toString(),
                        "latitudeE7",
                        isAway ? 387_100_000 : 520_900_000,
                        "longitudeE7",
                        isAway ? -91_400_000 : 51_200_000,
                        "accuracy",
                        10));
            }
        }
        return JsonObject.of("locations", points).encode();
    }

    private static void sidecar(Path folder, String name, Instant taken, double lat, double lon) throws IOException {
        var sidecar = JsonObject.of(
                "title", name,
                "photoTakenTime", JsonObject.of("timestamp", Long.toString(taken.getEpochSecond())),
                "geoData", JsonObject.of("latitude", lat, "longitude", lon));
        Files.writeString(folder.resolve(name + ".json"), sidecar.encode());
    }

    private static byte[] jpeg(int colour) throws IOException {
        var image = new BufferedImage(600, 400, BufferedImage.TYPE_INT_RGB);
        int[] pixels = new int[600 * 400];
        Arrays.fill(pixels, colour);
        image.setRGB(0, 0, 600, 400, pixels, 0, 600);
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", bytes);
        return bytes.toByteArray();
    }
}
