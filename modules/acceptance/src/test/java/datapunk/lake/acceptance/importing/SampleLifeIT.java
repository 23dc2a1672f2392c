package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample life is imported with one click and removed with another. */
@Tag("integrity")
class SampleLifeIT extends BrowserTestCase {
    SampleLifeIT() {
        super(With.SAMPLE_ON_OFFER);
    }

    @Test
    void theExampleLifeComesWithOneClickAndGoesWithAnother() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("").byTestId("empty").waitFor();
            session.awaitText("12 October 2019?");
            var held = new ArrayList<Route>();
            session.page.route("**/api/imports/sample", held::add);
            session.button("Try sample data").click();
            session.awaitText("Preparing sample data…");
            session.page.waitForCondition(() -> !held.isEmpty());
            held.getFirst().resume();
            session.awaitSample();
            session.go("#/add").byTestId("sample").getByRole(AriaRole.BUTTON).click();
            session.awaitTrue("() => !document.querySelector('[data-testid=sample]')");
            session.go("#/life").byTestId("empty").waitFor();
            assertEquals(0, session.page.getByTestId("sample-mark").count());
        }
    }
}
