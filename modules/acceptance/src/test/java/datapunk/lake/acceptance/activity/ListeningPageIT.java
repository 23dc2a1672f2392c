package datapunk.lake.acceptance.activity;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays on the pages Day, Trip, Year and Search, for someone from Leipzig who spends 21 to 24 April 2019 in Tokyo. */
class ListeningPageIT extends BrowserTestCase {
    private static final Instant LEAVE = Instant.parse("2019-04-20T12:00:00Z");
    private static final Instant BACK = Instant.parse("2019-04-24T18:00:00Z");
    private static final String NETFLIX = """
            Profile Name,Start Time,Duration,Attributes,Title,Supplemental Video Type,Device Type,Bookmark,Latest Bookmark,Country
            Kids,2019-04-22 11:00:00,01:25:00,,Totoro,,Chrome PC,01:25:00,01:25:00,JP (Japan)
            Ada,2019-04-23 10:00:00,00:45:00,,Dark,,Chrome PC,00:45:00,00:45:00,JP (Japan)
            Ada,2019-04-23 11:00:00,00:00:20,,Roma,TRAILER,Chrome PC,00:00:20,00:00:20,JP (Japan)
            Kids,2019-04-23 12:00:00,01:25:00,,Ponyo,,Chrome PC,01:25:00,01:25:00,JP (Japan)
            """;

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        var plays = new JsonArray();
        addPlays(plays, "2019-04-03T18:00", "Nena", 9);
        addPlays(plays, "2019-04-22T01:00", "Perfume", 7);
        addPlays(plays, "2019-04-22T01:40", "<b>Cornelius</b>", 2);
        addPlays(plays, "2019-04-22T08:00", "Perfume", 2);
        addPlays(plays, "2016-06-01T08:00", "Sade", 1);
        Files.writeString(folder.resolve("StreamingHistory0.json"), plays.encode());
        Files.writeString(folder.resolve("ViewingActivity.csv"), NETFLIX);
        Files.writeString(folder.resolve("points.csv"), points());
        load(folder);
    }

    private static void addPlays(JsonArray plays, String start, String artist, int count) {
        for (int i = 1; i <= count; i++) {
            String end =
                    LocalDateTime.parse(start).plusMinutes(4L * i).toString().replace('T', ' ');
            plays.add(
                    JsonObject.of("endTime", end, "artistName", artist, "trackName", "Tune " + i, "msPlayed", 240_000));
        }
    }

    private static String points() {
        var csv = new StringBuilder("time,latitude,longitude\n");
        for (int i = 0; i < 30 * 72; i++) {
            Instant time = Instant.parse("2019-04-01T00:00:00Z").plus(Duration.ofMinutes(20L * i));
            if (time.isBefore(LEAVE) || time.isAfter(BACK)) {
                csv.append(time).append(",51.34,12.37\n");
            } else if (time.isAfter(LEAVE.plusSeconds(12 * 3600)) && time.isBefore(BACK.minusSeconds(14 * 3600))) {
                csv.append(time).append(",35.69,139.69\n");
            }
        }
        return csv.toString();
    }

    private static Locator artists(BrowserSession session) {
        return session.byTestId("top-artists").locator(".name");
    }

    @Test
    void playsAppearOnEveryPageAndFollowTheChosenProfile() {
        BrowserSession session = open(Screen.DESKTOP);
        assertYearAndTripHaveTheirOwnTopArtists(session);
        session.showOn(Screen.PHONE);
        openOneSessionOfADay(session);
        narrowMusicToAYearAndAnArtist(session);
        searchForWhatWasPlayedInJapan(session);
        chooseNetflixProfile(session);
    }

    private static void openOneSessionOfADay(BrowserSession session) {
        session.go("#/day/2019-04-22");
        assertThat(session.page.getByTestId("folded"))
                .containsText(
                        new String[] {"9 plays in 48 min: Perfume, <b>Cornelius</b>", "2 plays in 8 min: Perfume"});
        session.page.getByTestId("folded").last().click();
        assertThat(session.page.getByTestId("entry"))
                .containsText(new String[] {"Perfume, Tune 1", "Perfume, Tune 2", "Totoro (profile Kids)"});
        assertThat(session.page.getByTestId("entry")).hasCount(3);
        session.checkPage("listening-day");
    }

    private static void assertYearAndTripHaveTheirOwnTopArtists(BrowserSession session) {
        session.go("#/years/2019");
        assertThat(artists(session)).hasText(new String[] {"Nena", "Perfume", "<b>Cornelius</b>"});
        session.button("Show more").click();
        assertThat(session.byTestId("top-tracks").locator("li")).hasCount(18);
        session.checkPage("listening-year");
        assertThat(artists(session.go("#/years/2016"))).hasText(new String[] {"Sade"});
        session.go("#/trips").page.locator("a[href^='#/trip/']").first().click();
        assertThat(artists(session)).hasText(new String[] {"Perfume", "<b>Cornelius</b>"});
        session.awaitIdle().checkPage("listening-trip");
        artists(session).first().click();
        session.awaitText("9 results");
    }

    private static void narrowMusicToAYearAndAnArtist(BrowserSession session) {
        session.go("#/browse/music");
        assertThat(session.byTestId("topic-total")).hasText("21 plays");
        assertThat(session.byTestId("page-tabs").locator("a")).hasText(new String[] {"Music", "Films and videos"});
        session.checkPage("browse-music");
        session.byTestId("time-chart").getByTitle("2019").click();
        assertThat(artists(session)).hasCount(3);
        artists(session).getByText("<b>Cornelius</b>").click();
        assertThat(session.page.getByTestId("topic-record")).hasCount(2);
        session.byTestId("topic-record").click();
        assertThat(session.page.getByRole(AriaRole.DIALOG)).containsText("Tune 2");
        assertThat(session.page.locator("h1")).hasAttribute("data-day", "2019-04-22");
        session.go("#/browse/posts").awaitText("There is nothing here yet.");
    }

    private static void searchForWhatWasPlayedInJapan(BrowserSession session) {
        session.go("#/search");
        session.page.locator("input[type=search]:visible").fill("What did I listen to in Japan?");
        assertThat(session.byTestId("answer-rows").locator("li"))
                .containsText(new String[] {"Perfume", "<b>Cornelius</b>"});
        session.go("#/search?kind=listening&place=JP");
        assertThat(artists(session)).hasText(new String[] {"Perfume", "<b>Cornelius</b>"});
        session.awaitText("11 plays, 44");
        session.checkPage("listening-search");
    }

    private static void chooseNetflixProfile(BrowserSession session) {
        session.go("#/day/2019-04-23");
        assertThat(session.byTestId("profile-question")).isVisible();
        session.checkPage("profile-question");
        session.byTestId("profile-question").getByText("Ada").click();
        assertThat(session.page.getByTestId("entry")).hasCount(1);
        assertThat(session.page.getByTestId("entry")).containsText("Dark");
        assertThat(session.byTestId("profile-question")).isHidden();
        session.go("#/settings/history").byTestId("show-previews").click();
        assertThat(session.byTestId("show-previews")).isChecked();
        session.checkPage("profile-settings");
    }
}
