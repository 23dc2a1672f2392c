package datapunk.lake.acceptance.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.output.LedgerSummary;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The menus on a desktop and a phone, and what an installed lake keeps. */
class NavigationIT extends BrowserTestCase {
    private static final String LIST_LINKS = "links => links.map(link => link.hash)";

    NavigationIT() {
        super(With.TOKEN, With.SAMPLE);
    }

    @BeforeAll
    void addPost(@TempDir Path folder) throws IOException {
        load(Files.writeString(folder.resolve("tweets.js"), """
                window.YTD.tweets.part0 = [{"tweet": {"id_str": "1", "created_at": "Sat Jun 14 10:00:00 +0000 2025", "full_text": "Bees"}}]"""));
    }

    private BrowserSession signIn(Screen screen) {
        BrowserSession session = open(screen);
        session.page.navigate(lake.link());
        session.byTestId("ribbon").waitFor();
        return session.awaitIdle();
    }

    @Test
    void everythingIsTwoClicksFromTheFirstPage() {
        for (Screen screen : List.of(Screen.DESKTOP, Screen.PHONE)) {
            BrowserSession session = signIn(screen);
            Set<String> missing = Stream.of(
                            ("today sources map places trips years photos people mail chats vitals documents family geofences add accounts settings/export"
                                            + " browse/music browse/films browse/web browse/posts browse/notes browse/appointments")
                                    .split(" "))
                    .map(page -> "#/" + page)
                    .collect(Collectors.toCollection(TreeSet::new));
            assertThat(session.page.locator("nav[aria-label=Main] > :is(a, button):not(.small):visible"))
                    .hasCount(screen.equals(Screen.PHONE) ? 6 : 7);
            Locator menus = session.page.locator("[data-testid^=menu-]:visible");
            for (Locator menu : menus.all()) {
                menu.click();
                session.page.locator(":popover-open a").first().waitFor();
                ((List<?>) session.page
                                .locator(":is(header, nav.tabs) a:visible")
                                .evaluateAll(LIST_LINKS))
                        .forEach(link -> missing.remove((String) link));
            }
            assertEquals(Set.of(), missing);
            session.checkPage("menu-" + screen.width());
            session.page.locator(":popover-open").getByText("Export data").click();
            assertThat(session.page.getByRole(AriaRole.DIALOG)).containsText("Download");
            session.page.keyboard().press("Escape");
            session.awaitTrue("() => location.hash === '#/settings/data'");
            menus.last().press("Enter");
            assertThat(session.page.locator(":popover-open button")).isInViewport();
            session.page.keyboard().press("ArrowUp");
            assertThat(session.button("Sign out")).isFocused();
            session.expecting("401").page.keyboard().press("Enter");
            assertThat(menus).hasCount(0);
        }
    }

    @Test
    void thePagesShareTheirCountsAndPlaces() {
        try (BrowserSession session = signIn(Screen.DESKTOP)) {
            eachKindHasOneNameAndOneCountOnAllPages(session);
            aNewGeofenceCanStartFromAPlace(session);
        }
    }

    private void eachKindHasOneNameAndOneCountOnAllPages(BrowserSession session) {
        Map<String, String> counts = new LinkedHashMap<>();
        counts.put("Photos", session.go("#/photos").byTestId("photo-total").innerText());
        for (String topic : List.of("web", "posts", "notes", "appointments", "music", "films")) {
            String count =
                    session.go("#/browse/" + topic).byTestId("topic-total").innerText();
            counts.put(session.page.locator("h1").innerText(), count);
        }
        String emails = session.go("#/search?kind=message").page.locator("h1").innerText();
        counts.put("Emails", emails.replace("results", "emails").strip());
        session.go("#/documents");
        long files = lake.client.summary().getJsonObject("features").getLong("document");
        session.checkPage("counts-documents");
        session.byTestId("unlisted").getByText("Show all imported files").click();
        assertThat(session.page.locator("h1")).containsText(files + " results");
        counts.put("Documents", files + " documents");

        Locator stored = session.go("#/settings/data").byTestId("stored-kinds").locator("li");
        counts.forEach((name, count) -> assertThat(stored.filter(
                        new Locator.FilterOptions().setHasText(Pattern.compile("^" + name + " " + count + "[, ]"))))
                .hasCount(1));
        session.checkPage("counts-stored");
        Locator imported = session.go("#/add").page.locator("table.here");
        counts.keySet().removeAll(List.of("Music", "Films and videos"));
        counts.forEach((name, count) -> assertThat(imported).containsText(name + count));
        session.checkPage("counts-imported");

        JsonObject sample = lake.client.imports().stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getBoolean("sample"))
                .findAny()
                .orElseThrow();
        String sentence = LedgerSummary.format(sample, 1000, 0).getFirst();
        List<String> phrases = List.of(sentence.split(", "));
        assertTrue(phrases.size() > 10, sentence);
        Locator all = session.go("#/settings/data").byTestId("stored-kinds");
        // The settings count the files and device states about places apart, and add the timeline's stays and moves.
        phrases.subList(1, phrases.size()).stream()
                .filter(phrase -> !phrase.matches(".* (stay|move|imported trip|device state|document)s?[.]?"))
                .forEach(phrase -> assertThat(all).containsText(phrase.replaceFirst("[.].*", "")));
    }

    private static void aNewGeofenceCanStartFromAPlace(BrowserSession session) {
        session.go("#/geofences");
        session.button("New circle").click();
        session.byTestId("geofence-place").fill("House in Oudwijk");
        session.button("House in Oudwijk").click();
        assertThat(session.page.getByLabel("Latitude")).hasValue(Pattern.compile("^52[.]"));
    }

    @Test
    void theManifestHasItsIconsAndNoDataIsAvailableOffline() {
        BrowserSession session = signIn(Screen.PHONE).expecting("ERR_INTERNET_DISCONNECTED");
        var manifest = session.page.context().newCDPSession(session.page).send("Page.getAppManifest");
        assertEquals("[]", manifest.get("errors").toString());
        assertEquals(
                List.of("192x192", "512x512", "512x512"),
                session.page.evaluate("""
                text => Promise.all(JSON.parse(text).icons.map(async ({ src }) => {
                  const { width, height } = await createImageBitmap(await (await fetch(src)).blob())
                  return `${width}x${height}`
                }))""", manifest.get("data").getAsString()));
        assertEquals(
                0,
                session.number(
                        "async () => (await Promise.all([navigator.serviceWorker.getRegistrations(), caches.keys(), indexedDB.databases()])).flat().length"));
        session.page.context().setOffline(true);
        assertEquals(List.of("rejected"), session.page.evaluate("""
                async () => {
                  const urls = performance.getEntriesByType('resource').map(({ name }) => name).filter((url) => url.includes('/api/'))
                  return [...new Set((await Promise.allSettled(urls.map((url) => fetch(url)))).map(({ status }) => status))]
                }"""));
    }
}
