package datapunk.lake.acceptance.importing;

import static datapunk.lake.acceptance.support.LakeProgram.assertPrints;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.SourceClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API and the command say about sources, also after a reread, an undo and an export. */
class SourcesIT {
    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();

    /** Imports a point for each day of the first quarter of 2023, except from 10 to 14 February. */
    private String importTimeline() {
        String[] points = LocalDate.of(2023, 1, 1)
                .datesUntil(LocalDate.of(2023, 4, 1))
                .filter(day -> day.getMonthValue() != 2 || day.getDayOfMonth() < 10 || day.getDayOfMonth() > 14)
                .map(day -> Takeout.location(525_200_000, 134_000_000, 5, day + "T12:00:00Z"))
                .toArray(String[]::new);
        return lake.load(Takeout.file(folder.resolve("Records.json"), Takeout.records(points)))
                .getString("id");
    }

    private List<String> describe(String... fields) {
        return EditClient.objects(new SourceClient(lake.client).list().getJsonArray("sources"))
                .map(source -> String.join(
                        " ",
                        List.of(fields).stream()
                                .map(field -> String.valueOf(source.getValue(field)))
                                .toList()))
                .toList();
    }

    @Test
    void theCommandShowsGapsAndChangesASource() {
        importTimeline();
        String account = "--account=" + lake.readAccountId();
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            assertPrints(0, "1 of 1 source needs new data.", program.run("sources", account));
            assertPrints(
                    0,
                    "It has 1 gap:\n  2023-02-10 to 2023-02-14  5 days",
                    program.run("sources", "show", "google timeline", account));
            JsonObject changed = program.run("sources", "remind", "google.timeline", "30", "--json", account)
                    .json();
            assertEquals(
                    LocalDate.parse(changed.getString("refreshed")).plusDays(30).toString(), changed.getString("due"));
            assertEquals(
                    JsonObject.of("2023-01", 31, "2023-02", 23, "2023-03", 31),
                    changed.getJsonObject("coverage").getJsonObject("months"));
            assertPrints(0, "Google Timeline: ended", program.run("sources", "end", "google.timeline", account));
            assertEquals(List.of("ended 30 null"), describe("state", "interval", "due"));
            assertPrints(0, "Google Timeline: stopped", program.run("sources", "resume", "google.timeline", account));
            assertPrints(
                    1, "No source has the ID or name \"fitbit\"", program.run("sources", "end", "fitbit", account));
            assertPrints(2, "from 0 to 3650", program.run("sources", "remind", "google.timeline", "9999", account));
        }
    }

    @Test
    void aRereadIsNoNewExportAndAnUndoRemovesTheSource() {
        String id = importTimeline();
        lake.database()
                .queryText("update import set finished = '2023-04-02T10:00Z' where id = '" + id + "' returning 1");
        for (int round = 0; round < 2; round++) {
            id = lake.awaitEnd(lake.client.reread(id, false, List.of())).getString("id");
            assertEquals(List.of("google.timeline 2023-04-02 2023-07-01"), describe("id", "refreshed", "due"));
        }
        lake.client.undo(id);
        assertEquals(List.of(), describe("id"));
    }

    @Test
    void anEndedSourceStaysEndedInAnotherAccount() throws Exception {
        importTimeline();
        new SourceClient(lake.client).change("google.timeline", JsonObject.of("ended", true, "interval", 365));
        Path export =
                ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
        lake.switchToNewAccount();
        assertEquals(List.of(), describe("id"));
        new LakeHttp(lake).upload(new LakeHttp.Upload(export));
        assertEquals(List.of("google.timeline ended 365"), describe("id", "state", "interval"));
    }

    @Test
    void documentsCoverTheirDates() throws IOException {
        lake.load(Files.writeString(folder.resolve("2021-03-04 Lease.txt"), "The flat has two rooms."));
        JsonObject source =
                new SourceClient(lake.client).list().getJsonArray("sources").getJsonObject(0);
        assertEquals("2021-03-04", source.getJsonObject("coverage").getString("last"));
    }

    @Test
    void onlyOwnDevicesAreSourcesAndARevokedOneHasEnded() {
        String phone = addDevice("Pixel", true, Instant.now());
        addDevice("Old tracker", true, Instant.parse("2024-01-01T00:00:00Z"));
        addDevice("Ida's phone", false, Instant.now());
        lake.settle();
        assertEquals(
                List.of("Old tracker device stopped", "Pixel device current"), describe("name", "supply", "state"));
        lake.client.devices("DELETE", "/" + phone + "/key", null);
        assertEquals(List.of("stopped", "ended"), describe("state"));
    }

    private String addDevice(String name, boolean isOwn, Instant time) {
        JsonObject device = lake.client.devices("POST", "", JsonObject.of("name", name, "app", "api", "own", isOwn));
        var point = JsonObject.of("time", time.toString(), "lat", 55.6761, "lon", 12.5683);
        var request = lake.request("/api/observations")
                .setHeader("Authorization", "Bearer " + device.getString("key"))
                .POST(BodyPublishers.ofString(point.encode()));
        assertEquals(200, new LakeHttp(lake).send(request).statusCode());
        return device.getJsonObject("device").getString("id");
    }
}
