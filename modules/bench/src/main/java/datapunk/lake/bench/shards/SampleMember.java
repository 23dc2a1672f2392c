package datapunk.lake.bench.shards;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.LongLife;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A signed-in member who has uploaded points. The same days always have the same points.
 *
 * @param home the lake that stores the account
 * @param token the secret of the member's session
 */
public record SampleMember(LakeProcess home, String token) {
    /** The number of days with points. */
    static final int DAYS = 60;

    private static final LocalDate FIRST_DAY = LocalDate.of(2023, 1, 1);
    private static final int POLL_MILLIS = 200;

    /**
     * Accepts an invitation and uploads the points. Returns when the lake has derived everything from them.
     *
     * @param added the response that added the account
     */
    public static SampleMember fill(LakeProcess home, JsonObject added, Path folder)
            throws IOException, InterruptedException {
        return fill(home, added, folder, FIRST_DAY, DAYS);
    }

    /** The same with the points of other days. */
    static SampleMember fill(LakeProcess home, JsonObject added, Path folder, LocalDate first, int days)
            throws IOException, InterruptedException {
        String token = signIn(home, added);
        Path file = folder.resolve("takeout.zip");
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry("Records.json"));
            LongLife.writeOnce(first, first.plusDays(days), 1, zip);
        }
        JsonObject ledger = home.awaitEnd(home.importUpload(home.upload(file, token), token));
        if (!ledger.getString("status").equals("done")) {
            throw new IOException("The import failed: " + ledger.encode());
        }
        while (!home.isUpToDate()) {
            home.pause(POLL_MILLIS);
        }
        return new SampleMember(home, token);
    }

    /** Accepts an invitation, and returns the secret of the session. */
    static String signIn(LakeProcess home, JsonObject added) throws IOException, InterruptedException {
        String code = added.getJsonObject("invitation").getString("code");
        return home.post("/api/session", JsonObject.of("token", code)).getString("secret");
    }

    /** The path that lists the points of a day, counted from the first. */
    static String queryDay(int number) {
        LocalDate day = FIRST_DAY.plusDays(number);
        return "/api/points?limit=50000&from=" + day + "T00:00:00Z&to=" + day.plusDays(1) + "T00:00:00Z";
    }
}
