package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.LakeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page shows what a reader assumed, and reads the file again with the user's choice. */
class ReadOptionsPageIT extends BrowserTestCase {
    ReadOptionsPageIT() {
        super(With.TOKEN);
    }

    @Test
    void anAssumedZoneAndDateOrderCanBeChanged(@TempDir Path folder) throws IOException {
        Path table = Files.writeString(
                folder.resolve("walk.csv"),
                "time,lat,lon,alt\n03/04/2021 12:00,48.1,11.5,1\n03/04/2021 12:00,48.1,11.5,2\n");
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.expecting("400").page.navigate(lake.link());
            session.awaitIdle().go("#/add").drop(table);
            session.byTestId("assumed").getByText("assumed UTC").waitFor();
            session.page
                    .locator("[data-testid=ledger] h2")
                    .getByText("1 point,")
                    .waitFor();
            session.button("Review").click();
            Locator form = session.byTestId("read-options");
            form.locator("summary").click();
            form.getByLabel("Time zone").fill("Mars");
            session.button("Apply").click();
            session.awaitText("Invalid time zone");
            session.assertAccessible();
            session.screenshot("read-options");

            form.getByLabel("Time zone").fill("Asia/Tokyo");
            form.getByLabel("Date order").selectOption("mdy");
            // As on a busy machine, the messages about the new import arrive before the response that names it.
            session.page.route("**/reread?*", route -> {
                var response = route.fetch();
                lake.settle();
                route.fulfill(new Route.FulfillOptions().setResponse(response));
            });
            session.button("Apply").click();
            session.awaitText("Import options: Month/day/year, Asia/Tokyo");
            session.page
                    .locator("[data-testid=ledger] h2")
                    .getByText("Your lake was updated")
                    .waitFor();
            session.byTestId("ledger").locator(".years svg").waitFor();
        }
        try (LakeClient client = lake.newClient()) {
            assertEquals("2021-03-04T03:00:00Z", client.summary().getString("first"));
            assertEquals("2021-03-04T03:00:00Z", client.summary().getString("last"));
        }
    }
}
