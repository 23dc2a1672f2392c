package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selects search results and a person on the pages. */
@Tag("integrity")
class SelectionPageIT extends BrowserTestCase {
    SelectionPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void upload(@TempDir Path folder) throws IOException {
        new LakeHttp(lake).upload(new LakeHttp.Upload(new ChatArchives(folder).writeAndroid("Maja")));
        Acquaintances.upload(lake, folder);
    }

    /** A page may still request a person who has just gone, which the browser logs. */
    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen).expecting("Failed to load resource");
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    @Test
    void resultsAreTickedExportedHiddenAndRestored() throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP, "#/search?find=please")) {
            Locator dialog = session.byTestId("selection-dialog");
            session.byTestId("select-results").click();
            assertThat(session.byTestId("preview-selection")).isDisabled();
            session.page.keyboard().press("Space");
            session.page.getByLabel("Select Invoice for a stove").uncheck();
            session.checkPage("selection-results");
            session.byTestId("preview-selection").click();
            assertThat(dialog.locator("h2")).hasText("1 item selected");

            session.byTestId("export-selection").click();
            dialog.getByLabel("CSV").check();
            session.checkPage("selection-export");
            String csv = Files.readString(session.page
                    .waitForDownload(() -> dialog.getByTestId("save-export").click())
                    .path());
            assertTrue(csv.contains("Your hotel invoice") && !csv.contains("stove"), csv);

            session.byTestId("hide-selection").click();
            session.awaitText("Hidden: 1 item.");
            assertThat(session.page.getByTestId("find")).hasCount(1);
            assertThat(session.byTestId("find")).containsText("Invoice for a stove");
            session.button("Undo").click();
            assertThat(session.page.getByTestId("find")).hasCount(2);

            session.go("#/search?find=please+hotel").awaitText("please hotel");
            session.byTestId("select-results").click();
            session.byTestId("select-all").check();
            assertThat(session.page.getByLabel("Select Invoice for a stove"))
                    .not()
                    .isChecked();
            session.page.getByLabel("Select Invoice for a stove").check();
            session.byTestId("preview-selection").click();
            session.byTestId("hide-selection").click();
            session.awaitText("Hidden: 2 items.");
            session.go("#/settings/data");
            assertThat(session.byTestId("used-selection")).containsText("Hidden: 2 items.");
            session.checkPage("selection-settings");
            session.byTestId("restore-selection").click();
            session.awaitText("Restored: 2 items.");
            assertThat(session.byTestId("used-selection")).isHidden();
        }
    }

    @Test
    void aPersonIsDeletedOnAPhone() {
        try (BrowserSession session = open(Screen.PHONE, "#/people")) {
            Locator dialog = session.byTestId("selection-dialog");
            session.awaitText("Maja Vexholm").click();
            session.byTestId("open-delete-item").click();
            session.byTestId("select-instead").click();
            assertThat(dialog.locator("h2")).hasText("9 items with Maja Vexholm");
            assertThat(session.byTestId("selection-stays")).containsText("3 other messages in 1 conversation");
            assertThat(session.byTestId("selection-offers")).containsText("1 item with “Maja”");
            session.byTestId("with-alias").check();
            assertThat(dialog.locator("h2")).hasText("11 items with Maja Vexholm");
            session.checkPage("selection-person");
            session.byTestId("with-shared").uncheck();
            assertThat(session.byTestId("selection-stays")).containsText("1 record with other people too");

            session.byTestId("delete-selection").click();
            assertThat(dialog.locator("h2")).hasText("Delete 10 items permanently?");
            assertThat(session.byTestId("selection-files")).containsText("mail.mbox");
            assertThat(session.byTestId("selection-files")).containsText("is rewritten without the deleted data");
            session.checkPage("selection-delete");
            session.byTestId("drop-originals").check();
            assertThat(session.byTestId("selection-files")).containsText("This upload is removed.");
            dialog.getByTestId("confirm").click();
            assertThat(dialog).isHidden();
            assertThat(session.byTestId("person")).isHidden();
            assertThat(session.page.locator("main")).not().containsText("Maja Vexholm");
        }
    }
}
