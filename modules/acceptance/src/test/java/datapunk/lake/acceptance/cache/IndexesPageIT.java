package datapunk.lake.acceptance.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Indexes page, on a real lake. */
@Tag("slow")
class IndexesPageIT extends BrowserTestCase {

    @Test
    void aMissingIndexIsRepairedAndACustomOneDroppedOnAPhone() {
        lake.database().execute("drop index item_time; create index \"<b>mine</b>\" on stay (t_end)");
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/indexes").awaitText("This required index is missing.");
            session.assertAccessible();
            assertEquals(
                    0, session.number("() => (p => p.scrollWidth - p.clientWidth)(document.querySelector('.page'))"));
            session.button("Rebuild: item_time").click();
            session.awaitText("Rebuilt. item_time");
            assertEquals(0, session.byTestId("findings").count());

            session.page.getByLabel("Filter indexes").fill("mine");
            session.button("Drop: <b>mine</b>").click();
            session.byTestId("confirm").click();
            session.awaitText("No index matches this filter.");

            session.button("Check all").click();
            session.awaitText("found no problems");
        }
    }
}
