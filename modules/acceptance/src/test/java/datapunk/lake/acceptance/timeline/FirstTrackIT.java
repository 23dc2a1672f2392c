package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.LifeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new user's lake: an evening walk in San Francisco with no stay, and a single point a week later. */
class FirstTrackIT extends BrowserTestCase {
    private static final String POINT = "<trkpt lat=\"%.6f\" lon=\"-122.418\"><time>%s</time></trkpt>";

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        var gpx = new StringBuilder("<gpx version=\"1.1\" xmlns=\"http://www.topografix.com/GPX/1/1\"><trk><trkseg>");
        Instant start = Instant.parse("2025-12-07T02:00:00Z");
        for (int i = 0; i <= 120; i++) {
            gpx.append(String.format(Locale.ROOT, POINT, 37.752 + i * 0.000125, start.plusSeconds(10L * i)));
        }
        gpx.append(String.format(Locale.ROOT, POINT, 37.5, "2025-12-14T02:00:00Z"));
        Path file = Files.writeString(folder.resolve("walk.gpx"), gpx + "</trkseg></trk></gpx>");
        load(file);
    }

    private List<String> terminal(String date) {
        LocalDate day = LocalDate.parse(date);
        try (LakeClient client = lake.newClient()) {
            var diary =
                    client.life("diary", day, day.plusDays(1)).mergeIn(client.life("unassigned", day, day.plusDays(1)));
            return LifeText.day(day, diary, Instant.now());
        }
    }

    @Test
    void pageAndTerminalShowTheWalkBetweenTwoGaps() {
        assertEquals(
                List.of(
                        "        – 18:00  No data",
                        "  18:00 – 18:20    walk, 1.7 km, from Mission District, to Mission District",
                        "  18:20 –        No data"),
                terminal("2025-12-06").subList(2, 5));
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/day/2025-12-06").awaitText("Walk in San Francisco");
            List<String> rows = session.byTestId("story").locator("li").allInnerTexts();
            assertEquals(3, rows.size(), rows::toString);
            assertTrue(rows.get(0).contains("No data until 18:00"), rows::toString);
            assertTrue(rows.get(1).contains("In Mission District"), rows::toString);
            assertTrue(rows.get(2).contains("18:20"), rows::toString);
            session.assertAccessible();
            session.screenshot("day-of-a-walk");
            pageAndTerminalAgreeOnDaysWithoutAMove(session);
        }
    }

    private void pageAndTerminalAgreeOnDaysWithoutAMove(BrowserSession session) {
        assertEquals(List.of("Saturday, 13 December 2025: 1 point, but no stay or move."), terminal("2025-12-13"));
        assertEquals(List.of("No location data for Sunday, 7 December 2025."), terminal("2025-12-07"));
        session.go("#/day/2025-12-13").awaitText("1 point, but no stay or move.");
        session.go("#/day/2025-12-07").awaitText("No location data for this day.");
    }

    @Test
    void lifeGreetsTheFirstDayWithoutAHomeAndTheMapFitsTheWalk() {
        try (BrowserSession session = openWithWebGl(Screen.DESKTOP)) {
            session.go("#/life").awaitText("Got older data?");
            session.awaitText("Your first day");
            session.awaitText("6 Dec 2025");
            assertFalse(session.page.locator("main").innerText().contains("Lived in"));
            session.screenshot("life-of-a-walk");
            session.go("#/map");
            session.awaitTrue("() => window.lakeMap?.getLayer('tile-way') && lakeMap.getZoom() > 13.5"
                    + " && lakeMap.queryRenderedFeatures({layers: ['tile-way']}).length > 0");
        }
    }
}
