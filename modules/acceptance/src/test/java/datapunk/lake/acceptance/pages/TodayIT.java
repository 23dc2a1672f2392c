package datapunk.lake.acceptance.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.EditClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The errands of a day, from the start page. In the browser it is noon on 11 January 2026. */
class TodayIT extends BrowserTestCase {
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            VERSION:2.0
            BEGIN:VEVENT
            UID:breakfast
            DTSTART:20260111T070000Z
            DTEND:20260111T080000Z
            SUMMARY:Breakfast with Ida
            END:VEVENT
            BEGIN:VEVENT
            UID:vet
            DTSTART:20260111T143000Z
            DTEND:20260111T150000Z
            SUMMARY:<b>Vet</b>
            END:VEVENT
            BEGIN:VEVENT
            UID:cancelled
            DTSTART:20260111T130000Z
            STATUS:CANCELLED
            SUMMARY:Haircut
            END:VEVENT
            END:VCALENDAR
            """;
    private static final String CARD = "BEGIN:VCARD\nVERSION:3.0\nFN:Ida Brandt\nBDAY:1990-01-13\nEND:VCARD\n";

    TodayIT() {
        super(With.SAMPLE);
    }

    @BeforeAll
    void addRecentRecords(@TempDir Path folder) throws IOException {
        String[] yesterday = IntStream.range(0, 48)
                .mapToObj(step -> Instant.parse("2026-01-10T09:00:00Z").plus(Duration.ofMinutes(10L * step)))
                .map(time -> Takeout.location(473_769_000, 85_417_000, 5, time.toString()))
                .toArray(String[]::new);
        load(
                Files.writeString(folder.resolve("calendar.ics"), CALENDAR),
                Files.writeString(folder.resolve("ida.vcf"), CARD),
                Files.writeString(folder.resolve("Records.json"), Takeout.records(yesterday)));
    }

    private BrowserSession start(Screen screen) {
        BrowserSession session = open(screen).go("");
        session.byTestId("today").waitFor();
        return session.awaitIdle();
    }

    @Test
    void whatHappenedTodayIsWrittenDownInTwoClicks() {
        BrowserSession session = start(Screen.PHONE);
        session.page.getByPlaceholder("What happened today?").click();
        session.page.keyboard().type("Saw the first snow");
        session.button("Save").click();
        assertThat(session.byTestId("today").getByTestId("note")).hasText("Saw the first snow");
        assertEquals(
                List.of("2026-01-11 Saw the first snow"),
                new EditClient(lake.client)
                        .all("notes").stream()
                                .map(note -> note.getString("date") + " " + note.getString("text"))
                                .toList());
        session.button("Undo").click();
        assertThat(session.page.getByPlaceholder("What happened today?")).isEmpty();
    }

    @Test
    void theStartPageLeadsToAppointmentsAndSources() {
        try (BrowserSession session = start(Screen.DESKTOP)) {
            theNextAppointmentIsShownAndOpensInOneClick(session);
            oldDataIsShownAndASourceIsEndedByKeyboard(session);
            theUserChoosesLifeAsTheStartPageAndTodayIsOneClickAway(session);
        }
    }

    private static void theNextAppointmentIsShownAndOpensInOneClick(BrowserSession session) {
        Locator next = session.byTestId("next-appointments").locator("li").first();
        assertThat(next).containsText(Pattern.compile("^<b>Vet</b> 11 Jan 2026, 15:30"));
        assertThat(session.byTestId("today")).containsText("Breakfast with Ida");
        assertThat(session.byTestId("yesterday")).containsText(Pattern.compile("Z.rich"));
        assertThat(session.byTestId("birthdays")).containsText("Ida Brandt 13 Jan 2026");
        assertThat(session.byTestId("best-memory")).containsText("11 January 2025");
        session.checkPage("today-desktop");
        next.click();
        assertThat(session.page.getByRole(AriaRole.DIALOG)).containsText("<b>Vet</b>");
        session.page.keyboard().press("Escape");
    }

    private static void oldDataIsShownAndASourceIsEndedByKeyboard(BrowserSession session) {
        session.go("#/today").showOn(Screen.DESKTOP.light());
        Locator timeline = session.byTestId("old-sources").getByText("Google Timeline");
        assertThat(timeline.locator("xpath=ancestor::a")).containsText("Last record on 10 Jan 2026");
        timeline.click();
        Locator source = session.page.locator("[data-source='google.timeline']");
        assertThat(source.getByTestId("gaps")).containsText(Pattern.compile("1\\s?.\\s?9 January 2026 9 days"));
        session.awaitIdle().checkPage("sources-desktop");

        source.getByTestId("end-source").press("Enter");
        assertThat(source).hasAttribute("data-state", "ended");
        assertThat(source.getByTestId("end-source")).isFocused();
        session.button("Undo").press("Enter");
        assertThat(source).hasAttribute("data-state", "stopped");

        source.getByLabel("Refresh: Google Timeline").press("Enter");
        assertThat(session.page.locator("main [aria-expanded=true]")).hasText("Google Timeline, Android");
    }

    @Test
    void bothPagesFitAPhoneInGermanAndEveryStatusReportIsTranslated() {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.page.addInitScript("localStorage.setItem('lake-look', '{\"language\":\"de\"}')");
            for (String address : List.of("today", "sources/google.timeline")) {
                session.go("#/" + address);
                for (Screen screen : List.of(Screen.PHONE, Screen.PHONE.dark())) {
                    session.showOn(screen).checkPage(address.split("/", -1)[0] + "-phone-" + screen.scheme());
                    assertEquals(0, session.number("() => document.querySelector('.page').scrollWidth - innerWidth"));
                }
            }
            assertThat(session.page.locator("h1")).containsText("neue Daten");

            session.go("#/status").awaitText("Bereit für Importe.");
            assertEquals(List.of(), session.byTestId("original").allTextContents());
        }
    }

    private static void theUserChoosesLifeAsTheStartPageAndTodayIsOneClickAway(BrowserSession session) {
        session.go("#/settings");
        session.page.getByRole(AriaRole.RADIOGROUP).getByText("Life").click();
        session.page.navigate("about:blank");
        assertThat(session.go("").byTestId("ribbon")).isVisible();
        session.page.locator("header nav").getByText("Today").click();
        assertThat(session.byTestId("today")).isVisible();
    }
}
