package datapunk.lake.acceptance.documents;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An imported note on its day, the instructions for importing it, and the lists of notes and appointments. */
class NotesPageIT extends BrowserTestCase {
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VJOURNAL
            UID:1
            DTSTART:20250301T100000Z
            SUMMARY:Shopping
            DESCRIPTION:[x] milk\\n[ ] tea & cake
            END:VJOURNAL
            BEGIN:VEVENT
            UID:2
            DTSTART:20250302T093000
            SUMMARY:Dentist
            LOCATION:Canal Street 1
            DESCRIPTION:Bring the card.
            END:VEVENT
            BEGIN:VEVENT
            UID:3
            DTSTART;VALUE=DATE:20250303
            SUMMARY:Holiday
            END:VEVENT
            BEGIN:VEVENT
            UID:4
            DTSTART:20260114T190000
            RRULE:FREQ=WEEKLY;COUNT=2
            SUMMARY:Choir
            END:VEVENT
            END:VCALENDAR
            """;

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("Trips.enex"), Notebooks.write("Book the ferry.", 1));
        Files.writeString(folder.resolve("diary.ics"), CALENDAR);
        load(folder);
    }

    @Test
    void notesAndAppointmentsAreListedAndOpened() {
        try (BrowserSession session = open(Screen.PHONE)) {
            assertAppointmentsAheadComeFirst(session);
            openAChecklistOnItsDay(session);
            openTheAttachmentsOfANote(session.showOn(Screen.DESKTOP));
        }
    }

    private static void openAChecklistOnItsDay(BrowserSession session) {
        Locator items = session.go("#/browse/notes").byTestId("checklist").locator("li");
        assertThat(items).hasText(new String[] {"milk", "tea & cake"});
        assertThat(items.last().getByLabel("Not done")).isVisible();
        session.checkPage("notes");
        items.first().click();
        assertThat(session.byTestId("entry-card").locator("li")).hasText(new String[] {"milk", "tea & cake"});
    }

    private static void assertAppointmentsAheadComeFirst(BrowserSession session) {
        Locator ahead = session.go("#/browse/appointments").byTestId("ahead").locator("li");
        assertThat(ahead).containsText(new String[] {"14 Jan 2026, 19:00", "21 Jan 2026, 19:00"});
        Locator past = session.page.getByTestId("topic-record");
        assertThat(past).containsText(new String[] {"All day Holiday", "09:30 Dentist"});
        assertThat(past).hasCount(2);
        assertThat(past.last().locator("p")).hasJSProperty("innerText", "Canal Street 1\nBring the card.");
        session.checkPage("appointments");
    }

    private static void openTheAttachmentsOfANote(BrowserSession session) {
        session.go("#/add?guide=appleNotes").awaitText("group.com.apple.notes");
        session.screenshot("guide-apple-notes");
        session.go("#/search?find=ferry").byTestId("find").click();
        assertThat(session.byTestId("note-tags")).hasText("coast");
        session.checkPage("note");
        session.byTestId("entry-card").getByText("ticket.pdf").first().click();
        assertThat(session.byTestId("document-viewer").getByAltText("Page 1")).isVisible();
        session.page.goBack();
        session.byTestId("entry-card").getByText("map.png").first().click();
        assertThat(session.byTestId("viewer").locator("img").last()).hasJSProperty("naturalWidth", 64);
        session.screenshot("note-picture");
    }
}
