package datapunk.lake.bench.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * An import of synthetic points that no other import has.
 *
 * @param firstDay of its points, since the epoch
 */
record Upload(String id, long firstDay) {
    /** The number of points, enough to outlast the injection of a fault. */
    static final int POINTS = 400_000;

    private static final int INTERVAL = 5;
    private static final int DAYS = 30;
    private static final long FIRST_DAY = 16_000;
    private static final Set<String> RUNNING = Set.of("queued", "running", "waiting");

    /**
     * Uploads a file to a host, and returns when its import has been accepted.
     *
     * @param number selects the days
     */
    static Upload start(Testbed testbed, String host, int number) throws IOException, InterruptedException {
        long firstDay = FIRST_DAY + (long) DAYS * number;
        Path file = write(testbed.folder.resolve("Records.json"), firstDay);
        Lakes lakes = testbed.lakes;
        String upload = lakes.post(
                        host, "/api/uploads", JsonObject.of("name", "Records.json", "size", Files.size(file)))
                .getString("id");
        lakes.text(lakes.request(host, "/api/uploads/" + upload + "?offset=0")
                .setHeader("Content-Type", "application/octet-stream")
                .method("PATCH", BodyPublishers.ofFile(file)));
        JsonObject started =
                lakes.post(host, "/api/imports", JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", upload))));
        return new Upload(started.getString("id"), firstDay);
    }

    private static Path write(Path file, long firstDay) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            out.write("{\"locations\":[");
            for (int i = 0; i < POINTS; i++) {
                Instant time = Instant.ofEpochSecond(TimeUnit.DAYS.toSeconds(firstDay) + (long) INTERVAL * i);
                out.write((i == 0 ? "" : ",\n") + "{\"latitudeE7\":" + (556_700_000 + i % 997) + ",\"longitudeE7\":"
                        + (125_700_000 + i % 991) + ",\"accuracy\":10,\"timestamp\":\"" + time + "\"}");
            }
            out.write("]}");
        }
        return file;
    }

    /** Waits until the import has committed its first points. @return whether it has more to commit */
    boolean awaitProgress(Lakes lakes, String host) throws IOException, InterruptedException {
        JsonObject report = lakes.get(host, "/api/imports/" + id);
        while (report.getLong("read") == 0 && RUNNING.contains(report.getString("status"))) {
            Poll.pause(Duration.ofMillis(20));
            report = lakes.get(host, "/api/imports/" + id);
        }
        return report.getLong("read") < POINTS;
    }

    /** Waits until it has ended. @return whether it succeeded and counted each point once */
    boolean awaitEnd(Lakes lakes, String host) throws IOException, InterruptedException {
        Poll.until(
                "the import to end",
                () -> !RUNNING.contains(lakes.get(host, "/api/imports/" + id).getString("status")));
        JsonObject report = lakes.get(host, "/api/imports/" + id);
        return report.getString("status").equals("done")
                && report.getLong("read") == POINTS
                && report.getLong("stored") == POINTS;
    }

    /** Its points that are missing, and the surplus copies. */
    record Damage(long lost, long duplicated) {}

    /** Counts its points on the primary. */
    Damage check(Testbed testbed) throws IOException {
        String count = "select count(distinct time), count(*) from fix where day between " + firstDay + " and "
                + (firstDay + DAYS - 1);
        var found =
                testbed.query(testbed.primary(), count).entrySet().iterator().next();
        return new Damage(POINTS - found.getKey(), found.getValue() - found.getKey());
    }
}
