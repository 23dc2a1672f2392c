package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Pipeline page with a real import. */
@Tag("smoke")
class PipelinePageIT extends BrowserTestCase {
    private static final String GPX = """
            <gpx version="1.1"><trk><trkseg>
            <trkpt lat="52.5" lon="13.4"><time>2020-05-01T10:00:00Z</time></trkpt>
            <trkpt lat="52.6" lon="13.4"><time>2020-05-01T10:10:00Z</time></trkpt>
            <trkpt lat="52.7" lon="13.4"><time>2120-05-01T10:20:00Z</time></trkpt>
            </trkseg></trk></gpx>""";

    @Test
    void showsAnImportOnAPhoneAndKeepsItsHistoryAcrossARestart(@TempDir Path folder) throws Exception {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/pipeline").awaitText("The pipeline is idle");
            assertTrue(session.byTestId("import").innerText().contains("No activity in this period."));

            session.drop(Files.writeString(folder.resolve("walk.gpx"), GPX));
            session.awaitText("walk.gpx");
            session.go("#/pipeline").awaitText("Active in the last minute: imports");
            Locator imports = session.byTestId("import");
            imports.getByText("Validate").press("Enter");
            session.awaitText("In this period: 3 records, 1 rejected, 1 batch");
            assertEquals("1", imports.locator("[data-stage=validate] td").nth(3).innerText());
            imports.locator("[role=slider]").press("End");
            assertFalse(imports.innerText().contains("In this period"));
            assertTrue(session.byTestId("live").innerText().contains("No activity in this period."));
            assertEquals(
                    0, session.number("() => (p => p.scrollWidth - p.clientWidth)(document.querySelector('.page'))"));
            session.assertAccessible();
            session.dispose();
        }
        lake.close();
        lake.start();

        JsonObject validate =
                new JsonObject(get("month").body()).getJsonArray("stages").getJsonObject(1);
        assertEquals(0, validate.getJsonObject("recent").getInteger("records"));
        assertEquals(3, validate.getJsonObject("total").getInteger("records"));
        HttpResponse<String> refused = get("year");
        assertEquals(400, refused.statusCode());
        assertTrue(refused.body().contains("must be hour, day or month"), refused.body());
    }

    private HttpResponse<String> get(String period) throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(lake.url()).resolve("/api/pipeline?period=" + period));
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
