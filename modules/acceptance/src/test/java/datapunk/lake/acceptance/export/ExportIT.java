package datapunk.lake.acceptance.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.EmbeddedCommand;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.ExportClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One kind of data leaves the lake by API and command line. */
@Tag("integrity")
class ExportIT {
    private static final int POINTS = 45_000;
    private static final int DENSE = 21_000;
    private static final int MAILS = 2_100;

    @TempDir
    static Path folder;

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static MemberLake members;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        members = new MemberLake(lake);
        String sameInstant = IntStream.range(0, DENSE)
                .mapToObj(i -> "2001-01-01T00:00:00Z,50." + (1_000_000 + i) + "01,-8.5\n")
                .collect(Collectors.joining("", "time,latitude,longitude\n", ""));
        lake.load(
                Takeout.file(folder.resolve("Records.json"), Takeout.records(0, POINTS)),
                Takeout.file(folder.resolve("dense.csv"), sameInstant),
                Takeout.file(
                        folder.resolve("all.mbox"),
                        IntStream.range(0, MAILS).mapToObj(ExportIT::mail).collect(Collectors.joining())),
                Takeout.file(folder.resolve("a.vcf"), card("+49 30 1", "2020")),
                Takeout.file(folder.resolve("b.vcf"), card("+49 30 2", "2021")));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static String mail(int number) {
        return """
                From a@example.org Mon Apr 22 03:00:00 2019
                From: a@example.org
                Message-ID: <%d@example.org>
                Date: 22 Apr 2019 03:00:00 +0000
                Subject: =SUM(%1$d), "quoted"

                Two
                lines

                """.formatted(number);
    }

    private static String card(String phone, String year) {
        return "BEGIN:VCARD\nVERSION:3.0\nUID:1\nFN:Maren\nTEL:" + phone + "\nREV:" + year
                + "0101T000000Z\nEND:VCARD\n";
    }

    private static List<JsonObject> lines(String query) {
        return http.text("/api/export?" + query).lines().map(JsonObject::new).toList();
    }

    private static LakeProgram.CommandResult export(String... words) {
        return EmbeddedCommand.run(
                Map.of("LAKE_DATA", folder.resolve("data").toString()),
                Stream.concat(Stream.of("export"), Stream.of(words)).toArray(String[]::new));
    }

    @Test
    void everyPointAppearsOnceEvenIfAPageEndsWithinAMillisecond() {
        List<String> lines = http.text("/api/export?kind=points").lines().toList();
        assertEquals(POINTS + DENSE, lines.size());
        assertEquals(POINTS + DENSE, Set.copyOf(lines).size());
        assertTrue(
                lines.getFirst().contains("\"time\":\"2001-01-01T00:00:00.000Z\",\"lon\":-8.5,\"lat\":50.100000001"),
                lines.getFirst());
    }

    @Test
    void aPeriodHasThePointsThatTheApiLists() {
        List<JsonObject> all = lines("kind=points&from=2002-01-01");
        String period = "from=" + all.get(100).getString("time") + "&to="
                + all.get(30_000).getString("time");
        List<Long> listed = http.json("/api/points?limit=50000&" + period).getJsonArray("rows").stream()
                .map(row -> ((JsonArray) row).getLong(0))
                .toList();
        assertEquals(29_900, listed.size());
        assertEquals(
                listed,
                lines("kind=points&" + period).stream()
                        .map(point -> point.getInstant("time").toEpochMilli())
                        .toList());
    }

    @Test
    void everyItemAppearsOnceInTheVersionThatIsShown() {
        assertEquals(
                MAILS,
                lines("kind=mail").stream()
                        .map(mail -> mail.getString("id"))
                        .distinct()
                        .count());
        assertEquals(MAILS + 1, lines("kind=items").size());
        assertEquals(MAILS, lines("kind=items&from=2019-04-22&to=2019-04-23").size());
        assertEquals(List.of(), lines("kind=mail&from=2019-04-22T03:00:00.001Z"));
        assertTrue(lines("kind=contact").getFirst().encode().contains("+49 30 2"));
    }

    @Test
    void csvKeepsTextFromBeingEvaluated() {
        String csv = http.text("/api/export?kind=mail&format=csv");
        assertTrue(csv.startsWith("kind,source,time,end,id,version,parent,title,body,people,links,media,geometry,"));
        assertTrue(csv.contains(",\"'=SUM(7), \"\"quoted\"\"\",\"Two\nlines\","), csv.substring(0, 600));
    }

    @Test
    void mapFormatsHaveEveryPoint() throws Exception {
        String dense = "/api/export?kind=points&to=2002-01-01&format=";
        assertEquals(
                DENSE, http.json(dense + "geojson").getJsonArray("features").size());
        var gpx = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(http.text(dense + "gpx").getBytes(UTF_8)));
        assertEquals(DENSE, gpx.getElementsByTagName("trkpt").getLength());
        assertEquals(1, gpx.getElementsByTagName("trk").getLength());
        assertEquals(
                JsonArray.of(),
                http.json("/api/export?kind=workout&format=geojson").getJsonArray("features"));
    }

    @Test
    void parquetIsCompleteAndNamesItsGeometry() throws Exception {
        for (String kind : List.of("points", "items", "measurements")) {
            String file = new String(
                    new MediaLake(lake).bytes("/api/export?format=parquet&kind=" + kind), StandardCharsets.ISO_8859_1);
            assertTrue(file.startsWith("PAR1") && file.endsWith("PAR1"), kind);
            assertEquals(!kind.equals("measurements"), file.contains("\"primary_column\":\"geometry\""), kind);
        }
    }

    @Test
    void refusesWhatItCannotDo() {
        Map.of(
                        "kind=pionts",
                        "The kinds are points, measurements",
                        "kind=",
                        "The kinds are",
                        "kind=steps&format=gpx",
                        "Use ndjson, csv, parquet.",
                        "kind=health&format=csv",
                        "Use ndjson.",
                        "kind=points&form=2020-01-01",
                        "form is unknown",
                        "from=2020-01-01&format=csv",
                        "kind is needed",
                        "trip=2020-01-01&to=2020-01-02",
                        "cannot be combined",
                        "kind=contacts&format=ics",
                        "not available",
                        "kind=points&originals=true",
                        "only to the whole account",
                        "kind=points&from=2020-01-02&to=2020-01-01",
                        "later than from")
                .forEach((query, hint) -> {
                    HttpResponse<String> response = http.send(lake.request("/api/export?" + query));
                    assertEquals(400, response.statusCode(), query);
                    assertTrue(response.body().contains(hint), response.body());
                    assertEquals(Optional.empty(), response.headers().firstValue("Content-Disposition"));
                });
    }

    /** The socket's buffers are far smaller than these exports, so they wait for their clients. */
    @Test
    void stalledExportsAreLimitedAndEndWithTheirClients() throws IOException {
        URI url = URI.create(lake.url());
        String request = "GET /api/export?kind=points&format=geojson HTTP/1.1\r\nHost: " + url.getAuthority()
                + "\r\nAuthorization: Bearer " + lake.token() + "\r\n\r\n";
        Await.until("no export runs", () -> !listStatuses().contains("running"));
        try (var first = new Socket();
                var second = new Socket()) {
            for (Socket socket : List.of(first, second)) {
                socket.setReceiveBufferSize(4096);
                socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
                socket.getOutputStream().write(request.getBytes(UTF_8));
                assertEquals("HTTP/1.1 200", new String(socket.getInputStream().readNBytes(12), UTF_8));
            }
            assertEquals("exports-busy", MemberLake.problem(503, http.send(lake.request("/api/export"))));
        }
        Await.until("both have ended", () -> !listStatuses().contains("running"));
        assertEquals(List.of("cancelled", "cancelled"), listStatuses().subList(0, 2));
    }

    /** The latest export comes first. The list includes those of other tests, which may have been cancelled too. */
    private static List<String> listStatuses() {
        return http.json("/api/export/progress").getJsonArray("exports").stream()
                .map(export -> ((JsonObject) export).getString("status"))
                .toList();
    }

    @Test
    void theExportOfAMemberWhoIsDeletedMeanwhileDoesNotEndAsComplete() throws IOException {
        int id = members.join("Ben").id();
        URI url = URI.create(lake.url());
        String localKey =
                lake.request("/").build().headers().firstValue("Authorization").orElseThrow();
        try (var ben = new LakeClient(url, localKey.substring("Bearer ".length()), Optional.of("Ben"));
                var socket = new Socket()) {
            LakeUnderTest.awaitEnd(ben, ben.startImport(List.of(folder.resolve("Records.json"))));
            socket.setReceiveBufferSize(4096);
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
            socket.getOutputStream()
                    .write(("GET /api/export?kind=points&format=geojson HTTP/1.1\r\nConnection: close\r\nHost: "
                                    + url.getAuthority() + "\r\nLake-Account: Ben\r\nAuthorization: " + localKey
                                    + "\r\n\r\n")
                            .getBytes(UTF_8));
            assertEquals("HTTP/1.1 200", new String(socket.getInputStream().readNBytes(12), UTF_8));
            assertEquals(
                    202,
                    members.post("/api/accounts/" + id + "/delete", "{\"name\": \"Ben\"}")
                            .statusCode());
            assertFalse(new String(socket.getInputStream().readAllBytes(), UTF_8).endsWith("\r\n0\r\n\r\n"));
        }
    }

    @ParameterizedTest
    @CsvSource({"contacts, csv, true", "contacts, parquet, true", "stays, gpx, true", "contacts, csv, false"})
    void aDownloadThatAProxyCutsAndEndsNormallyFails(String kind, String format, boolean passesMark)
            throws IOException {
        var lostBytes = new AtomicInteger();
        var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            var request = lake.request(exchange.getRequestURI().toString());
            String mark = exchange.getRequestHeaders().getFirst("Lake-End-Mark");
            HttpResponse<byte[]> response =
                    fetchBytes(passesMark && mark != null ? request.header("Lake-End-Mark", mark) : request);
            for (String name : List.of("Lake-End-Mark", "Lake-Export")) {
                response.headers()
                        .firstValue(name)
                        .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
            }
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody()
                    .write(response.body(), 0, response.body().length - (mark == null ? 0 : lostBytes.get()));
            exchange.close();
        });
        proxy.start();
        try (var client = new LakeClient(
                URI.create("http://127.0.0.1:" + proxy.getAddress().getPort()), "unused")) {
            var exports = new ExportClient(client);
            var query = Map.of("kind", kind, "format", format);
            assertEquals(
                    http.text("/api/export?kind=" + kind + "&format=" + format),
                    new String(exports.start(query).body().readAllBytes(), UTF_8));
            lostBytes.set(50);
            assertThrows(EOFException.class, exports.start(query).body()::readAllBytes);
        } finally {
            proxy.stop(0);
        }
    }

    private static HttpResponse<byte[]> fetchBytes(HttpRequest.Builder request) throws IOException {
        try {
            return new MediaLake(lake).send(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Test
    void progressBelongsToItsAccount() {
        String id = http.send(lake.request("/api/export?kind=contact"))
                .headers()
                .firstValue("Lake-Export")
                .orElseThrow();
        assertTrue(http.text("/api/export/progress").contains(id));
        String token = members.join("Anna").token();
        assertEquals(
                "{\"exports\":[]}",
                members.send(token, "GET", "/api/export/progress", "").body());
        assertEquals(
                "", members.send(token, "GET", "/api/export?kind=points", "").body());
    }

    @Test
    void anAccountWithoutDataCanExportByLink() throws Exception {
        HttpResponse<String> link = members.send(members.join("Cleo").token(), "POST", "/api/export/link", "");
        assertEquals(200, link.statusCode(), link.body());
        var media = new MediaLake(lake);
        String url = new JsonObject(link.body()).getString("url");
        HttpResponse<byte[]> export = media.send(media.anonymous(url + "&kind=points"));
        assertEquals(200, export.statusCode());
        assertEquals(0, export.body().length);
    }

    @Test
    void theCommandTakesTheFormatFromTheFileAndReplacesNothing(@TempDir Path target) throws IOException {
        Path file = target.resolve("people.csv");
        var saved = export("--kind", "contacts", "--json", file.toString());
        assertEquals(0, saved.code(), saved.err());
        assertEquals(1, new JsonObject(saved.out()).getLong("records"));
        assertEquals(http.text("/api/export?kind=contacts&format=csv"), Files.readString(file));

        var again = export("--kind", "mail", file.toString());
        assertTrue(again.err().contains("--force"), again.err());
        assertFalse(Files.readString(file).contains("SUM"));
        assertEquals(0, export("--kind", "mail", "--force", file.toString()).code());
        assertTrue(export("--kind", "mail", target.resolve("no/a.csv").toString())
                .err()
                .contains("does not exist"));
        try (var files = Files.list(target)) {
            assertEquals(List.of(file), files.toList());
        }
    }
}
