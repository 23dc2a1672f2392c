package datapunk.lake.acceptance.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checklist of the first run, for the owner and for a member. */
class ChecklistIT extends BrowserTestCase {
    private static final String PASSWORD = "correct horse battery";

    private Path backups = Path.of("");

    ChecklistIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    @Override
    protected void startLake(@TempDir Path folder) {
        backups = folder.resolve("other-disk");
        settings.put("LAKE_BACKUP_FOLDER", backups.toString());
        super.startLake(folder.resolve("data"));
    }

    /** The page reloads if it remembers another account, so that is set too. */
    private BrowserSession signIn(Screen screen, String secret, String language) {
        JsonObject signedIn = MemberLake.json(200, new MemberLake(lake).send(secret, "GET", "/api/session", ""));
        BrowserSession session = open(screen);
        session.page.addInitScript(
                """
                localStorage.setItem('lake-session', '%s')
                localStorage.setItem('lake-account', '%d')
                localStorage.setItem('lake-look', '{"language":"%s"}')""".formatted(secret, signedIn.getJsonObject("account").getInteger("id"), language));
        return session.go("#/life");
    }

    @Test
    void theOwnersStepsTickThemselvesOff(@TempDir Path folder) throws IOException {
        var members = new MemberLake(lake);
        String secret = MemberLake.json(200, members.signIn(lake.token())).getString("secret");
        BrowserSession session = signIn(Screen.DESKTOP, secret, "en");
        Locator list = session.byTestId("checklist");
        assertThat(list).containsText("0 of 5 done");
        session.checkPage("checklist-start");
        list.getByText("Photos in Immich?").click();
        assertThat(session.page.locator("h2:text-is('Immich')")).isInViewport();
        session.go("#/life").awaitText("Back up to another disk").click();
        assertThat(session.byTestId("backup-place")).containsText("lake.backup.folder");
        session.screenshot("checklist-backup");

        session.go("#/life").awaitText("Choose a name and a password").click();
        session.byTestId("display-name").fill("Nora");
        session.byTestId("display-name").press("Enter");
        assertThat(session.byTestId("menu-account")).containsText("Nora");
        assertThat(session.go("#/life").byTestId("checklist")).containsText("0 of 5 done");
        MemberLake.json(200, members.setPassword(secret, PASSWORD));

        load(Files.writeString(folder.resolve("letter.txt"), "Dear Sam"));
        Locator bar = session.byTestId("checklist-bar");
        assertThat(bar).containsText("2 of 5 done");
        session.awaitIdle().checkPage("checklist-bar");
        assertThat(session.go("#/today").byTestId("checklist")).containsText("2 of 5 done");
        session.screenshot("checklist-today");
        session.go("#/life");
        String key = lake.client
                .devices("POST", "", JsonObject.of("name", "Pixel", "app", "api"))
                .getString("key");
        session.push(
                key,
                JsonObject.of("time", "2020-01-01T12:00:00Z", "lat", 52, "lon", 5)
                        .encode());
        syncCalendar();
        Await.until(
                "the message of the phone is in the history",
                () -> lake.client
                                .devices("GET", "", null)
                                .getJsonArray("devices")
                                .getJsonObject(0)
                                .getString("lastMessage")
                        != null);
        reloadAsTheTimelineIsFinished(session);
        bar.getByText("Getting started").click();
        assertThat(list.locator("[data-done=false] a")).hasText("Back up to another disk");
        session.awaitIdle().checkPage("checklist-settings");

        backUp();
        session.page.reload();
        session.awaitText("You have completed all steps.");
        assertThat(list).hasCount(0);
        assertThat(session.go("#/life").byTestId("checklist-bar")).hasCount(0);
    }

    /** The first response has no timeline yet, and the WebSocket opens too late to announce it. */
    private void reloadAsTheTimelineIsFinished(BrowserSession session) {
        Await.until(
                "the timeline is built",
                () -> MemberLake.json(200, new MemberLake(lake).send(lake.token(), "GET", "/api/life", ""))
                                .getJsonObject("life")
                        != null);
        session.page.navigate(lake.url() + "/health/ready"); // so that the open page does not get that response
        session.page.route(
                "**/api/life?*",
                route -> route.fulfill(new Route.FulfillOptions().setBody("{\"life\":null}")),
                new Page.RouteOptions().setTimes(1));
        session.page.goBack();
    }

    private void syncCalendar() throws IOException {
        byte[] calendar =
                "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nUID:1\r\nDTSTART:20200101T120000Z\r\nSUMMARY:Dentist\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
                        .getBytes(UTF_8);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, calendar.length);
                        exchange.getResponseBody().write(calendar);
                    }
                });
        server.start();
        try {
            var connections = new ConnectionClient(lake.url(), lake.token());
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/a.ics";
            assertEquals(
                    "synced",
                    connections.awaitResult(connections.add(
                            JsonObject.of("kind", "ics", "address", address, "allowUnencrypted", true))));
        } finally {
            server.stop(0);
        }
    }

    private void backUp() {
        var key = new KeyFile(lake.dataFolder());
        key.confirm(key.show());
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            var result = program.run("backup", backups.toString());
            assertEquals(0, result.code(), result::toString);
        }
        Await.until(
                "the lake has seen the backup",
                () -> new MemberLake(lake)
                        .send(lake.token(), "GET", "/api/backups", "")
                        .body()
                        .contains("\"encrypted\":true"));
    }

    @Test
    void aMemberHasFewerStepsAndDismissesThemForAllBrowsers() {
        var members = new MemberLake(lake);
        MemberLake.Member member = members.join("Emil");
        BrowserSession session = signIn(Screen.PHONE, member.session(), "de");
        Locator list = session.byTestId("checklist");
        assertThat(list.locator("a")).hasText(new String[] {
            "Passwort wählen", "Dateien importieren", "Mit dem Handy aufzeichnen", "E-Mails und Kalender abrufen"
        });
        list.scrollIntoViewIfNeeded();
        session.checkPage("checklist-member");
        session.button("Checkliste ausblenden").press("Enter");
        assertThat(list).hasCount(0);
        session.button("Rückgängig").click();
        session.button("Checkliste ausblenden").click();
        assertThat(list).hasCount(0);

        BrowserSession other = signIn(Screen.PHONE, member.session(), "en").go("#/settings");
        other.button("Show the checklist").click();
        assertThat(other.byTestId("checklist")).containsText("0 of 4 done");
        assertFalse(MemberLake.json(200, members.send(member.token(), "GET", "/api/session", ""))
                .getBoolean("checklistDismissed"));
        assertEquals(
                "body-malformed",
                MemberLake.problem(400, members.send(member.token(), "PUT", "/api/checklist", "{'dismissed':'yes'}")));
    }
}
