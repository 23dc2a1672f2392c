package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user exports their points, and deletes a stay after seeing what that does to their upload. */
@Tag("integrity")
class DeleteAndExportIT extends BrowserTestCase {
    private static final Instant MORNING = Instant.parse("2019-10-12T00:00:00Z");
    private static final int POINTS = 150;

    /** Two stays in Kamakura, and a photo of the first. */
    private static Path takeout(Path file) throws IOException {
        String records = IntStream.range(0, POINTS)
                .mapToObj(i -> """
                        {"latitudeE7": %d, "longitudeE7": 1395500000, "accuracy": 10, "deviceTag": 7, "timestamp": "%s"}""".formatted(
                                353_190_000 + 15_000 * Math.clamp(i - 60, 0, 10) + i, MORNING.plusSeconds(120L * i)))
                .collect(Collectors.joining(",", "{\"locations\": [", "]}"));
        String sidecar = """
                {"title": "a.jpg", "photoTakenTime": {"timestamp": "%d"}, "geoData": {"latitude": 35.319, "longitude": 139.55}}""".formatted(MORNING.plusSeconds(1800).getEpochSecond());
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("Takeout/Records.json"));
            zip.write(records.getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("Takeout/Google Photos/Japan/a.jpg.json"));
            zip.write(sidecar.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    @Test
    void anExportIsRecognisedAndADeletionShowsWhatItRemoves(@TempDir Path folder) throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP);
                var client = lake.newClient()) {
            session.go("#/add").drop(takeout(folder.resolve("takeout.zip")));
            session.page
                    .locator("[data-testid=ledger][data-status=done]")
                    .first()
                    .waitFor();

            session.go("#/settings/data").button("Export").click();
            assertTrue(session.page.getByLabel("Include originals").isChecked());
            session.page.getByLabel("Include originals").uncheck();
            session.awaitText("document files are not included");
            session.page.getByLabel("Include originals").check();
            session.assertAccessible();
            session.saveScreenshot("export-everything");
            Download everything = session.page.waitForDownload(
                    () -> session.byTestId("save-export").click());
            assertTrue(everything.suggestedFilename().matches("lake-export-[-0-9]{10}\\.zip"));
            try (var zip = new ZipFile(everything.path().toFile())) {
                assertNotNull(zip.getEntry("lake-originals/uploads/takeout.zip"));
            }
            session.awaitText("Export downloaded");
            session.drop(Files.copy(everything.path(), folder.resolve("export.zip")));
            Await.until(
                    "the ZIP file is imported",
                    () -> client.imports().size() == 2
                            && client.imports()
                                    .getJsonObject(0)
                                    .getString("status")
                                    .equals("done"));
            assertEquals(POINTS + 1, client.imports().getJsonObject(0).getLong("duplicate"));
            client.undo(client.imports().getJsonObject(0).getString("id"));

            session.go("#/settings/data").button("Export").click();
            session.byTestId("export-kind").selectOption("points");
            Download download = session.page.waitForDownload(
                    () -> session.byTestId("save-export").click());
            Path export = folder.resolve("points.csv");
            download.saveAs(export);
            String id = client.startImportOf(List.of(export.toString()), List.of(), Map.of(), Optional.of(false));
            LakeUnderTest.awaitEnd(client, id);
            assertEquals(POINTS, client.ledger(id).getLong("duplicate"));

            session.go("#/day/2019-10-12")
                    .byTestId("story")
                    .locator("li.stay strong")
                    .first()
                    .click();
            session.page.getByRole(AriaRole.MENUITEM).last().click();
            Locator preview = session.byTestId("deletion-preview");
            preview.getByText("This upload is rewritten without the deleted data.")
                    .waitFor();
            assertTrue(
                    preview.innerText().contains("The location will be removed from 1 photo record."),
                    preview::innerText);
            session.awaitText("(Asia/Tokyo)");
            session.assertAccessible();
            session.screenshot("deletion");

            session.page.getByLabel("Remove all").check();
            preview.getByText("This upload is removed.").waitFor();
            session.page.setViewportSize(390, 844);
            session.screenshot("deletion-phone");
            session.byTestId("do").click();
            session.awaitText("The locations are still in points.csv.");
            assertTrue(client.summary().getLong("fixes") < POINTS - 50);
            Await.until(
                    "the upload is gone",
                    () -> client.importList().getJsonObject("originals").getLong("files") == 0);
        }
    }
}
