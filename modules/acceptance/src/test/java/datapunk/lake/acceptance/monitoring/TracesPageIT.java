package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TracesPageIT extends BrowserTestCase {

    @Test
    void anImportOpensAsAWaterfallThatFitsAPhone(@TempDir Path folder) throws IOException {
        Path track = Files.writeString(folder.resolve("a.csv"), "time,lat,lon\n2024-03-01T10:00:00Z,52.5,13.4\n");
        try (BrowserSession session = open(Screen.PHONE).expecting("status of 404")) {
            session.go("#/traces/unknown").awaitText("This trace is not available");
            session.go("#/traces").awaitText("Recent requests that failed");
            lake.newClient().startImport(List.of(track));
            session.byTestId("traces")
                    .getByText("import", new Locator.GetByTextOptions().setExact(true))
                    .click();
            session.awaitText("stage persist");
            assertTrue(session.byTestId("waterfall")
                    .innerText()
                    .matches("(?s)import.*stage validate.*stage persist.*sql COMMIT.*"));
            assertEquals(true, session.page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
            session.assertAccessible();
        }
    }
}
