package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads and imports on a full disk. The tests mount a small disk of their own, which only root can do. */
@Tag("integrity")
class FullDiskIT {
    private static final int FIRST = 4 << 20;

    @TempDir
    Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void anUploadToAFullDiskContinuesWhenThereIsSpace() throws IOException, InterruptedException {
        Path disk = Files.createDirectories(folder.resolve("data/uploads"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=70m", "lake-test", disk.toString()), "no right to mount");
        try (var lake = LakeUnderTest.fresh(folder.resolve("data"))) {
            // Only the size matters, and blanks are quicker to import than records.
            byte[] file =
                    Takeout.records(0, 2000).replace("\n", " ".repeat(5000)).getBytes(StandardCharsets.UTF_8);
            String hash = new Sha256().add(file).hex();
            assertEquals(204, send(lake, hash, file, 0, FIRST).statusCode());
            HttpResponse<String> full = send(lake, hash, file, FIRST, file.length);
            assertEquals(507, full.statusCode(), full::body);
            assertTrue(full.body().contains("disk-full"), full::body);
            assertEquals(FIRST, offset(lake, hash));

            assertTrue(run("mount", "-o", "remount,size=200m", disk.toString()));
            assertEquals(204, send(lake, hash, file, FIRST, file.length).statusCode());
            var uploaded = new JsonObject()
                    .put("uploads", List.of(new JsonObject().put("sha256", hash).put("name", "Records.json")));
            HttpResponse<String> begun = http.send(
                    lake.request("/api/imports")
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(uploaded.encode()))
                            .build(),
                    BodyHandlers.ofString());
            assertEquals(202, begun.statusCode(), begun::body);
            JsonObject ledger = lake.awaitEnd(new JsonObject(begun.body()).getString("id"));
            assertEquals(2000, ledger.getLong("stored"));
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    @Test
    void anImportOnAFullDiskSaysSoAndGoesOnWhenThereIsSpace() throws IOException, InterruptedException {
        Path disk = Files.createDirectories(folder.resolve("data/postgres"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=400m", "lake-test", disk.toString()), "no right to mount");
        try (var lake = LakeUnderTest.withOwnServers(folder.resolve("data"))) {
            long used = disk.toFile().getTotalSpace() - disk.toFile().getUsableSpace();
            assertTrue(run("mount", "-o", "remount,size=" + (used + (1 << 20)), disk.toString()));
            Path file = Takeout.file(folder.resolve("Records.json"), Takeout.records(0, 200_000));
            var reasons = new LinkedBlockingQueue<String>();
            try (var live = lake.client.listen(message -> {
                String reason = message.getString("waitingFor");
                if (reason != null) {
                    reasons.add(reason);
                }
            })) {
                String id = lake.client.startImport(List.of(file));
                Await.until(
                        "the import says what it waits for",
                        () -> reasons.stream()
                                .anyMatch(reason -> reason.matches("the disk is full; about \\d+ MB more is needed")));
                Await.until(
                        "health says so too",
                        () -> lake.client.health().encode().contains("An import is waiting: the disk is full"));

                assertTrue(run("mount", "-o", "remount,size=800m", disk.toString()));
                assertEquals(200_000, lake.awaitEnd(id).getLong("stored"));
            }
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    @Test
    void theSearchIndexLeavesSomeSpaceFreeAndGoesOnWhenThereIsMore() throws IOException, InterruptedException {
        Path disk = Files.createDirectories(folder.resolve("data/search"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=100m", "lake-test", disk.toString()), "no right to mount");
        try (var lake = LakeUnderTest.fresh(folder.resolve("data"))) {
            Path file = Files.writeString(folder.resolve("ann.vcf"), "BEGIN:VCARD\nVERSION:3.0\nFN:Ann\nEND:VCARD\n");
            assertEquals(
                    1, lake.awaitEnd(lake.client.startImport(List.of(file))).getLong("stored"));
            var search = new SearchClient(lake.client);
            Await.until("the status says why", () -> search.status().encode().contains("the disk is full"));
            assertEquals(1, search.status().getJsonObject("words").getLong("pending"));

            assertTrue(run("mount", "-o", "remount,size=200m", disk.toString()));
            Await.until(
                    "the contact is found",
                    () -> search.search(JsonObject.of("q", "Ann")).getLong("total") == 1);
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    private HttpResponse<String> send(LakeUnderTest lake, String hash, byte[] file, int from, int to)
            throws IOException, InterruptedException {
        var request = lake.request("/api/uploads/" + hash + "?offset=" + from)
                .header("Content-Type", "application/octet-stream")
                .method("PATCH", BodyPublishers.ofByteArray(file, from, to - from))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }

    private long offset(LakeUnderTest lake, String hash) throws IOException, InterruptedException {
        var request = lake.request("/api/uploads/" + hash).HEAD().build();
        return http.send(request, BodyHandlers.discarding())
                .headers()
                .firstValueAsLong("Upload-Offset")
                .orElse(-1);
    }

    /** Runs a program of the system. @return whether it succeeded */
    private static boolean run(String... words) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(Await.GUARD) && process.exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
