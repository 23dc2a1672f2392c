package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.MediaLake.mail;
import static datapunk.lake.acceptance.support.MediaLake.mailbox;
import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hiding, deleting and restoring single items. Each test has its own files and words. */
@Tag("integrity")
class ItemRemovalIT {
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART:20190301T090000Z
            RRULE:FREQ=DAILY
            SUMMARY:Quince meeting
            END:VEVENT
            END:VCALENDAR
            """;

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MediaLake media;
    private static LakeHttp http;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(data);
        media = new MediaLake(lake);
        http = media.http();
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] photo(String day) throws IOException {
        return TestPhoto.at(day + "T12:00:00Z").bytes();
    }

    private static byte[] sidecar(String name, String day) {
        long seconds = Instant.parse(day + "T12:00:00Z").getEpochSecond();
        return utf8("{\"title\": \"" + name + "\", \"photoTakenTime\": {\"timestamp\": \"" + seconds + "\"}}");
    }

    private static Path stored(byte[] bytes) {
        return data.resolve("uploads/1").resolve(new Sha256().add(bytes).hex());
    }

    private JsonObject load(String name, byte[] bytes) throws IOException {
        return lake.loadInPlace(Files.write(folder.resolve(name), bytes));
    }

    private static JsonObject change(String action, List<String> ids, Object... more) {
        JsonObject body = JsonObject.of("ids", ids);
        for (int i = 0; i < more.length; i += 2) {
            body.put((String) more[i], more[i + 1]);
        }
        HttpResponse<String> response = http.post("/api/items/" + action, body);
        assertEquals(200, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    private static List<String> found(String word) {
        lake.settle();
        return column(http.json("/api/search?mode=words&q=" + word), "results", "id");
    }

    private static List<String> entries(String day, String field) {
        return column(
                http.json("/api/entries?from=" + day + "&to="
                        + LocalDate.parse(day).plusDays(1)),
                "entries",
                field);
    }

    private static List<String> gallery(String day, String field) {
        return column(
                http.json("/api/photos?from=" + day + "&to="
                        + LocalDate.parse(day).plusDays(1)),
                "photos",
                field);
    }

    private static void undo(JsonObject ledger) {
        lake.client.undo(ledger.getString("id"));
    }

    @Test
    void everyKindOfItemIsHiddenEverywhereAndComesBackUnchanged() throws Exception {
        Map<String, byte[]> files = new HashMap<>(Map.of(
                "p/quince.jpg", photo("2020-02-01"),
                "p/quince.jpg.json", sidecar("quince.jpg", "2020-02-01"),
                "p/other.jpg", TestPhoto.at("2020-02-01T15:00:00Z").bytes(),
                "a.mbox", mailbox(mail("quince", "jam"), mail("stays", "text")),
                "a.ics", utf8(CALENDAR),
                "a.vcf", utf8("BEGIN:VCARD\nVERSION:3.0\nUID:1\nFN:Quince Holm\nEND:VCARD\n")));
        JsonObject first = load("a.tgz", MediaLake.tgz(files));
        List<String> day = entries("2020-02-01", "id");
        List<String> results = found("quince");
        String file = media.url("media", "quince.jpg");
        String sources = http.text("/api/entries/" + day.getLast());

        change("hide", results);
        assertEquals(List.of("stays", "other.jpg"), entries("2020-02-01", "title"));
        assertEquals(List.of("other.jpg"), gallery("2020-02-01", "title"));
        assertEquals(List.of(), found("quince"));
        assertEquals(0, http.json("/api/people").getInteger("total"));
        assertFalse(http.text("/api/mail/threads").contains("quince"));
        assertFalse(http.text("/api/shapes?from=2020-02-01&to=2020-02-02").contains("quince"));
        assertEquals("404 media-unknown", media.refusal(file + "/thumbnail"));
        assertEquals("404 media-unknown", media.refusal(file + "/original"));
        assertEquals(sources, http.text("/api/entries/" + day.getLast()));

        files.put("a.vcf", utf8("BEGIN:VCARD\nVERSION:3.0\nUID:1\nFN:Quince Holm\nNOTE:Changed\nEND:VCARD\n"));
        files.put("elsewhere/quince.jpg", photo("2020-02-01"));
        JsonObject second = load("b.zip", MediaLake.zip(ZipEntry.DEFLATED, files));
        assertEquals(List.of(), found("quince"));
        undo(second);
        Files.delete(folder.resolve("a.tgz"));

        JsonObject removed = http.json("/api/items/removed");
        assertTrue(column(removed, "items", "title").containsAll(List.of("quince", "quince.jpg", "Quince Holm")));
        change(
                "restore",
                column(removed, "items", "id").stream()
                        .filter(results::contains)
                        .toList());
        assertEquals(day, entries("2020-02-01", "id"));
        assertEquals(Set.copyOf(results), Set.copyOf(found("quince")));
        lake.settle();
        assertArrayEquals(photo("2020-02-01"), media.bytes(file + "/original"), "the copy has survived");
        assertEquals(0, media.count("hidden_item"));
        undo(first);
    }

    @Test
    void aHiddenItemFollowsDeletedPeriodsAndUndo() throws Exception {
        JsonObject ledger = load("a.tgz", MediaLake.tgz(Map.of("1.jpg", photo("2018-01-01"))));
        List<String> ids = gallery("2018-01-01", "id");
        change("hide", ids);
        var period = JsonObject.of("kind", "delete", "start", "2018-01-01T11:00:00Z", "end", "2018-01-01T13:00:00Z");
        assertEquals(
                201,
                http.post("/api/corrections", JsonObject.of("corrections", List.of(period)))
                        .statusCode());
        assertEquals(
                List.of(1L, 0L),
                List.of(media.count("hidden_item"), media.count("hidden_item where geom is not null")));
        assertEquals(List.of(), gallery("2018-01-01", "id"));
        Path copy = stored(photo("2018-01-01"));
        Await.until("the copy with the position is deleted", () -> !Files.exists(copy));

        undo(ledger);
        assertEquals(0, media.count("hidden_item"));
        change("restore", ids);
    }

    @Test
    void aDeletedItemLeavesNoBytesAndStaysOutOfLaterImports() throws Exception {
        Map<String, byte[]> files = Map.of(
                "p/medlar.jpg", photo("2017-01-01"),
                "p/medlar.jpg.json", sidecar("medlar.jpg", "2017-01-01"),
                "a.mbox", mailbox(mail("medlar", "secret"), mail("neighbour", "text")));
        JsonObject first = load("a.tgz", MediaLake.tgz(files));
        Files.delete(folder.resolve("a.tgz"));
        List<String> ids = found("medlar");
        assertTrue(uploadsContain("medlar@example.org"));

        assertEquals(List.of("external"), column(change("delete", ids, "dryRun", true), "files", "action"));
        assertEquals(ids, found("medlar"));
        change("hide", ids.subList(0, 1));
        change("delete", ids);
        assertEquals(0, media.count("stored_item where title like 'medlar%'"));
        assertEquals(List.of(), found("medlar"));
        assertFalse(http.text("/api/items/removed").contains("medlar"));
        Path copy = stored(photo("2017-01-01"));
        Await.until(
                "the copies and the thumbnail are deleted",
                () -> !Files.exists(copy) && !uploadsContain("medlar@example.org") && media.count("thumbnail") == 0);
        assertEquals(mail("neighbour", "text"), media.text(media.url("mail", "neighbour") + "/original"));

        byte[] again = MediaLake.zip(ZipEntry.STORED, files);
        JsonObject second = load("b.zip", again);
        assertTrue(second.encode().contains("deleted-by-you"), second::encode);
        assertEquals(List.of(), found("medlar"));

        change(
                "restore",
                column(http.json("/api/items/removed"), "items", "id").stream()
                        .filter(ids::contains)
                        .toList());
        JsonObject third = load("b.zip", again);
        assertEquals(Set.copyOf(ids), Set.copyOf(found("medlar")));
        Stream.of(third, second, first).forEach(ItemRemovalIT::undo);
    }

    private static boolean uploadsContain(String text) {
        try (Stream<Path> files = Files.list(data.resolve("uploads/1"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) { // deleted while it was read
            return true;
        }
    }

    @Test
    void anUploadGoesWithItsOnlyItemAndOtherwiseOnRequest() throws Exception {
        byte[] archive =
                MediaLake.zip(ZipEntry.STORED, Map.of("3.jpg", photo("2016-01-03"), "4.jpg", photo("2016-01-04")));
        JsonObject ledger = http.upload(
                new LakeHttp.Upload("trip/1.jpg", Files.write(folder.resolve("1"), photo("2016-01-01"))),
                new LakeHttp.Upload("trip/2.jpg", Files.write(folder.resolve("2"), photo("2016-01-02"))),
                new LakeHttp.Upload(Files.write(folder.resolve("a.zip"), archive)));
        JsonObject single = change("delete", gallery("2016-01-01", "id"));
        assertEquals(List.of("trip/1.jpg"), column(single, "files", "name"));
        Path first = stored(photo("2016-01-01"));
        Await.until("the upload is deleted", () -> !Files.exists(first));
        assertTrue(Files.exists(stored(photo("2016-01-02"))));

        List<String> ids = gallery("2016-01-03", "id");
        assertEquals(List.of("keep"), column(change("delete", ids, "originals", "keep"), "files", "action"));
        assertEquals(List.of("remove"), column(change("delete", ids, "originals", "drop"), "files", "action"));
        Await.until("the archive is deleted", () -> !Files.exists(stored(archive)));
        assertFalse(Files.exists(stored(photo("2016-01-03"))));
        assertArrayEquals(photo("2016-01-04"), media.bytes(media.url("media", "4.jpg") + "/original"));
        undo(ledger);
    }

    @Test
    void aBadRequestOrAnotherAccountChangesNothing() throws Exception {
        JsonObject ledger = load("1.jpg", photo("2015-01-01"));
        List<String> ids = gallery("2015-01-01", "id");
        String known = '"' + ids.getFirst() + '"';
        for (String unknown : List.of("A".repeat(32), "f".repeat(32), new ItemId(0, UUID.randomUUID()).text())) {
            for (String action : List.of("hide", "delete", "restore")) {
                assertEquals("404 item-unknown", refusal(action, "{\"ids\":[" + known + ",\"" + unknown + "\"]}"));
            }
        }
        for (String body : List.of(
                "[]",
                "{\"ids\":[]}",
                "{\"ids\":[null]}",
                "{\"ids\":[" + (known + ",").repeat(100) + known + "]}",
                "{\"ids\":[" + known + "],\"dryrun\":true}",
                "{\"ids\":[" + known + "],\"dryRun\":\"true\"}",
                "{\"ids\":[" + known + "],\"zone\":\"Mars\"}",
                "{\"ids\":[" + known + "],\"originals\":\"all\"}")) {
            assertEquals("400 body-malformed", refusal("delete", body), body);
        }
        try (var connection = lake.database().connect()) {
            connection
                    .createStatement()
                    .execute("insert into account (shard_key, name, token_hash) values (2, 'other', '%s')"
                            .formatted(new Sha256().add("other").hex()));
        }
        assertEquals(
                "404 item-unknown",
                media.refusal(media.anonymous("/api/items/delete")
                        .header("Authorization", "Bearer other")
                        .POST(BodyPublishers.ofString("{\"ids\":[" + known + "]}"))));
        assertEquals(ids, gallery("2015-01-01", "id"));
        undo(ledger);
    }

    private static String refusal(String action, String body) {
        return media.refusal(lake.request("/api/items/" + action).POST(BodyPublishers.ofString(body)));
    }
}
