package datapunk.lake.acceptance.pages;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.WaitForSelectorState;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import org.junit.jupiter.api.Test;

/** What the page does while the lake is away. */
class LakeAwayIT extends BrowserTestCase {
    LakeAwayIT() {
        super(With.SAMPLE_ON_OFFER);
    }

    @Test
    void aPageSaysThatTheLakeIsAwayAndContinuesWhenItIsBack() {
        try (BrowserSession session = open(Screen.DESKTOP)
                .expecting("ERR_CONNECTION_REFUSED")
                .expecting("ERR_SOCKET")
                .expecting("ERR_EMPTY_RESPONSE")
                .expecting("ERR_CONNECTION_RESET")) {
            session.go("").byTestId("empty").waitFor();
            lake.close();
            Locator banner = session.awaitText("The server is unavailable.");
            session.assertAccessible();
            session.byTestId("empty").waitFor();
            lake.start();
            banner.waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));
            session.button("Try sample data").click();
            session.awaitSample();
        }
    }
}
