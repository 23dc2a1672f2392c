package datapunk.lake.acceptance.documents;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An imported note on its day, and the instructions for importing it. */
class NotesPageIT extends BrowserTestCase {
    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("Trips.enex"), Notebooks.write("Book the ferry.", 1));
        load(folder);
    }

    @Test
    void aNoteShowsItsTagsAndOpensItsAttachments() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("#/add?guide=appleNotes").awaitText("group.com.apple.notes");
            session.screenshot("guide-apple-notes");
            session.go("#/search?find=ferry").byTestId("find").click();
            assertThat(session.byTestId("note-tags")).hasText("coast");
            session.checkPage("note");
            session.byTestId("entry-card").getByText("ticket.pdf").first().click();
            assertThat(session.byTestId("document-viewer").getByAltText("Page 1"))
                    .isVisible();
            session.page.goBack();
            session.byTestId("entry-card").getByText("map.png").first().click();
            assertThat(session.byTestId("viewer").locator("img").last()).hasJSProperty("naturalWidth", 64);
            session.screenshot("note-picture");
        }
    }
}
