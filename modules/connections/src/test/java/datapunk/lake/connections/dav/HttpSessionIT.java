package datapunk.lake.connections.dav;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.testkit.Radicale;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where requests and passwords may go, and what a server cannot make the lake do. */
class HttpSessionIT {
    private static final String CALENDAR = "BEGIN:VCALENDAR\nEND:VCALENDAR\n";

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private String serve(String host, HttpHandler handler) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(host + (exchange.getRequestHeaders().containsKey("Authorization") ? " password" : ""));
                handler.handle(exchange);
            }
        });
        server.start();
        servers.add(server);
        return "http://" + host + ":" + server.getAddress().getPort() + "/secret";
    }

    private static HttpHandler respond(String body) {
        return exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        };
    }

    private static HttpHandler redirect(String url) {
        return exchange -> {
            exchange.getResponseHeaders().add("Location", url);
            exchange.sendResponseHeaders(302, -1);
        };
    }

    private static RemoteAccount describe(String url, boolean allowUnencrypted, String certificate) {
        var settings = new ConnectionSettings(
                ConnectionSettings.Kind.ICS,
                "",
                url,
                "ada",
                "secret",
                allowUnencrypted,
                certificate,
                List.of(),
                Optional.empty(),
                Optional.empty());
        return new RemoteAccount(settings, address -> address.getHostAddress().equals("127.0.0.1"));
    }

    private static String assertFails(String code, RemoteSource source, RemoteAccount account) {
        Fault fault = assertThrows(FaultException.class, () -> source.listFolders(account))
                .fault();
        assertEquals(code, fault.code(), fault.detail());
        assertFalse(fault.detail().contains("/secret"));
        return fault.detail();
    }

    @Test
    void redirectsAndLinksObeyTheAddressRules() throws IOException {
        String other = serve("127.0.0.2", respond(CALENDAR));
        RemoteAccount redirected = describe(serve("127.0.0.1", redirect(other)), true, "");
        String link = "<multistatus xmlns='DAV:'><response><href>/</href><propstat><prop><current-user-principal><href>"
                + other + "</href></current-user-principal></prop></propstat></response></multistatus>";
        assertFails("address-forbidden", new IcsSource(), describe(other, true, ""));
        assertFails("address-forbidden", new IcsSource(), redirected);
        assertFails("address-forbidden", DavSource.CALDAV, describe(serve("127.0.0.1", respond(link)), true, ""));
        assertEquals(List.of("127.0.0.1 password", "127.0.0.1 password"), requests);

        new IcsSource().listFolders(new RemoteAccount(redirected.settings(), InetAddress::isLoopbackAddress));
        assertEquals("127.0.0.2", requests.getLast());
    }

    @ParameterizedTest
    @CsvSource({
        "https://caldav.icloud.com, https://p42-caldav.icloud.com:443, true",
        "https://fastmail.com, https://caldav.fastmail.com, true",
        "http://nas:5232, https://nas, true",
        "https://fastmail.com, http://caldav.fastmail.com, false",
        "https://fastmail.com, https://notfastmail.com, false",
        "https://ada.co.uk, https://bob.co.uk, false",
        "https://ada.duckdns.org, https://bob.duckdns.org, false",
        "https://nas.local, https://printer.local, false",
        "https://127.0.0.1, https://127.1.0.1, false"
    })
    void thePasswordStaysWithinItsDomain(URI named, URI url, boolean expected) {
        assertEquals(expected, HttpSession.sharesPassword(named, url));
    }

    @Test
    void tlsIsVerifiedAndAWrongPasswordIsSentOnce(@TempDir Path folder) throws IOException {
        SelfSigned keys = SelfSigned.write(folder, "dav.test");
        String pem = Files.readString(keys.certificate());
        try (var server = new Radicale(folder, "--ssl", "--certificate=" + keys.certificate(), "--key=" + keys.key())) {
            String url = "https://127.0.0.1:" + server.port();
            assertThrows(SSLException.class, () -> DavSource.CALDAV.listFolders(describe(url, false, "")));
            assertThrows(
                    SSLException.class,
                    () -> DavSource.CALDAV.listFolders(describe("https://localhost:" + server.port(), false, pem)));
            assertFails("sign-in-refused", DavSource.CALDAV, describe(url, false, pem));
            assertEquals(1, server.countLogLines("Failed login attempt"));
        }
    }

    @Test
    void nothingIsSentWithoutTlsAlsoAfterARedirect(@TempDir Path folder) throws IOException {
        String plain = serve("127.0.0.1", respond(CALENDAR));
        SelfSigned keys = SelfSigned.write(folder, "dav.test");
        var pem = new PemKeyCertOptions()
                .setCertPath(keys.certificate().toString())
                .setKeyPath(keys.key().toString());
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer(
                            new HttpServerOptions().setSsl(true).setKeyCertOptions(pem))
                    .requestHandler(request -> request.response()
                            .setStatusCode(301)
                            .putHeader("Location", plain)
                            .end())
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            assertFails("tls-required", new IcsSource(), describe(plain, false, ""));
            assertFails(
                    "tls-required",
                    new IcsSource(),
                    describe("https://127.0.0.1:" + port, false, Files.readString(keys.certificate())));
            assertEquals(List.of(), requests);
        } finally {
            vertx.close().await();
        }
    }

    /** Microsoft 365 serves a published calendar only to what looks like a browser (nextcloud/server, issue 54799). */
    @Test
    void onlyAnOutlookCalendarIsAskedAsABrowser() throws IOException {
        String url = serve("127.0.0.1", exchange -> {
            if (exchange.getRequestHeaders().getFirst("User-Agent").matches("Mozilla/5.0 .*Chrome/.*")) {
                respond(CALENDAR).handle(exchange);
            } else {
                exchange.sendResponseHeaders(500, -1);
            }
        });
        assertFails("server-failed", new IcsSource(), describe(url, true, ""));
        new IcsSource().listFolders(describe(url.replace("/secret", "/owa/calendar/a/b/calendar.ics"), true, ""));
    }

    /** A 403 need not concern the credentials (RFC 9110, section 15.5.4). */
    @ParameterizedTest
    @CsvSource({"401, secret, sign-in-refused", "403, secret, sign-in-failed", "401, '', sign-in-failed"})
    void onlyARefusedPasswordIsFinal(int status, String password, String code) throws IOException {
        String url = serve("127.0.0.1", exchange -> exchange.sendResponseHeaders(status, -1));
        var settings = new ConnectionSettings(
                ConnectionSettings.Kind.ICS,
                "",
                url,
                password,
                password,
                true,
                "",
                List.of(),
                Optional.empty(),
                Optional.empty());
        assertFails(code, new IcsSource(), new RemoteAccount(settings, InetAddress::isLoopbackAddress));
    }

    @Test
    void redirectsSizesAndEntitiesAreLimited() throws IOException {
        assertFails("server-failed", new IcsSource(), describe(serve("127.0.0.1", redirect("/secret")), true, ""));
        assertEquals(6, requests.size());
        String large = serve("127.0.0.1", respond("<multistatus xmlns='DAV:'><!--" + "x".repeat(5_000_000)));
        assertTrue(assertFails("server-failed", DavSource.CALDAV, describe(large, true, ""))
                .contains("4 MB"));
        String entity =
                "<!DOCTYPE m SYSTEM '%1$s' [<!ENTITY e SYSTEM '%1$s'>]><multistatus xmlns='DAV:'>&e;</multistatus>"
                        .formatted(serve("127.0.0.2", respond("")));
        assertFails("server-failed", DavSource.CALDAV, describe(serve("127.0.0.1", respond(entity)), true, ""));
        assertFalse(requests.contains("127.0.0.2"));
    }

    @Test
    void aSilentServerReachesTheTimeLimit(@TempDir Path folder) throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RemoteAccount account = describe("http://127.0.0.1:" + silent.getLocalPort(), true, "");
            try (var http = new HttpSession(account, Duration.ofMillis(200))) {
                var error =
                        assertThrows(FaultException.class, () -> http.download(account.url(), folder.resolve("file")));
                assertEquals("server-unreachable", error.fault().code());
            }
        }
    }
}
