package datapunk.lake.acceptance.sharing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Request;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.ShareClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the visitor of a share link sees, and what their browser requests. */
@Tag("integrity")
class SharedPageIT extends BrowserTestCase {
    /** The visitor's routes and the static files, without the scripts of the signed-in app. */
    private static final String ALLOWED =
            "/(share(#.*)?|icon\\.svg|basemap/.*|assets/(?!signed-in|shared-).*|api/shared(/.*)?)";

    private static final String PASSWORD = "correct horse";

    private LakeClient client;
    private ShareClient shares;

    SharedPageIT() {
        super(With.TOKEN, With.CURRENT_DATE);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        client = lake.newClient();
        shares = new ShareClient(client);
        lake.load(SharedLife.writeLisbonTrip(folder));
    }

    @AfterAll
    void closeClient() {
        client.close();
    }

    private BrowserSession visit(BrowserSession session, JsonObject link) {
        return session.go("share#" + link.getString("token"));
    }

    private static void returnToTab(BrowserSession session) {
        session.page.evaluate("() => document.dispatchEvent(new Event('visibilitychange'))");
    }

    @Test
    void theOwnerExportsATripAsGpx() throws IOException {
        // The trip has broken.jpg, whose thumbnail is refused.
        try (BrowserSession session = open(Screen.PHONE).expecting("422")) {
            session.page.navigate(lake.link());
            session.awaitIdle().go("#/trip/2021-05-10").button("Export trip").click();
            session.byTestId("export-kind").selectOption("points");
            Path file = session.page
                    .waitForDownload(() -> session.byTestId("save-export").click())
                    .path();
            String gpx = Files.readString(file);
            assertTrue(gpx.contains("<time>2021-05-11"));
            assertFalse(gpx.contains("<time>2021-05-07"));
        }
    }

    @Test
    void aTripIsShownWithoutTheSessionOfASignedInBrowser() {
        JsonObject link = shares.create(
                JsonObject.of("from", "2021-05-09", "to", "2021-05-15", "title", "May <b>*", "photos", true));
        try (BrowserSession session = open(Screen.DESKTOP).expecting("404")) {
            session.page.navigate(lake.link());
            session.awaitIdle().go("share").awaitText("This link is incomplete");
            Object stored = session.page.evaluate("() => JSON.stringify([localStorage, sessionStorage])");
            session.page.navigate("about:blank");
            List<Request> requests = new ArrayList<>();
            session.page.onRequest(requests::add);
            List<String> sockets = new ArrayList<>();
            session.page.onWebSocket(socket -> sockets.add(socket.url()));
            visit(session, link);
            assertThat(session.page.locator("h1")).hasText("May <b>*");
            assertThat(session.page.locator("meta[name=robots]")).hasAttribute("content", "noindex, nofollow");
            assertThat(session.byTestId("shared-photo").locator("img")).isVisible();
            session.checkPage("shared-trip");

            session.button("Tue 11").click();
            assertThat(session.byTestId("shared-steps")).containsText("Lisbon");
            Locator photo = session.page.getByTestId("shared-photo").and(session.page.getByLabel("11 May 2021, 10:00"));
            photo.press("Enter");
            assertThat(session.byTestId("shared-viewer").getByAltText("Photo from 11 May 2021, 10:00"))
                    .isVisible();
            session.checkPage("shared-photo");
            session.page.keyboard().press("ArrowRight");
            assertThat(session.byTestId("shared-viewer")).containsText("2 of");
            session.page.keyboard().press("Escape");
            assertThat(photo).isFocused();

            assertEquals(stored, session.page.evaluate("() => JSON.stringify([localStorage, sessionStorage])"));
            assertEquals(List.of(), sockets);
            List.copyOf(requests).forEach(request -> assertOfVisitor(request, link.getString("token")));
            shares.revoke(link.getString("id"));
            returnToTab(session);
            session.awaitText("This link is not available");
            assertEquals(0, session.page.locator("img, canvas").count());
            assertThat(session.page).hasTitle("Datapunk Lake");
        }
    }

    private void assertOfVisitor(Request request, String token) {
        if (request.url().startsWith("blob:")) {
            return;
        }
        String path = request.url().substring(lake.url().length());
        assertTrue(path.matches(ALLOWED), path);
        // For a cached file, Chromium reports an empty header instead of none.
        assertEquals("", Objects.requireNonNullElse(request.headerValue("referer"), ""), path);
        assertEquals(path.startsWith("/api/") ? "Bearer " + token : null, request.headerValue("authorization"), path);
    }

    @Test
    void aDayOpensOnAPhoneAfterItsPassword() {
        JsonObject link = shares.create(JsonObject.of("from", "2021-05-11", "password", PASSWORD));
        try (BrowserSession session =
                visit(open(Screen.PHONE).expecting("401").expecting("403").expecting("410"), link)) {
            Locator password = session.page.getByLabel("Password");
            password.fill("a wrong guess");
            password.press("Enter");
            session.awaitText("Wrong password");
            session.checkPage("shared-password");
            password.fill(PASSWORD);
            password.press("Enter");
            session.awaitText("Tuesday 11 May 2021");

            session.page.reload();
            assertThat(session.awaitIdle().byTestId("shared-steps")).containsText("Lisbon");
            assertThat(session.byTestId("simple-map").locator("canvas")).hasAttribute("data-discs", "1");
            assertThat(session.byTestId("shared-photo")).hasCount(0);
            session.checkPage("shared-day-phone");

            lake.database().execute("update share_link set expires = now() where id = '" + link.getString("id") + "'");
            returnToTab(session);
            session.awaitText("This link has expired");
            assertThat(session.byTestId("shared-steps")).hasCount(0);

            visit(session, shares.create(JsonObject.of("from", "2021-05-03"))).awaitText("There is nothing to show");
        }
    }

    @Test
    void aLivePositionIsFollowedUntilTheLinkIsRevoked() {
        String key = client.devices("POST", "", JsonObject.of("name", "Pixel", "app", "api"))
                .getString("key");
        JsonObject link = shares.create(JsonObject.of("live", true));
        try (BrowserSession session = open(Screen.PHONE).expecting("404").expecting("ERR_")) {
            session.page.clock().install();
            visit(session, link).awaitText("No position is available");
            session.push(
                    key,
                    JsonObject.of("time", Instant.now().toString(), "lon", 12.5683, "lat", 55.6761)
                            .encode());
            session.page.clock().fastForward(5000);
            session.awaitText("55.67610, 12.56830");
            assertThat(session.byTestId("now-dot")).isInViewport();
            session.awaitIdle().checkPage("shared-live-phone");

            Locator follow = session.button("Follow the position");
            session.page.locator("canvas").press("ArrowLeft");
            assertThat(follow).hasAttribute("aria-pressed", "false");

            session.page.route("**/api/shared", route -> route.abort());
            returnToTab(session);
            session.awaitText("may be out of date");
            session.page.unroute("**/api/shared");
            shares.revoke(link.getString("id"));
            session.page.clock().fastForward(5000);
            session.awaitText("This link is not available");
            assertThat(session.byTestId("now-dot")).hasCount(0);
        }
    }
}
