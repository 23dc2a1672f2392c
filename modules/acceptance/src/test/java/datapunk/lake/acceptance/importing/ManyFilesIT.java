package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.WaitForSelectorState;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are handed in together, interrupted on their way, and read again later. */
@Tag("integrity")
class ManyFilesIT extends BrowserTestCase {
    private static final int LARGE = 20_000_000;

    private static final Locator.WaitForOptions GONE =
            new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED);

    private static Path track(Path file, Instant time) throws IOException {
        return Files.writeString(file, """
                <gpx version="1.1" creator="test" xmlns="http://www.topografix.com/GPX/1/1"><trk><trkseg>
                <trkpt lat="46.9480" lon="7.4474"><time>2024-05-01T06:00:00Z</time></trkpt>
                <trkpt lat="46.9490" lon="7.4484"><time>%s</time></trkpt>
                </trkseg></trk></gpx>
                """.formatted(time));
    }

    /** The latest account with this status, opened. @param text that stands in it */
    private static Locator ledger(BrowserSession session, String status, String text) {
        Locator found = session.page
                .locator("section[data-testid=ledger][data-status=" + status + "]")
                .first();
        // Until the import has ended, the one before it is the latest.
        session.page.waitForCondition(() -> {
            found.locator("[aria-expanded]")
                    .first()
                    .evaluateAll("all => all.filter(one => one.ariaExpanded === 'false').forEach(one => one.click())");
            return found.getByText(text).first().isVisible()
                    && found.locator("[aria-expanded=true]").count() > 0;
        });
        return found;
    }

    /** Waits until the server has finished all imports, whatever the page shows. */
    private static void awaitImports(BrowserSession session) {
        // waitForFunction would take the promise itself for true.
        session.page.waitForCondition(() -> (Boolean) session.page.evaluate("""
                async () => (await (await fetch('/api/imports')).json()).imports
                  .every((one) => !['queued', 'running', 'waiting'].includes(one.status))"""));
    }

    @Test
    void anImportThatEndsBeforeTheWebSocketOpensIsShownAsDone(@TempDir Path folder) throws IOException {
        Path file = track(folder.resolve("quick.gpx"), Instant.parse("2024-05-06T07:00:00Z"));
        try (BrowserSession session = open(Screen.DESKTOP)) {
            // The page opens its WebSocket when it has the session.
            List<Route> held = new CopyOnWriteArrayList<>();
            session.page.route("**/api/session", held::add);
            session.page.navigate(lake.url() + "/#/add"); // go would wait for the held request.
            session.page.waitForSelector("main [data-idle=true]");
            session.page.route("**/api/imports*", ManyFilesIT::reportAsRunning);
            session.page.waitForResponse(
                    response -> response.url().endsWith("/api/imports?limit=0")
                            && response.request().method().equals("GET"),
                    () -> session.drop(file));
            session.page.unroute("**/api/imports*");
            awaitImports(session);
            session.byTestId("progress").waitFor();

            held.forEach(Route::resume);
            ledger(session, "done", "quick.gpx");
        }
    }

    /** Reports the newest import as running, however fast the server was. */
    private static void reportAsRunning(Route route) {
        if (!route.request().method().equals("GET")) {
            route.resume();
            return;
        }
        var list = new JsonObject(route.fetch().text());
        list.getJsonArray("imports").getJsonObject(0).put("status", "running");
        route.fulfill(new Route.FulfillOptions().setBody(list.encode()));
    }

    @Test
    void eachImportIsReportedForWhatItsFilesAre(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            dropAnEmptyFileAmongOthers(session, folder);
            dropAFolderWithADocument(session, folder);
            chooseAnArchiveThatIsNotUnderstood(session, folder);
            dropADayWithoutPositions(session, folder);
        }
    }

    private static void dropAnEmptyFileAmongOthers(BrowserSession session, Path folder) throws IOException {
        Path first = track(folder.resolve("a-monday.gpx"), Instant.parse("2024-05-01T07:00:00Z"));
        Path empty = Files.createFile(folder.resolve("b-empty.gpx"));
        Path last = track(folder.resolve("c-tuesday.gpx"), Instant.parse("2024-05-02T07:00:00Z"));
        session.go("#/add").drop(first, empty, last);
        Locator ledger = ledger(session, "done", "b-empty.gpx");
        String said = ledger.innerText();
        assertTrue(said.contains("The file is empty"), said);
        assertTrue(said.contains("c-tuesday.gpx"), said);
    }

    private static void dropAFolderWithADocument(BrowserSession session, Path folder) throws IOException {
        Path tracks = Files.createDirectories(folder.resolve("walks/2024"));
        track(tracks.resolve("bern.gpx"), Instant.parse("2024-05-05T07:00:00Z"));
        Files.writeString(tracks.resolve("notes.pdf"), "%PDF-1.7 some notes");
        session.go("#/add").drop(folder.resolve("walks"));
        Locator ledger = ledger(session, "done", "bern.gpx");
        assertTrue(ledger.innerText().matches("(?s).*Files in walks\\s+19\\hB, Document.*"), ledger.innerText());
        assertEquals(0, ledger.getByText("Failed").count());
    }

    private static void dropADayWithoutPositions(BrowserSession session, Path folder) throws IOException {
        Path history = Files.writeString(folder.resolve("History.json"), """
                {"Browser History": [
                  {"title": "Tides", "url": "https://example.org/", "time_usec": 1677672000000000},
                  {"title": "Waves", "url": "https://example.org/waves", "time_usec": 1677672000000000}]}
                """);
        session.go("#/add").drop(history);
        ledger(session, "done", "History.json");
        session.go("#/day/2023-03-01").awaitText("Tides");
        session.awaitText("Waves");
        session.awaitText("2 pages and searches");
    }

    @Test
    void anUploadGoesOnWhereItStoppedWhenTheSameFileIsChosenAfterAReload(@TempDir Path folder) throws IOException {
        Path file = large(folder.resolve("takeout-001.zip"));
        List<String> sent = new CopyOnWriteArrayList<>();
        try (BrowserSession session = open(Screen.DESKTOP).expecting("ERR_FAILED")) {
            session.page.onRequest((Request request) -> {
                if (request.method().equals("PATCH")) {
                    sent.add(request.url().replaceFirst(".*offset=", ""));
                }
            });
            session.page.route("**/api/uploads/*?offset=8388608", route -> route.abort());
            session.go("#/add").byTestId("files").setInputFiles(file);
            session.awaitText("will resume automatically");
            session.page.reload();
            session.awaitText("Choose file again");
            session.page.unroute("**/api/uploads/*?offset=8388608");
            sent.clear();
            session.byTestId("files").setInputFiles(file);
            ledger(session, "done", "takeout-001.zip");
            assertEquals(List.of("8388608", "16777216"), sent);
        }
    }

    private static void chooseAnArchiveThatIsNotUnderstood(BrowserSession session, Path folder) throws IOException {
        Path file = folder.resolve("diary.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("<b>days.json"));
            zip.write("{\"mood\":3}".getBytes(StandardCharsets.UTF_8));
        }
        session.go("#/add").byTestId("files").setInputFiles(file);
        assertEquals(
                "Most of this data was not understood.",
                ledger(session, "done", "<b>days.json").locator("h2").first().innerText());
    }

    /** A zip with a track and much that cannot be compressed. */
    private static Path large(Path file) throws IOException {
        byte[] noise = new byte[LARGE];
        new Random(1).nextBytes(noise);
        Path track = track(file.resolveSibling("in.gpx"), Instant.parse("2024-05-03T07:00:00Z"));
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("Takeout/photo.jpg"));
            zip.write(noise);
            zip.putNextEntry(new ZipEntry("Takeout/track.gpx"));
            Files.copy(track, zip);
        }
        return file;
    }

    @Test
    void todayShowsWhatAnUpdateHasLeftToTheUser(@TempDir Path folder) throws IOException {
        Path file = track(folder.resolve("early.gpx"), Instant.parse("2024-05-04T07:00:00Z"));
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("#/add").drop(file);
            ledger(session, "done", "early.gpx");
            lake.database().execute("""
                            update import set status = 'cancelled' where given -> 0 ->> 'name' = 'early.gpx';
                            update reading set reader_version = 0
                            where id in (select reading_id from import_file where path = 'early.gpx')""");
            Locator card = session.go("#/today").byTestId("rereads");
            card.getByText("can be re-read, but not automatically").waitFor();
            session.screenshot("rereads");
            card.getByText("Re-read", new Locator.GetByTextOptions().setExact(true))
                    .click();
            card.waitFor(GONE);
            awaitImports(session.go("#/add"));
            session.page.reload();
            Locator account = session.page
                    .locator("li[data-testid=ledger]")
                    .filter(new Locator.FilterOptions().setHasText("early.gpx"));
            account.first().click();
            account.getByText("Replaces the import from").first().waitFor();
            assertEquals(1, account.count());
            session.screenshot("read-again");
        }
    }
}
