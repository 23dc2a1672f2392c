package datapunk.lake.acceptance.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.Radicale;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calendars and contacts from Radicale, and from a web server that shows the faults of other servers. */
@Tag("integrity")
class DavSyncIT {
    private static Path folder;
    private static LakeUnderTest lake;
    private static Radicale radicale;
    private static ConnectionClient client;
    private static int years = 1;

    /** Each test has its own year and its own user. */
    private final int year = Year.now(ZoneOffset.UTC).getValue() + ++years;

    private final String user = radicale.addUser();
    private final HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private volatile Responder responder = radicale::send;
    private String id = "";

    /** An empty response stands for status 500. */
    private interface Responder {
        String respond(String method, String path, String body);
    }

    DavSyncIT() throws IOException {
        web.createContext("/", exchange -> {
            try (exchange) {
                String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                String method = exchange.getRequestMethod()
                        + ("1".equals(exchange.getRequestHeaders().getFirst("Depth")) ? " 1" : "");
                String body = responder.respond(
                        method, exchange.getRequestURI().getRawPath().substring(1), request);
                exchange.getResponseHeaders().add("Content-Encoding", "gzip");
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(body.isEmpty() ? 500 : 200, 0);
                try (var out = new GZIPOutputStream(exchange.getResponseBody())) {
                    out.write(body.getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        web.start();
    }

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        radicale = new Radicale(folder.resolve("radicale"));
        lake = LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), folder.resolve("data"), Map.of());
        client = new ConnectionClient(lake.url(), lake.token());
    }

    @AfterEach
    void stopWebServer() {
        web.stop(0);
    }

    @AfterAll
    static void stop() {
        radicale.close();
        lake.close();
    }

    /** Each event is its UID, its day in January and its title, and then other properties. # stands for that month. */
    private String toCalendar(String... events) {
        var text = new StringBuilder("BEGIN:VCALENDAR\nVERSION:2.0\n");
        for (String event : events) {
            String[] parts = (event + " DURATION:PT1H").split(" ", 4);
            text.append("BEGIN:VEVENT\nUID:%s-#\nDTSTART:#%sT100000Z\nSUMMARY:%s\n%s\nEND:VEVENT\n"
                    .formatted(parts[0], parts[1], parts[2], parts[3].replace(' ', '\n')));
        }
        return text.toString().replace("#", year + "01") + "END:VCALENDAR\n";
    }

    private void put(String path, String... events) {
        radicale.send("PUT", user + "/" + path, toCalendar(events));
    }

    private void delete(String path) {
        radicale.send("DELETE", user + "/" + path, "");
    }

    private String connect(String kind, String address, String... folders) {
        id = client.add(JsonObject.of(
                "kind",
                kind,
                "address",
                address,
                "user",
                user,
                "password",
                Radicale.PASSWORD,
                "allowUnencrypted",
                true,
                "folders",
                List.of(folders)));
        return client.awaitResult(id);
    }

    private String webUrl() {
        return "http://127.0.0.1:" + web.getAddress().getPort() + "/" + user + "/home/";
    }

    private static Stream<JsonObject> list(String path, String name) {
        return client.get(path).getJsonArray(name).stream().map(JsonObject.class::cast);
    }

    private static Stream<JsonObject> listEntries(int year) {
        return list("entries?zone=UTC&from=%d-01-01T00:00:00Z&to=%d-01-28T00:00:00Z".formatted(year, year), "entries");
    }

    private static String describe(int year) {
        return listEntries(year)
                .map(entry ->
                        Instant.ofEpochMilli(entry.getLong("start")).toString().substring(8, 10) + " "
                                + entry.getString("title") + (entry.containsKey("cancelled") ? " cancelled" : ""))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void assertSync(String result, int imports, String entries) {
        long before = list("imports?connection=" + id, "imports").count();
        assertEquals(result, client.sync(id, false), () -> client.find(id).toString());
        assertEquals(entries, describe(year));
        assertEquals(
                before + imports, list("imports?connection=" + id, "imports").count());
    }

    private void importExport(String collection) throws IOException {
        lake.load(Files.writeString(folder.resolve(user), radicale.send("GET", user + "/" + collection, "")));
    }

    @Test
    void changesShowAfterAnExportAndDeletedEntriesStayDeleted() throws IOException {
        String choir = "c 04 Choir RRULE:FREQ=WEEKLY;COUNT=3";
        String concert = "c 12 Concert RECURRENCE-ID:#11T100000Z";
        put("home", "x 01 Private");
        put("work", "w 06 Büro SEQUENCE:3");
        put("home/a%20%26%C3%A4.ics", "a 02 Dentist");
        put("home/b.ics", "b 03 Party STATUS:CONFIRMED LAST-MODIFIED:20200101T000000Z");
        put("home/c.ics", choir, concert);
        put("home/d.ics", "d 05 Talk");
        importExport("home");
        client.send(
                200,
                "POST",
                "items/delete",
                JsonObject.of(
                        "ids",
                        List.of(listEntries(year).findFirst().orElseThrow().getString("id"))));
        assertEquals("synced", connect("caldav", radicale.url()));
        String first = "02 Dentist, 03 Party, 04 Choir, 05 Talk, 06 Büro, 12 Concert, 18 Choir";
        assertSync("synced", 0, first);

        put("home/x-" + year + "01.ics", "x 20 Renamed");
        put("home/a%20%26%C3%A4.ics", "a 01 Doctor");
        delete("home/b.ics");
        put("home/c.ics", choir);
        delete("home/d.ics");
        put("work", "d 05 Talk", "w 06 Office SEQUENCE:1");
        assertSync("synced", 1, "01 Doctor, 03 Party cancelled, 04 Choir, 05 Talk, 06 Office, 11 Choir, 18 Choir");

        put("home/a%20%26%C3%A4.ics", "a 02 Dentist");
        put("home/b.ics", "b 03 Party STATUS:CONFIRMED LAST-MODIFIED:20200101T000000Z");
        put("home/c.ics", choir + " EXDATE:#18T100000Z", concert);
        String restored = "02 Dentist, 03 Party, 04 Choir, 05 Talk, 06 Office, 12 Concert";
        assertSync("synced", 1, restored);
        assertEquals("synced", client.sync(id, true));
        delete("home/c.ics");
        assertSync("synced", 1, restored.replaceAll("Choir|Concert", "$0 cancelled"));
    }

    @Test
    void aCutConnectionAnExpiredTokenAndAMissingCalendarLoseNothing() throws IOException {
        put("home", "a 01 Stays");
        put("home/b.ics", "b 02 Goes");
        put("away", "c 03 Trip");
        put("other", "d 04 Unchosen");
        try (var proxy = new BreakingProxy(radicale.port())) {
            assertEquals("synced", connect("caldav", proxy.url(), "/" + user + "/home/", "/" + user + "/away/"));
            delete("home/b.ics");
            put(
                    "home/e.ics",
                    "e 05 Long DESCRIPTION:"
                            + Stream.generate(() -> UUID.randomUUID().toString())
                                    .limit(2000)
                                    .collect(Collectors.joining()));
            proxy.breakResponsesAfter(20_000, () -> {});
            assertSync("server-unreachable", 0, "01 Stays, 02 Goes, 03 Trip");
            proxy.repair();
            radicale.expireTokens(user + "/home");
            delete("away");
            long refused = radicale.countLogLines("invalid sync token");
            assertSync("folder-missing", 1, "01 Stays, 02 Goes cancelled, 03 Trip, 05 Long");
            assertEquals(refused + 1, radicale.countLogLines("invalid sync token"));
        }
    }

    private void undoImports() {
        try (var commands = lake.newClient()) {
            list("imports?connection=" + id, "imports").forEach(one -> commands.undo(one.getString("id")));
        }
        lake.settle();
    }

    @Test
    void anUndoneAppointmentDoesNotReturnAsCancelled() {
        put("home", "a 01 First");
        put("home/b.ics", "b 02 Undone");
        assertEquals("synced", connect("caldav", radicale.url()));
        undoImports();
        delete("home/b.ics");
        put("home/c.ics", "c 03 New");
        assertSync("sync-not-stored", 1, "03 New");
        assertSync("synced", 0, "03 New");
    }

    @Test
    void aServerWithoutReportsAndWithABadResourceIsSynced() {
        put("home", "a 01 Good");
        put("home/b.ics", "b 02 Bad");
        put("other", "c 03 Unchosen");
        responder = (method, path, body) ->
                method.equals("REPORT") || path.endsWith("b.ics") ? "" : radicale.send(method, path, body);
        assertEquals("server-failed", connect("caldav", webUrl()));
        assertEquals("01 Good", describe(year));
        delete("home/a-" + year + "01.ics");
        responder = (method, path, body) -> body.contains("sync-collection") ? "" : radicale.send(method, path, body);
        assertSync("synced", 1, "01 Good cancelled, 02 Bad");
    }

    @Test
    void truncatedListsAreContinuedAndABadResourceIsTriedAgain() {
        put("home", "a 01 First");
        String more = "<response><href>/" + user
                + "/home/</href><status>HTTP/1.1 507 Insufficient Storage</status></response></multistatus>";
        responder = (method, path, body) -> {
            String response = radicale.send(method, path, body);
            if (body.contains("<sync-token></sync-token>")) {
                put("home/b.ics", "b 02 Second");
                put("home/c.ics", "c 03 Damaged");
                return response.replace("</multistatus>", more);
            }
            return response.contains("Damaged") ? response.substring(0, response.indexOf("Damaged")) : response;
        };
        assertEquals("server-failed", connect("caldav", webUrl()));
        assertEquals("01 First, 02 Second", describe(year));
        assertEquals("2 of 3", describeCount());
        responder = radicale::send;
        assertSync("synced", 1, "01 First, 02 Second, 03 Damaged");
        assertEquals("3 of 3", describeCount());
    }

    private String describeCount() {
        JsonObject count = client.find(id).orElseThrow().getJsonArray("counts").getJsonObject(0);
        return count.getLong("fetched") + " of " + count.getLong("total");
    }

    private void publish(String text) {
        responder = (_, _, _) -> text;
    }

    @Test
    void aFeedImportsOnlyItsNewsAndCancelsOnlyWhatIsUpcoming() {
        String past = toCalendar(
                        "p 01 Past RRULE:FREQ=DAILY;COUNT=2",
                        "q 09 Yearly RRULE:FREQ=YEARLY;BYMONTH=2",
                        "q 10 Moved RECURRENCE-ID:20200209T100000Z")
                .replace(year + "01", "202001");
        publish(toCalendar("a 01 Match DTSTAMP:20200101T000000Z CLASS:PUBLIC", "b 02 Final", "r1 03 Bins") + past
                + "X-COMMENT:Cached\n");
        assertEquals("synced", connect("ics", webUrl()));
        String first = "01 Match, 02 Final, 03 Bins";
        publish(past
                + toCalendar(
                        "r2 03 Bins",
                        "b 02 Final LAST-MODIFIED:20210101T000000Z",
                        "a 01 Match CLASS:PUBLIC DTSTAMP:20210101T000000Z"));
        assertSync("synced", 0, first);
        publish(toCalendar("a 01 Match").replace("END:VCALENDAR\n", ""));
        assertSync("server-failed", 0, first);
        publish("<html>Please sign in.</html>");
        assertSync("server-failed", 0, first);

        publish(toCalendar("a 04 Replay", "r3 03 Bins"));
        String second = "02 Final cancelled, 03 Bins, 04 Replay";
        assertSync("synced", 1, second);
        assertEquals("01 Past, 02 Past, 09 Yearly, 10 Moved", describe(2020));
        assertEquals(0, countInFebruary());
        assertEquals(4, readLatestImport().getInteger("read"));
        publish(toCalendar("a 04 Replay", "r4 03 Bins", "z 99 Invalid") + past);
        assertSync("synced", 1, second);
        assertEquals(1, countInFebruary());
        assertEquals(1, readLatestImport().getInteger("rejected"));
    }

    private void publishWithNewUids(String... events) {
        responder = (_, _, _) -> toCalendar(events).replace("UID:", "UID:" + UUID.randomUUID());
    }

    private void remove(String action, String title) {
        List<String> ids = listEntries(year)
                .filter(entry -> entry.getString("title").equals(title))
                .map(entry -> entry.getString("id"))
                .toList();
        client.send(200, "POST", "items/" + action, JsonObject.of("ids", ids));
    }

    @Test
    void aFullSyncRecognisesTheAppointmentsOfAFeedThatInventsUids() {
        publishWithNewUids("a 01 Paper", "b 02 Glass", "c 03 Hidden", "d 04 Deleted");
        assertEquals("synced", connect("ics", webUrl()));
        remove("hide", "Hidden");
        remove("delete", "Deleted");
        assertEquals("synced", client.sync(id, true));
        assertEquals("01 Paper, 02 Glass", describe(year));
        undoImports();
        assertEquals("synced", client.sync(id, true));
        publishWithNewUids("a 01 Paper", "c 03 Hidden", "d 04 Deleted");
        assertSync("synced", 1, "01 Paper, 02 Glass cancelled");
    }

    private long countInFebruary() {
        return list("entries?zone=UTC&from=%d-02-01T00:00:00Z&to=%d-02-28T00:00:00Z".formatted(year, year), "entries")
                .count();
    }

    private JsonObject readLatestImport() {
        return list("imports?connection=" + id, "imports").findFirst().orElseThrow();
    }

    private void putCard(String path, String name, String phone) {
        radicale.send(
                "PUT",
                user + "/" + path,
                "BEGIN:VCARD\nVERSION:3.0\nUID:%s\nFN:%s\nN:;;;;\nTEL:%s\nEND:VCARD\n".formatted(user, name, phone));
    }

    private static void assertContact(String name, String phone) {
        List<JsonObject> people = list("people", "people").toList();
        assertEquals(
                List.of(name),
                people.stream().map(person -> person.getString("name")).toList());
        Stream<JsonObject> cards = list("people/" + people.getFirst().getString("id"), "cards");
        assertEquals(phone, cards.map(card -> card.getString("text")).collect(Collectors.joining()));
    }

    @Test
    void aChangedCardShowsADeletedOneStaysAndAGroupIsLeftOut() throws IOException {
        putCard("book", "Ada Byron", "030 111111");
        importExport("book");
        assertEquals("synced", connect("carddav", radicale.url()));
        putCard("book", "Ada King", "030 2222");
        assertSync("synced", 1, "");
        assertContact("Ada King", "030 2222");
        putCard("book", "Ada Byron", "030 111111");
        assertSync("synced", 1, "");
        delete("book/" + user + ".vcf");
        assertSync("synced", 0, "");
        assertContact("Ada Byron", "030 111111");

        radicale.send(
                "PUT",
                user + "/book/choir.vcf",
                "BEGIN:VCARD\nVERSION:3.0\nUID:choir\nFN:Choir\nN:;;;;\nX-ADDRESSBOOKSERVER-KIND:group\nEND:VCARD\n");
        assertSync("synced", 1, "");
        assertContact("Ada Byron", "030 111111");
        String report =
                client.get("imports/" + readLatestImport().getString("id")).encode();
        assertTrue(report.contains("contact groups were left out"), report);
    }
}
