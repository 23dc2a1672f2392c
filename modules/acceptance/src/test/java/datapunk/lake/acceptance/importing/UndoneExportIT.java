package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After everything was undone, no row, file or Redis key holds anything of an export. */
@Tag("integrity")
class UndoneExportIT {
    /** A name that occurs nowhere else. */
    private static final String NAME = "Xanthippe";

    private static final String RECORDS = Takeout.records(
            Takeout.location(-61_650_000, 392_000_000, 5, "2019-03-04T05:06:07Z"),
            Takeout.location(-61_660_000, 392_010_000, 5, "2019-03-04T06:06:07Z"),
            Takeout.location(-61_660_000, 9_992_010_000L, 5, "2019-03-04T07:06:07Z"));
    private static final String ROUTE = "<?xml version='1.0'?><gpx version='1.1' creator='x'><trk><name>" + NAME
            + "</name><trkseg><trkpt lat='-6.16' lon='39.2'><time>2019-03-05T05:06:07Z</time></trkpt>"
            + "<trkpt lat='-6.17' lon='39.21'><time>2019-03-05T05:07:07Z</time></trkpt></trkseg></trk></gpx>";
    /** What tells something of the export: its names, the device, the town, and the day as text and as a number. */
    private static final List<String> TRACES = List.of(NAME, "1234567", "Zanzibar", "2019-03-0", "17959");

    @TempDir
    private Path folder;

    private static void ask(HttpClient http, LakeUnderTest lake, String path) throws Exception {
        var answer = http.send(lake.request(path).build(), BodyHandlers.ofByteArray());
        assertTrue(answer.statusCode() < 300, path + " " + answer.statusCode());
    }

    private static String upload(HttpClient http, LakeUnderTest lake) throws Exception {
        String hash = new Sha256().add(ROUTE).hex();
        var part = lake.request("/api/uploads/" + hash + "?offset=0").method("PATCH", BodyPublishers.ofString(ROUTE));
        assertEquals(204, http.send(part.build(), BodyHandlers.ofString()).statusCode());
        var file = new JsonObject().put("sha256", hash).put("name", NAME + ".gpx");
        var body = new JsonObject().put("uploads", new JsonArray().add(file)).encode();
        var start = lake.request("/api/imports").header("Content-Type", "application/json");
        return new JsonObject(
                        http.send(start.POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString())
                                .body())
                .getString("id");
    }

    @Test
    void nothingOfItIsLeftInTheDatabaseInFilesOrInRedis() throws Exception {
        TestDatabase database = LakeUnderTest.newDatabase();
        Path data = folder.resolve("data");
        try (var http = HttpClient.newHttpClient();
                var lake = LakeUnderTest.with(database, TestServers.redisUrl(), data)) {
            Path file = Takeout.file(folder.resolve(NAME + ".json"), RECORDS);
            String first = lake.load(file).getString("id");
            String second = upload(http, lake);
            assertEquals("done", lake.awaitEnd(second).getString("status"));
            for (String path :
                    List.of("/api/days/2019-03-04", "/api/days/2019-03-05", "/api/summary", "/api/tiles/4/9/8.mvt")) {
                ask(http, lake, path);
            }
            Await.until("Redis holds answers", () -> !answersInRedis(database).isEmpty());
            List<String> before = traces(database, data);
            for (String trace : TRACES) {
                assertTrue(before.stream().anyMatch(found -> found.startsWith(trace)), trace + " is not in " + before);
            }

            lake.client.undo(first);
            lake.client.undo(second);

            Await.until("Redis holds no answer", () -> answersInRedis(database).isEmpty());
            Await.until(
                    "what the end of the import still wrote is gone",
                    () -> traces(database, data).isEmpty());
        }
        assertEquals(List.of(), traces(database, data), "also not when the lake has stopped");
    }

    /** Where something of the export can be found. */
    private static List<String> traces(TestDatabase database, Path data) {
        var found = new ArrayList<String>();
        String tables = database.queryText(
                "select string_agg(table_name, ' ') from information_schema.tables where table_schema = 'public'"
                        + " and table_type = 'BASE TABLE' and table_name not in ('spatial_ref_sys', 'migration')");
        String rows = Stream.of(tables.split(" "))
                .map(table -> "select '%s' as name, t::text as content from %<s t".formatted(table))
                .collect(Collectors.joining(" union all "));
        for (String trace : TRACES) {
            String names =
                    "select coalesce(string_agg(distinct name, chr(10)), '') from (%s) r where content like '%%%s%%'";
            database.queryText(names.formatted(rows, trace))
                    .lines()
                    .forEach(table -> found.add(trace + " in table " + table));
        }
        found.addAll(ChangingFolder.inspect(data, UndoneExportIT::tracesInFiles));
        return found;
    }

    private static List<String> tracesInFiles(List<Path> paths) throws IOException {
        var found = new ArrayList<String>();
        for (Path file : paths) {
            if (!Files.isDirectory(file)) {
                String content = file + Files.readString(file, StandardCharsets.ISO_8859_1);
                TRACES.stream().filter(content::contains).forEach(trace -> found.add(trace + " in " + file));
            }
        }
        return found;
    }

    private static List<String> answersInRedis(TestDatabase database) {
        String lake = database.queryText("select id from lake");
        Vertx vertx = Vertx.vertx();
        try {
            var keys = Redis.createClient(vertx, TestServers.redisUrl())
                    .send(Request.cmd(Command.KEYS).arg("lake:*" + lake + "*:v:*"))
                    .await(TimeLimits.scale(120), TimeUnit.SECONDS);
            var found = new ArrayList<String>();
            keys.forEach(key -> found.add(key.toString()));
            return found;
        } catch (java.util.concurrent.TimeoutException e) {
            throw new AssertionError(e);
        } finally {
            vertx.close();
        }
    }
}
