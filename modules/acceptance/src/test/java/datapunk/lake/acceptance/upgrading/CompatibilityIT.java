package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The backup and the export of each release open whole, with the same values; see tools/release. */
@Tag("integrity")
class CompatibilityIT {
    private static final Path INPUT = Path.of("../../tools/release/input");

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private String token = "";
    private URI url;

    static List<Path> releases() throws IOException {
        return files(Path.of("src/test/resources/releases").toAbsolutePath());
    }

    private static List<Path> files(Path parent) throws IOException {
        try (Stream<Path> found = Files.list(parent)) {
            return found.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theBackupOfAReleaseIsRestoredWhole(Path release) throws Exception {
        var recorded = new RecordedRelease(release);
        token = recorded.readCredential("token");
        TestDatabase database = TestServers.database();
        Path data = folder.resolve("data");
        try (var program =
                new LakeProgram(data, database.url()).withVariable("LAKE_REDIS_URL", TestServers.redisUrl())) {
            var restored =
                    program.run("restore", copy(release.resolve("backup")).toString());
            assertEquals(0, restored.code(), restored::toString);
        }
        try (var lake = LakeUnderTest.with(database, TestServers.redisUrl(), data)) {
            url = URI.create(lake.url());
            assertEquals(List.of(), changedResponses(release));
            uploadDeletionAndDeviceKeyStillWork(lake.client, recorded.readCredential("key"));
            if (recorded.hasExport()) {
                RecordedRelease.checkRemovedMessages(url, lake.localKey(), folder);
                assertEquals(404, recorded.openShareLink(url).statusCode(), "A restore revokes all share links.");
            }
        }
    }

    static Stream<RecordedRelease> exportingReleases() throws IOException {
        return releases().stream().map(RecordedRelease::new).filter(RecordedRelease::hasExport);
    }

    @ParameterizedTest
    @MethodSource("exportingReleases")
    void theExportOfAReleaseIsImportedWhole(RecordedRelease release) throws Exception {
        try (var lake = LakeUnderTest.fresh(folder.resolve("data"))) {
            JsonObject report = lake.load(release.export());
            assertEquals("done", report.getString("status"), report::encodePrettily);
            assertEquals(0, report.getLong("rejected"), report::encodePrettily);
            for (Object file : report.getJsonArray("files")) {
                assertFalse(((JsonObject) file).getBoolean("partial"), file::toString);
            }
            Path again = http.send(
                            lake.request("/api/export").build(), BodyHandlers.ofFile(folder.resolve("again.zip")))
                    .body();
            JsonObject released = readExport(release.export());
            assertEquals(5, released.size(), released.fieldNames()::toString);
            List<String> changes = new ArrayList<>();
            compare("export", released, readExport(again), changes);
            assertEquals(List.of(), changes);
            RecordedRelease.checkRemovedMessages(URI.create(lake.url()), lake.localKey(), folder);
        }
    }

    /** The records and edits of an export, by file. An import does not create the user's own devices. */
    private static JsonObject readExport(Path export) throws IOException {
        var contents = new JsonObject();
        try (var zip = FileSystems.newFileSystem(export)) {
            for (Path file : files(zip.getPath("/"))) {
                if (file.toString().matches("/(edits|points|measurements|items).*")) {
                    List<String> lines = Files.readAllLines(file);
                    contents.put(
                            file.toString(),
                            new JsonArray(lines.subList(1, lines.size() - 1).stream()
                                    .map(JsonObject::new)
                                    .filter(line -> !line.getBoolean("own", false))
                                    .toList()));
                }
            }
        }
        return contents;
    }

    /** A restore links and locks files of the backup, which must not reach the sources. */
    private Path copy(Path backup) throws IOException {
        Path copy = folder.resolve("backup");
        try (Stream<Path> all = Files.walk(backup)) {
            for (Path file : all.toList()) {
                Files.copy(file, copy.resolve(backup.relativize(file).toString()));
            }
        }
        return copy;
    }

    private List<String> changedResponses(Path release) throws IOException, InterruptedException {
        List<String> changes = new ArrayList<>();
        for (Path recorded : files(release.resolve("responses"))) {
            List<String> lines = Files.readAllLines(recorded);
            String request = lines.getFirst();
            compare(request, new JsonObject(lines.getLast()), new JsonObject(get(request)), changes);
        }
        return changes;
    }

    /** Fields may be added, and a generation may differ. All other values must be equal. */
    static void compare(String at, Object released, Object now, List<String> changes) {
        if (released instanceof JsonObject fields && now instanceof JsonObject current) {
            for (String name : fields.fieldNames()) {
                if (!current.containsKey(name)) {
                    changes.add(at + "." + name + " is gone");
                } else if (!name.equals("generation")) {
                    compare(at + "." + name, fields.getValue(name), current.getValue(name), changes);
                }
            }
        } else if (released instanceof JsonArray list && now instanceof JsonArray current) {
            if (list.size() != current.size()) {
                changes.add(at + " had " + list.size() + " elements and has " + current.size());
            }
            for (int i = 0; i < Math.min(list.size(), current.size()); i++) {
                compare(at + "[" + i + "]", list.getValue(i), current.getValue(i), changes);
            }
        } else if (!Objects.equals(released, now)) {
            changes.add(at + " was " + released + " and is " + now);
        }
    }

    private void uploadDeletionAndDeviceKeyStillWork(LakeClient client, String deviceKey)
            throws IOException, InterruptedException {

        long fixes = client.summary().getLong("fixes");
        JsonObject upload = client.imports().getJsonObject(0);
        assertEquals(
                Files.size(INPUT.resolve("run.gpx")),
                upload.getJsonObject("originals").getLong("bytes"));
        JsonObject reread = LakeUnderTest.awaitEnd(client, client.reread(upload.getString("id"), false, List.of()));
        assertEquals("done", reread.getString("status"), reread::encodePrettily);

        Path again = Takeout.file(folder.resolve("again.json"), Files.readString(INPUT.resolve("Records.json")) + "\n");
        assertEquals(
                6,
                LakeUnderTest.awaitEnd(client, client.startImport(List.of(again)))
                        .getLong("rejected"));
        assertEquals(fixes, client.summary().getLong("fixes"));
        assertTrue(get("/api/places").contains("Guest house"));

        send(HttpRequest.newBuilder(url.resolve("/in/" + deviceKey))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        "{\"_type\":\"location\",\"lat\":35.34,\"lon\":139.56,\"tst\":1571040060}")));
        assertEquals(fixes + 1, client.summary().getLong("fixes"));
    }

    private String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(url.resolve(path)).header("Authorization", "Bearer " + token));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = http.send(request.build(), BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return response.body();
    }
}
