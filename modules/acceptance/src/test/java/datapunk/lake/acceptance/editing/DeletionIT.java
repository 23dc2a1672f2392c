package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.DeletionText;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleting a period removes its positions everywhere, and no file that the user did not agree to lose. */
@Tag("integrity")
class DeletionIT {
    /** 18:00 in Tokyo. */
    private static final Instant START = Instant.parse("2019-10-12T09:00:00Z");

    private static final Instant END = START.plusSeconds(3600);
    private static final String PHOTO_LATITUDE = "35.31987";
    private static final String ENTRIES = "/api/entries?from=2019-10-12&to=2019-10-13&zone=Asia/Tokyo";

    private static final String SPREADSHEET = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    @TempDir
    Path folder;

    private LakeUnderTest lake;
    private LakeHttp http;

    @BeforeEach
    void start() {
        lake = PackageLake.newAccount();
        http = new LakeHttp(lake);
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    /** A point every minute in Kamakura. */
    private static String gpx(Instant first, int points, String extensions) {
        return IntStream.range(0, points)
                .mapToObj(i -> "<trkpt lat=\"35.%d\" lon=\"139.55\"><time>%s</time>%s</trkpt>"
                        .formatted(3000 + i, first.plusSeconds(60L * i), extensions))
                .collect(Collectors.joining(
                        "",
                        "<gpx version=\"1.1\" xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>",
                        "</trkseg></trk></gpx>"));
    }

    private static String sidecar(String name, Instant taken) {
        var place = JsonObject.of("latitude", Double.valueOf(PHOTO_LATITUDE), "longitude", 139.5467, "altitude", 21.5);
        return JsonObject.of("title", name, "description", "Dinner", "geoData", place)
                .put("photoTakenTime", JsonObject.of("timestamp", String.valueOf(taken.getEpochSecond())))
                .put("geoDataExif", place.copy().put("longitude", 139.5))
                .encode();
    }

    private Path file(String name, String text) {
        return Takeout.file(folder.resolve(name), text);
    }

    private Path takeout() {
        return Takeout.zip(
                folder.resolve("takeout.zip"),
                "Takeout/track.gpx",
                gpx(START.minusSeconds(1800), 120, ""),
                "Takeout/Google Photos/Japan/a.jpg.json",
                sidecar("a.jpg", START.plusSeconds(1200)),
                "Takeout/Mail/all.mbox",
                """
                From a@example.org Sat Oct 12 09:30:00 2019
                From: a@example.org
                To: b@example.org
                Subject: Hello
                Date: Sat, 12 Oct 2019 09:30:00 +0000
                Message-ID: <1@example.org>

                See you.
                """);
    }

    private JsonObject deletion(String originals) {
        return JsonObject.of("start", START.toString(), "end", END.toString(), "originals", originals);
    }

    private static List<String> actions(JsonObject report) {
        return report.getJsonArray("files").stream()
                .map(JsonObject.class::cast)
                .map(file -> file.getString("name") + " " + file.getString("action"))
                .toList();
    }

    /** The stored originals, by the names of the test's files with the same bytes, or else "rewritten". */
    private List<String> stored() {
        try (Stream<Path> files = Files.walk(lake.dataFolder().resolve("uploads/" + lake.readAccountId()));
                Stream<Path> sources = Files.list(folder)) {
            Map<String, String> names = new HashMap<>();
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                names.put(new Sha256().add(source).hex(), source.getFileName().toString());
            }
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9a-f]{64}"))
                    .map(hash -> names.getOrDefault(hash, "rewritten"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of("changing: " + e);
        }
    }

    private void awaitStored(String... names) {
        Await.until("the stored originals are " + List.of(names), () -> stored().equals(List.of(names)));
    }

    @Test
    void onlyTheUploadWithTheDeletedPointsChangesWhetherUploadedBeforeOrAfter() throws IOException {
        var ride = new Upload(file("ride.gpx", gpx(START, 90, "")));
        var wedding = new Upload(Takeout.zip(
                folder.resolve("wedding.zip"), "w/1.jpg.json", sidecar("1.jpg", START.minusSeconds(40_000_000))));
        var sameName = new Upload("ride.gpx", file("other.gpx", gpx(END.plusSeconds(7200), 5, "")));
        String id = http.upload(ride, wedding, sameName).getString("id");

        JsonObject deleted = lake.client.delete(deletion("auto"));
        assertEquals(List.of("ride.gpx rewrite"), actions(deleted));
        assertEquals(
                Files.size(ride.file()),
                deleted.getJsonArray("files").getJsonObject(0).getLong("bytes"));
        assertEquals(JsonArray.of(), deleted.getJsonArray("originals"));
        awaitStored("other.gpx", "rewritten", "wedding.zip");
        JsonObject reread = lake.awaitEnd(lake.client.reread(id, false, List.of()));
        assertEquals("done", reread.getString("status"), reread::encodePrettily);
        assertEquals(35, lake.client.summary().getLong("fixes"));

        JsonObject again = http.upload(ride, wedding);
        assertEquals("The lake's copy loses the points that you deleted: ride.gpx.", again.getString("message"));
        awaitStored("other.gpx", "rewritten", "wedding.zip");
    }

    @Test
    void aKeptTakeoutIsNamedUntilTheUserDropsIt() throws IOException {
        // It compares whole tables.
        lake.close();
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        Path takeout = takeout();
        String id = http.upload(new Upload(takeout)).getString("id");
        List<String> before = lake.content();

        JsonObject preview = lake.client.previewDeletion(deletion("keep"));
        assertEquals(before, lake.content(), "a preview changes nothing");
        assertTrue(http.text(ENTRIES).contains(PHOTO_LATITUDE));
        assertEquals("Asia/Tokyo", preview.getString("zone"));
        assertEquals(JsonObject.of("fix", 60), preview.getJsonObject("removed"));
        assertEquals(JsonObject.of("media", 1), preview.getJsonObject("redacted"));
        JsonObject file = preview.getJsonArray("files").getJsonObject(0);
        assertEquals(Files.size(takeout), file.getLong("bytes"));
        assertEquals(JsonObject.of("mail", 1, "photos", 1, "places", 120), file.getJsonObject("contents"));

        assertEquals(preview, lake.client.delete(deletion("keep")));
        assertEquals(List.of("takeout.zip keep"), actions(preview));
        photoHasNoPosition();

        JsonObject again = http.upload(new Upload(Takeout.zip(
                folder.resolve("newer.zip"),
                "Google Photos/Other/b.jpg.json",
                sidecar("b.jpg", START.plusSeconds(9)))));
        assertEquals("Kept, but still containing points that you deleted: newer.zip.", again.getString("message"));
        photoHasNoPosition();
        assertEquals(List.of("newer.zip", "takeout.zip"), stored());

        assertEquals(List.of("newer.zip remove", "takeout.zip remove"), actions(lake.client.delete(deletion("drop"))));
        try (var zip = FileSystems.newFileSystem(takeout)) {
            Files.copy(zip.getPath("Takeout/Mail/all.mbox"), folder.resolve("the saved email"));
        }
        awaitStored("the saved email");
        var reread = http.post("/api/imports/" + id + "/reread", JsonObject.of());
        assertEquals(409, reread.statusCode());
        assertTrue(reread.body().contains("removed when you deleted a period"), reread::body);
    }

    private void photoHasNoPosition() {
        String entries = http.text(ENTRIES);
        assertTrue(entries.contains("a.jpg") && entries.contains("Hello"), entries);
        assertFalse(entries.contains(PHOTO_LATITUDE), entries);
        assertFalse(http.text("/api/shapes?from=" + START + "&to=" + END).contains(PHOTO_LATITUDE));
        assertEquals(
                0,
                DatabaseContent.number(
                        lake.database(),
                        "select count(*) from item where geom is not null or attributes::text ~ 'itude|35[.]3'"));
    }

    private void assertAnotherAccountSeesAndRemovesNothing() {

        try (var other = new LakeClient(lake.request("").build().uri(), lake.createAccount())) {
            assertEquals(Optional.empty(), other.zoneAt(LocalDateTime.of(2019, 10, 12, 18, 30)));
            assertEquals(List.of(), actions(other.previewDeletion(deletion("drop"))));
            assertEquals(0, other.delete(deletion("drop")).getLong("observations"));
        }
        assertEquals(List.of("takeout.zip rewrite"), actions(lake.client.previewDeletion(deletion("auto"))));
        assertEquals(120, lake.client.summary().getLong("fixes"));
    }

    @Test
    void onlyItsAccountDeletesAndAnUndoLetsTheKeptOriginalBringEverythingBack() throws IOException {
        String id = http.upload(new Upload(takeout())).getString("id");
        assertAnotherAccountSeesAndRemovesNothing();
        var corrections =
                JsonObject.of("corrections", JsonArray.of(deletion("keep").put("kind", "delete")));
        var made = new JsonObject(http.post("/api/corrections", corrections).body());
        http.send(lake.request("/api/corrections/" + made.getJsonArray("ids").getString(0))
                .DELETE());

        lake.awaitEnd(lake.client.reread(id, false, List.of()));
        assertEquals(120, lake.client.summary().getLong("fixes"));
        assertTrue(http.text(ENTRIES).contains(PHOTO_LATITUDE));
        assertEquals(
                2,
                DatabaseContent.number(
                        lake.database(), "select count(*) from item where shard_key = " + lake.readAccountId()));
    }

    @Test
    void allUploadsAreRewrittenUnlessTheUserKeepsThem() throws IOException {
        String pulse = "<extensions><TrackPointExtension><hr>120</hr></TrackPointExtension></extensions>";
        String whole = gpx(START, 80, "");
        var plain = new Upload(file("plain.gpx", whole));
        http.upload(
                new Upload(file("pulse.gpx", gpx(START, 70, pulse))),
                new Upload(file("cut.gpx", whole.substring(0, whole.length() / 2))),
                plain);
        lake.loadInPlace(file("mine.gpx", gpx(START, 3, "")));

        assertEquals(
                List.of("cut.gpx rewrite", "mine.gpx external", "plain.gpx rewrite", "pulse.gpx rewrite"),
                actions(lake.client.previewDeletion(deletion("auto"))));
        assertEquals(JsonArray.of(), lake.client.delete(deletion("keep")).getJsonArray("originals"));
        assertEquals(
                "Kept, but still containing points that you deleted: plain.gpx.",
                http.upload(plain).getString("message"));
        assertEquals(List.of("cut.gpx", "plain.gpx", "pulse.gpx"), stored());
        assertEquals(
                400,
                http.send(lake.request("/api/deletions/preview?start=" + START + "&end=" + END + "&originals=all"))
                        .statusCode());
    }

    @Test
    void thePreviewCountsTheRejectedRecordsAndSkippedPartsThatAreLost() throws IOException {
        String csv =
                "time,lat,lon\n" + START + ",35.3,139.55\n" + END + ",35.4,139.55\n" + "the day after,35.5,139.55\n";
        String point = "{\"latitudeE7\": %d, \"longitudeE7\": 1395500000, \"timestamp\": \"%s\"%s}";
        String first = "{\"locations\": [" + point.formatted(353000000, START, "") + ",";
        String scan = ", \"activeWifiScan\": {\"accessPoints\": [{\"mac\": \"1\"}]}";
        String id = http.upload(
                        new Upload(file("a.csv", csv)),
                        new Upload(file("b.gpx", gpx(START, 3, "").replace("35.3002", "135.3"))),
                        new Upload(file("c.json", first + point.formatted(353000000, "never", "") + "]}")),
                        new Upload(file("d.json", first + point.formatted(353000000, END, scan) + "]}")))
                .getString("id");

        JsonObject preview = lake.client.previewDeletion(deletion("auto"));
        assertEquals(List.of("a.csv rewrite", "b.gpx rewrite", "c.json rewrite", "d.json rewrite"), actions(preview));
        assertEquals(
                List.of(
                        JsonObject.of("places", 2, "rejected", 1),
                        JsonObject.of("places", 2, "rejected", 1),
                        JsonObject.of("places", 1, "rejected", 1),
                        JsonObject.of("places", 2, "skipped", 1)),
                preview.getJsonArray("files").stream()
                        .map(file -> ((JsonObject) file).getJsonObject("contents"))
                        .toList());
        String dropping = String.join("\n", DeletionText.preview("", lake.client.previewDeletion(deletion("drop"))));
        assertTrue(dropping.contains("places: 2, rejected records: 1"), dropping);
        assertTrue(dropping.contains("Whatever was not imported from it is lost."), dropping);

        String rewriting = String.join("\n", DeletionText.preview("", preview));
        assertTrue(rewriting.contains("has not read of them (rejected records: 1)."), rewriting);
        assertEquals(preview, lake.client.delete(deletion("auto")));
        lake.settle();
        assertEquals(
                "done", lake.awaitEnd(lake.client.reread(id, false, List.of())).getString("status"));
        assertEquals(List.of("rewritten", "rewritten"), stored(), "two of them had no other point");
    }

    private static String sheet(String... rows) {
        return Stream.of(rows)
                .map(row -> row.replaceAll("([^,]+),?", "<c t=\"inlineStr\"><is><t>$1</t></is></c>"))
                .collect(Collectors.joining(
                        "</row><row>",
                        "<worksheet xmlns=\"" + SPREADSHEET + "\"><sheetData><row>",
                        "</row></sheetData></worksheet>"));
    }

    @Test
    void thePreviewNamesTheSheetThatAWorkbookLoses() throws IOException {
        String relation = "<Relationship Id=\"%s\" Type=\"" + RELATIONS + "/%s\" Target=\"%s\"/>";
        String relations =
                "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">%s</Relationships>";
        http.upload(new Upload(Takeout.zip(
                folder.resolve("trip.xlsx"),
                "[Content_Types].xml",
                "<Types><Override PartName=\"/xl/workbook.xml\" ContentType=\"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml\"/></Types>",
                "_rels/.rels",
                relations.formatted(relation.formatted("w", "officeDocument", "xl/workbook.xml")),
                "xl/workbook.xml",
                "<workbook xmlns=\"" + SPREADSHEET + "\" xmlns:r=\"" + RELATIONS + "\"><sheets>"
                        + "<sheet name=\"Track\" sheetId=\"1\" r:id=\"a\"/><sheet name=\"Costs\" sheetId=\"2\" r:id=\"b\"/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                relations.formatted(
                        relation.formatted("a", "worksheet", "a.xml") + relation.formatted("b", "worksheet", "b.xml")),
                "xl/a.xml",
                sheet("time,lat,lon", START + ",35.3,139.55", END + ",35.4,139.55"),
                "xl/b.xml",
                sheet("item,yen", "tea,400"))));

        JsonObject preview = lake.client.previewDeletion(deletion("auto"));
        assertEquals(List.of("trip.xlsx rewrite"), actions(preview));
        assertEquals(
                JsonObject.of("skipped", 1),
                preview.getJsonArray("files").getJsonObject(0).getJsonObject("losses"));
    }

    @Test
    void ofAnUploadedFolderOnlyThePhotoOfThatTimeIsDropped() throws IOException {
        http.upload(
                new Upload(
                        "Trip/a.jpg.supplemental-metadata.json",
                        file("a.json", sidecar("a.jpg", START.plusSeconds(60)))),
                new Upload("Trip/b.jpg.json", file("b.json", sidecar("b.jpg", END.plusSeconds(60)))));
        assertEquals(
                List.of("Trip/a.jpg.supplemental-metadata.json remove"), actions(lake.client.delete(deletion("drop"))));
        awaitStored("b.json");
    }

    @Test
    void theCommandTakesTheZoneFromThePointsOfThatDayAlsoWhenNoneIsLeft() {
        lake.load(file("ride.gpx", gpx(START.plusSeconds(600), 20, "")));
        String account = "--account=" + lake.readAccountId();
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url()).withVariable("TZ", "UTC")) {
            var preview = program.run("delete", "2019-10-12", "18:00", "19:00", account);
            assertEquals(1, preview.code());
            assertTrue(
                    preview.out().contains("(Asia/Tokyo)") && preview.out().contains("20 points"), preview::toString);
            assertEquals(20, lake.client.summary().getLong("fixes"));

            var deleted = program.run("delete", "2019-10-12", "18:00", "19:00", account, "--yes", "--json");
            assertEquals(20, deleted.json().getLong("observations"), deleted::toString);
            assertEquals(START.toString(), deleted.json().getString("start"));
            assertEquals(
                    "Asia/Tokyo",
                    http.json("/api/deletions/zone?time=2019-10-12T18:30").getString("zone"));
        }
    }
}
