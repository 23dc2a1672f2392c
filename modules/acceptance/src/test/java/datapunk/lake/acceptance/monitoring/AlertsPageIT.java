package datapunk.lake.acceptance.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.AlertClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Alerts page and its badge, with a real failed import. */
@Tag("slow")
class AlertsPageIT extends BrowserTestCase {

    @Test
    void anAlertIsShownMutedAndResolvedByItsRule(@TempDir Path folder) throws IOException {
        try (LakeClient client = lake.newClient()) {
            var alerts = new AlertClient(client);
            alerts.changeRule("disk-filling", JsonObject.of("enabled", false));
            client.startImport(List.of(Files.writeString(folder.resolve("cut-off.zip"), "PK\3\4")));
            Await.until(
                    "the alert fires",
                    () -> !alerts.check().getJsonArray("alerts").isEmpty());
        }
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("#/settings")
                    .page
                    .locator("header [data-testid=alert-badge]")
                    .click();
            session.awaitText("An import has failed");
            session.assertAccessible();

            session.button("1 day").click();
            session.awaitText("Silenced until");
            assertEquals(0, session.byTestId("alert-badge").count());
            session.button("Undo").click();
            session.page.locator("main").getByText("needs attention").first().waitFor();

            Locator threshold = session.byTestId("rule-device-silent").locator("input");
            Locator unit = session.byTestId("rule-device-silent").locator("label span");
            assertEquals("hours", unit.textContent());
            threshold.fill("1");
            assertEquals("hour", unit.textContent());
            threshold.fill("2 days");
            threshold.press("Enter");
            session.awaitText("Invalid value “2 days”. Enter a whole number from 1 to 720.");
            threshold.fill("48");
            threshold.press("Enter");
            session.awaitText("Reset to 24");

            session.page.setViewportSize(Screen.PHONE.width(), Screen.PHONE.height());
            assertEquals(Screen.PHONE.width(), session.number("document.querySelector('.page').scrollWidth"));
            session.page
                    .getByRole(AriaRole.SWITCH, new Page.GetByRoleOptions().setName("Import failed"))
                    .click();
            session.awaitText("No active alerts");
            assertEquals(1, session.byTestId("resolved-alert").count());
        }
    }
}
