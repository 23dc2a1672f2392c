package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connecting Immich, and hiding, restoring and deleting items on the pages that show them. */
@Tag("integrity")
class RemovalPageIT extends BrowserTestCase {
    RemovalPageIT() {
        super(With.TOKEN);
    }

    /** A page may still request an item that has just gone, which the browser logs. */
    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen).expecting("Failed to load resource");
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static void delete(BrowserSession session, String expectedText) {
        session.byTestId("open-delete-item").click();
        Locator dialog = session.byTestId("delete-item");
        assertThat(dialog.getByTestId("confirm")).isEnabled();
        assertThat(dialog).containsText(expectedText);
        session.assertAccessible();
        dialog.getByTestId("confirm").click();
        session.awaitText("Deleted permanently.");
    }

    @Test
    void photosFromImmichAreShownHiddenAndDeleted() throws IOException {
        try (var immich = new FakeImmich();
                BrowserSession session = open(Screen.DESKTOP, "#/settings/connections")) {
            immich.add("first.jpg", "2020-01-01T12:00:00Z");
            immich.add("<b>second</b>.jpg", "2020-01-02T12:00:00Z");
            immich.refuse("/api/stacks");
            session.awaitText("Connect an Immich server").click();
            session.page.getByLabel("Server address").fill(immich.url());
            Locator key = session.byTestId("immich").getByLabel("API key");
            key.fill("wrong");
            key.press("Enter");
            session.awaitText("Immich does not accept the API key.");
            session.assertAccessible();
            key.fill(FakeImmich.KEY);
            key.press("Enter");
            assertThat(session.byTestId("immich")).containsText("2 photos and videos");
            assertThat(session.byTestId("immich-notice")).containsText("Give the API key the permission stack.read");

            session.go("#/photos");
            assertThat(session.byTestId("photo").locator("img")).isVisible();
            session.byTestId("photo").click();
            session.byTestId("hide-item").click();
            assertThat(session.byTestId("photo-total")).hasText("1 photo");
            assertThat(session.byTestId("viewer").locator("h2")).hasText("first.jpg");
            session.byTestId("viewer").getByLabel("Close").click();
            session.button("Undo").click();
            assertThat(session.byTestId("photo-total")).hasText("2 photos");

            session.byTestId("photo").click();
            session.byTestId("open-delete-item").click();
            session.page.keyboard().press("Escape");
            assertThat(session.byTestId("delete-item")).isHidden();
            delete(session, "Delete “<b>second</b>.jpg” permanently?");
            assertThat(session.byTestId("photo-total")).hasText("1 photo");
        }
    }

    @Test
    void anEmailAContactAndAnEntryAreRemovedOnAPhone(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("a.eml"),
                "From: a@example.org\nMessage-ID: <1@example.org>\nDate: 1 May 2019 12:00:00 +0000\nSubject: Honey\n\nJars\n");
        Files.writeString(
                folder.resolve("b.eml"),
                "From: a@example.org\nX-Gmail-Labels: Trash\nDate: 2 May 2018 12:00:00 +0000\nSubject: Wax\n\nCandles\n");
        Files.writeString(folder.resolve("a.vcf"), "BEGIN:VCARD\nVERSION:3.0\nFN:Maren Holm\nEND:VCARD\n");
        load(folder);
        try (BrowserSession session = open(Screen.PHONE, "#/day/2019-05-01")) {
            session.awaitText("Honey").click();
            session.byTestId("hide-item").click();
            session.awaitText("Hidden.");
            session.go("#/settings/data");
            Locator restore = session.page.getByLabel("Restore: Honey");
            assertThat(restore).isVisible();
            session.assertAccessible();
            restore.click();
            session.awaitText("Restored.");
            assertThat(session.byTestId("removed-item")).containsText("In the trash of its source");
            session.byTestId("restore-trash").click();
            assertThat(session.byTestId("removed-item")).isHidden();

            session.go("#/people").awaitText("Maren Holm").click();
            session.byTestId("open-delete-item").click();
            assertThat(session.byTestId("delete-item")).containsText("Only the contact card is deleted");
            session.screenshot("delete-contact");
            session.page.keyboard().press("Escape");
            session.byTestId("hide-item").click();
            session.awaitText("No people yet");

            session.go("#/mail").awaitText("Honey").click();
            delete(session, "Your own file still contains the deleted data.");
            assertThat(session.page).hasURL(Pattern.compile("#/mail$"));
        }
    }

    @Test
    void theDialogListsWhatAKindIncludesAndMusicGoesAlone(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("MyActivity.json"), KindPartsIT.ACTIVITY);
        Files.writeString(folder.resolve("List.json"), KindPartsIT.NOTE);
        Files.writeString(folder.resolve("letter.txt"), "Dear Sam");
        load(folder);
        try (BrowserSession session = open(Screen.PHONE, "#/add")) {
            assertThat(session.page.locator("table.here")).containsText("1 document");
            session.screenshot("imported-documents");
            session.go("#/settings/data").byTestId("remove-notes").scrollIntoViewIfNeeded();
            session.screenshot("kind-parts");
            session.byTestId("remove-web").click();
            Locator rows = session.byTestId("removal-preview").locator("li");
            assertThat(rows).hasText(new String[] {"1 page or search", "2 plays", "1 viewing"});
            session.assertAccessible();
            session.screenshot("remove-kind");
            session.page.keyboard().press("Escape");

            session.byTestId("remove-music").click();
            assertThat(rows).hasText(new String[] {"2 plays"});
            session.page.locator("dialog[open]").getByTestId("confirm").click();
            session.awaitText("Music: 2 records removed.");
            assertThat(session.byTestId("remove-music")).isHidden();
            assertThat(session.byTestId("remove-films")).isVisible();
            session.button("Undo").click();
            assertThat(session.byTestId("remove-music")).isVisible();
        }
    }
}
