package datapunk.lake.acceptance.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Route;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The preset for a public tile service. The test replaces the service's host with a local server. */
@Tag("slow")
@Tag("integrity")
class StreetsPresetIT extends BrowserTestCase {
    private static final String SERVICE = "https://tiles.openfreemap.org";

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        var gpx = new StringBuilder("<gpx version=\"1.1\" xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>");
        for (int minute = 0; minute <= 90; minute++) {
            gpx.append("<trkpt lat=\"49.65\" lon=\"15.55\"><time>%s</time></trkpt>"
                    .formatted(Instant.parse("2024-05-01T10:00:00Z").plusSeconds(60L * minute)));
        }
        Path file = Files.writeString(folder.resolve("stay.gpx"), gpx + "</trkseg></trk></gpx>");
        load(file);
    }

    @Test
    void oneClickShowsStreetsThroughTheLakeAndUndoTurnsThemOff() throws IOException {
        List<String> requested = new CopyOnWriteArrayList<>();
        HttpServer tiles = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tiles.createContext("/", exchange -> {
            requested.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        tiles.start();
        try {
            for (Screen screen : List.of(Screen.DESKTOP, Screen.PHONE)) {
                try (BrowserSession session = openWithWebGl(screen)) {
                    session.go("#/map@15.55,49.65,13").awaitText("which areas you view");
                    redirect(session, "http://127.0.0.1:" + tiles.getAddress().getPort());
                    session.assertAccessible();
                    session.screenshot("streets-offer-" + screen.width());
                    requested.clear();
                    session.button("Show streets from OpenFreeMap").click();
                    session.awaitText("OpenFreeMap © OpenMapTiles Data from OpenStreetMap");
                    Await.until(
                            "a tile of the view is requested",
                            () -> requested.stream().anyMatch(path -> path.matches("/planet/latest/13/\\d+/\\d+.pbf")));
                    session.awaitIdle().expecting("404").button("Undo").click();
                    session.byTestId("no-streets").waitFor();
                }
            }
        } finally {
            tiles.stop(0);
        }
    }

    /** Proves with a harmless request that the host is replaced, so that the real service is never contacted. */
    private static void redirect(BrowserSession session, String local) {
        session.page.route("**/api/tile-server", route -> {
            String body = Objects.requireNonNullElse(route.request().postData(), "");
            if (body.equals("probe")) {
                route.fulfill(new Route.FulfillOptions().setStatus(202));
            } else if (route.request().method().equals("DELETE")) {
                route.resume();
            } else if (body.contains(SERVICE)) {
                route.resume(new Route.ResumeOptions().setPostData(body.replace(SERVICE, local)));
            } else {
                route.abort();
            }
        });
        assertEquals(
                202,
                session.number("async () => (await fetch('/api/tile-server', {method: 'PUT', body: 'probe'})).status"));
    }
}
