package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that is dropped on the page becomes points on the map, and is undone. */
@Tag("integrity")
@Tag("smoke")
class DroppedFileIT extends BrowserTestCase {
    private static final int POINTS = 5000;
    private static final int WRONG = 3;
    private static final int NORTH_OF_THE_POLE = 910_000_000;

    DroppedFileIT() {
        super(With.TOKEN);
    }

    /** A tab with a session, so that uploads, tiles and messages are known to work with one. */
    private BrowserSession signedIn(BrowserSession session) {
        session.page.navigate(lake.link());
        session.awaitIdle();
        return session;
    }

    @Test
    void aDroppedTakeoutIsShownAndTakenBackAndAnUnsupportedFileIsNamed(@TempDir Path folder) throws IOException {
        Path takeout = takeout(folder.resolve("takeout-20260101T000000Z-001.zip"));
        try (BrowserSession session = signedIn(openWithCoarseWebGl(Screen.DESKTOP))) {
            session.go("#/add").drop(takeout);
            Locator ledger = session.page
                    .locator("[data-testid=ledger][data-status=done]")
                    .first();
            ledger.waitFor(new Locator.WaitForOptions().setTimeout(Await.LONG_GUARD.toMillis()));
            ledger.getByText("Details").click();
            assertEquals(
                    "%d = %d + 0 + %d".formatted(POINTS + WRONG, POINTS, WRONG),
                    account(ledger.locator("figcaption").first()));
            session.screenshot("ledger");
            seesThePoints(session);
            takeBack(session);
            dropAnUnsupportedFile(session, folder);
        }
    }

    private static void seesThePoints(BrowserSession session) {
        session.go("#/map").byTestId("points").waitFor();
        if (!"true".equals(session.byTestId("points").getAttribute("aria-pressed"))) {
            session.byTestId("points").click();
        }
        session.awaitTrue(
                "() => window.lakeMap?.getLayer('points') && lakeMap.queryRenderedFeatures({layers: ['points']}).length > 50");
    }

    private static void takeBack(BrowserSession session) {
        session.go("#/add");
        session.page.locator("[data-testid=ledger] button").first().click();
        session.byTestId("undo").click();
        session.byTestId("confirm").click();
        session.awaitText("Import undone");
        session.awaitTrue(
                "() => ![...document.querySelectorAll('[data-testid=ledger]')].some(l => l.dataset.status !== 'failed')");
        session.go("#/life").byTestId("empty").waitFor();
    }

    /** The numbers of a balance: read = stored + duplicate + rejected. */
    private static String account(Locator balance) {
        var numbers = balance.locator("td:last-child").allInnerTexts().stream()
                .map(text -> text.replaceAll("\\D", ""))
                .toList();
        return numbers.getFirst() + " = " + String.join(" + ", numbers.subList(1, numbers.size()));
    }

    private static void dropAnUnsupportedFile(BrowserSession session, Path folder) throws IOException {
        Path letter = Files.writeString(folder.resolve("letter.rar"), "Rar!");
        session.go("#/add").drop(letter);
        Locator ledger = session.page
                .locator("[data-testid=ledger][data-status=failed]")
                .filter(new Locator.FilterOptions().setHasText("letter.rar"));
        ledger.waitFor(new Locator.WaitForOptions().setTimeout(Await.LONG_GUARD.toMillis()));
        ledger.getByText("Details").click();
        ledger.getByText("This is a RAR archive").first().waitFor();
        ledger.getByText("Expected a Google Takeout").first().waitFor();
        session.screenshot("rar");
    }

    private static Path takeout(Path file) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("Takeout/Location History (Timeline)/Records.json"));
            zip.write(records().getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    /** A round trip in the Alps, two points a minute, and a few invalid positions. */
    private static String records() {
        var json = new StringBuilder("{\"locations\":[");
        for (int i = 0; i < POINTS + WRONG; i++) {
            double turn = 2 * Math.PI * i / POINTS;
            long lat = i < POINTS
                    ? Math.round(4.65e8 + 9e6 * Math.sin(turn) + 1e6 * Math.sin(17 * turn))
                    : NORTH_OF_THE_POLE;
            long lon = Math.round(9.5e7 + 2.5e7 * Math.cos(turn));
            json.append(i == 0 ? "" : ",\n")
                    .append("{\"latitudeE7\":")
                    .append(lat)
                    .append(",\"longitudeE7\":")
                    .append(lon)
                    .append(",\"accuracy\":12,\"deviceTag\":7,\"timestamp\":\"")
                    .append(Instant.parse("2024-05-01T06:00:00Z").plusSeconds(30L * i))
                    .append("\"}");
        }
        return json.append("]}").toString();
    }
}
