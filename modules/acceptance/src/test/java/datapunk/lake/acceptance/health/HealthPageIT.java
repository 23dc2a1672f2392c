package datapunk.lake.acceptance.health;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.HealthExports;
import datapunk.lake.acceptance.support.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lake without any position: health data, and two emails on a day of their own. */
class HealthPageIT extends BrowserTestCase {
    private static final String EMAIL = """
            From ada@example.org Thu Feb  1 10:00:00 2024
            From: Ada <ada@example.org>
            Date: Thu, 1 Feb 2024 10:0%1$d:00 +0100
            Message-ID: <%1$d@example.org>
            Subject: Letter %1$d

            Hello

            """;

    /** Unlike the browser's events, this also sees the requests that are aborted at once. */
    private static final String RECORD_REQUESTS = """
            () => {
              const original = fetch
              window.requested = []
              window.fetch = (url, options) => (requested.push(url), original(url, options))
            }""";

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        List<Path> files = new ArrayList<>(HealthExports.write(folder));
        files.add(Files.writeString(folder.resolve("mail.mbox"), EMAIL.formatted(1) + EMAIL.formatted(2)));
        load(files.toArray(Path[]::new));
    }

    /** Clicks the middle of one of a chart's bars, counted from 1. */
    private static void clickBar(BrowserSession session, int bar, int bars) {
        Locator plot = session.awaitIdle().byTestId("series-steps").locator(".u-over");
        plot.click(new Locator.ClickOptions().setPosition(plot.boundingBox().width * (bar - 0.5) / bars, 80));
    }

    private static void awaitPeriod(BrowserSession session, String name) {
        session.byTestId("period")
                .getByText(name, new Locator.GetByTextOptions().setExact(true))
                .waitFor();
    }

    @Test
    void chartsTrendsAndWorkoutsAreReachedOnBothScreens() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            followChartsFromAYearToADay(session);
            readTheTrendOfAWeekAndThePhasesOfANight(session);
            reachChartsWorkoutsAndDays(session.showOn(Screen.PHONE));
        }
    }

    private static void followChartsFromAYearToADay(BrowserSession session) {
        session.go("#/life").awaitText("7,953 steps");
        session.byTestId("menu-library").click();
        assertThat(session.page.locator("header nav a"))
                .containsText(new String[] {"Life", "Years", "Memories", "Health", "Documents"});
        assertEquals(
                List.of("People", "Library"),
                session.page.locator("header nav > button").allInnerTexts());
        session.assertAccessible();
        session.page.keyboard().press("g");
        session.page.keyboard().press("v");
        session.awaitText("Average 5,232 over 6 days");
        session.page.getByRole(AriaRole.RADIO).last().click();
        awaitPeriod(session, "All years");
        clickBar(session, 1, 1);
        awaitPeriod(session, "2024");
        session.button("Show older workouts").click();
        session.byTestId("workouts").locator("li").nth(HealthExports.RUNS - 1).waitFor();
        session.page.getByLabel("Type of sport").selectOption("run");
        session.page.getByLabel("Sort").selectOption("distance");
        session.button("Show all " + HealthExports.RUNS).waitFor();
        session.byTestId("personal-records").getByText("31 min").waitFor();
        clickBar(session, 3, 12);
        awaitPeriod(session, "March 2024");
        Locator steps = session.awaitIdle().byTestId("series-steps");
        steps.getByText("Show as table").click();
        steps.locator("tbody tr").first().waitFor();
        assertEquals(
                List.of("6,000", "4,000", "No data"),
                steps.locator("tbody td:first-of-type").allInnerTexts().subList(6, 9));
        session.assertAccessible();
        session.screenshot("health");
        clickBar(session, 4, 31);
        session.awaitText("3,100 steps");
        assertEquals("#/day/2024-03-04", session.hash());
        assertEquals(
                List.of("3,100", "80 bpm", "7 h", "70.5 kg", "3"),
                session.byTestId("day-values").locator("b").allInnerTexts().stream()
                        .map(text -> text.replace('\u00a0', ' '))
                        .toList());
        assertEquals(0, session.awaitIdle().page.locator(".map").count());
        session.assertAccessible();
    }

    private static void readTheTrendOfAWeekAndThePhasesOfANight(BrowserSession session) {
        session.go("#/vitals");
        session.page.getByRole(AriaRole.RADIO).first().click();
        session.byTestId("trend-steps")
                .getByText("Up 3,265 from the week before")
                .waitFor();
        session.page.locator("a[aria-label='Previous week']").click();
        session.byTestId("night").getByText("no sleep was recorded").waitFor();
        session.page.getByLabel("The night that ends on").selectOption("2024-03-04");
        session.byTestId("night").getByText("Deep").waitFor();
        assertEquals(
                "7 h asleep Awake 30 min Light 3 h Deep 4 h In bed 1 h",
                session.byTestId("night")
                        .innerText()
                        .replaceAll("(?U)\\s+", " ")
                        .replaceFirst(" \\d+:.*", ""));
        session.awaitIdle().assertAccessible();
    }

    private static void reachChartsWorkoutsAndDays(BrowserSession session) {
        session.go("#/life").byTestId("menu-more").click();
        session.page.locator("nav.tabs").getByText("Health").click();
        session.page.getByLabel("Other measurements").selectOption("floors");
        session.byTestId("series-floors").getByText("3 on 1 day").waitFor();
        session.awaitIdle().assertAccessible();
        session.screenshot("health-phone");
        clickBar(session, 11, 31);
        session.awaitText("7,953 steps");
        session.page.locator("a[aria-label='Previous day'][href$='2024-03-08']").click();
        session.awaitText("4,000 steps");
        session.go("#/day/2024-02-01").awaitText("2 emails");
        assertEquals(0, session.page.locator(".map, .legend").count());
        session.assertAccessible();
        session.go("#/vitals?at=2024-01")
                .byTestId("workouts")
                .locator("a")
                .first()
                .click();
        session.awaitText("There are no splits");
        session.byTestId("figures").getByText("30:00").waitFor();
        session.page.evaluate(RECORD_REQUESTS);
        session.page.locator("a[href^='#/day/2024-01-25?entry=']").click();
        session.page
                .getByRole(AriaRole.DIALOG)
                .getByText("Source: Apple Health")
                .waitFor();
        String requested = (String) session.page.evaluate("() => requested.join(' ')");
        assertTrue(requested.contains("/entries"), requested);
        assertFalse(requested.contains("/2024-01-25"), "The closed page read the day as its ID: " + requested);
    }
}
