package datapunk.lake.acceptance.editing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.JapanTrip;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.SeaweedServer;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Forms keep what was typed when a save fails or conflicts, and across a reload. Later tests edit more of the lake. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FormsPageIT extends BrowserTestCase {
    private static final String ALBUM = "0123456789abcdef0123456789abcdef";
    private static final String DAY = "#/day/2024-04-03";
    private static final String FAILED = "Failed to load resource";
    private static final String SECRET = "hunter2hunter2hunter2";
    private static final String SHARE = "role=button[name='Share this trip']";
    private static final String FIRST_PLACE = "[data-testid=share-places] [role=switch] >> nth=0";
    private static final String THRESHOLD = "input[aria-label*='Device silent']";

    private ApiAccount api;

    FormsPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("letter.txt"), "Dear Robin, the key is under the mat.");
        Files.write(
                folder.resolve("a.jpg"), TestPhoto.at("2020-03-01T12:00:00Z").bytes());
        JapanTrip.load(lake, folder);
        api = new ApiAccount(lake, lake.token());
        correct("{'kind': 'create-album', 'album': '" + ALBUM + "', 'name': '%s'}")
                .accept("Album");
    }

    private Consumer<String> correct(String correction) {
        return send("POST", "/api/corrections", "{'corrections': [" + correction + "]}");
    }

    private Consumer<String> send(String method, String path, String body) {
        return value -> {
            var response = api.send(method, path, body.replace("%s", value));
            assertTrue(response.statusCode() < 300, response::body);
        };
    }

    private String findId(String path, String array) {
        return ApiAccount.list(api.get(path), array, "id").getFirst();
    }

    private JsonObject create(String path, String body) {
        return json(201, api.send("POST", path, body));
    }

    private static List<String> click(String... texts) {
        return List.of(texts).stream()
                .map(text -> "button:text-is('" + text + "')")
                .toList();
    }

    private List<Form> listTextForms() {
        String circle = "{'name': 'Park', 'lon': 12.4, 'lat': 51.35, 'radius': 300}";
        String geofence = create("/api/geofences", circle).getString("id");
        String zone = create("/api/privacy-zones", circle).getString("id");
        create("/api/live/devices", "{'name': 'Phone', 'app': 'owntracks'}");
        String document = findId("/api/documents", "documents");
        return List.of(
                Form.ofText(
                        DAY,
                        click("Edit note"),
                        correct("{'kind': 'set-note', 'subject': 'day', 'date': '2024-04-03', 'text': '%s'}")),
                Form.ofText(
                        DAY,
                        List.of("li.stay strong >> nth=1", "[role=menuitem]:has-text('Rename')"),
                        correct("{'kind': 'name-place', 'lon': 12.3931, 'lat': 51.3297, 'name': '%s'}")),
                Form.ofText(
                        "#/trip/2024-04-10",
                        click("Rename"),
                        correct(
                                "{'kind': 'name-trip', 'first_day': '2024-04-10', 'last_day': '2024-04-17', 'name': '%s'}")),
                Form.ofText(
                        "#/photos?album=" + ALBUM,
                        click("Rename album"),
                        correct("{'kind': 'rename-album', 'album': '" + ALBUM + "', 'name': '%s'}")),
                Form.ofText(
                        "#/documents?document=" + document,
                        List.of("[aria-label='Edit title and date']"),
                        correct("{'kind': 'name-document', 'document': '" + document + "', 'name': '%s'}")),
                Form.ofText(
                                "#/geofences/" + geofence,
                                click("Edit"),
                                send("PATCH", "/api/geofences/" + geofence, "{'name': '%s'}"))
                        .at("[maxlength='100']"),
                Form.ofText(
                        "#/zones/" + zone, List.of(), send("PATCH", "/api/privacy-zones/" + zone, "{'name': '%s'}")),
                Form.ofText(
                        "#/devices/phone", click("Rename"), send("PATCH", "/api/live/devices/phone", "{'name': '%s'}")),
                Form.ofText("#/settings/account", List.of(), send("PUT", "/api/display-name", "{'displayName': '%s'}"))
                        .at("[data-testid=display-name]"));
    }

    private List<Form> listOtherForms() {
        String photo = findId("/api/photos", "photos");
        String payment = findId("/api/payments?q=RAMEN", "payments");
        correct("{'kind': 'link-payment', 'payment': '%s', 'link': 'place', 'at': '2024-04-12T12:00:00Z'}")
                .accept(payment);
        return List.of(
                Form.of(
                        "#/photos?photo=" + photo,
                        List.of("[data-testid=open-info]", "[data-testid=photo-info] >> text=Correct date"),
                        Form.FIELD,
                        List.of("2020-03-02T10:00", "2020-03-03T10:00"),
                        List.of("2020-03-04", "2020-03-05"),
                        correct("{'kind': 'retime-photo', 'photo': '" + photo + "', 'local_time': '%sT10:00:00'}")),
                Form.of(
                        "#/people/me",
                        List.of(),
                        "[data-testid=own-birthday]",
                        List.of("1980-01-02", "1980-01-03"),
                        List.of("1980-01-04", "1980-01-05"),
                        correct("{'kind': 'set-birthday', 'birthday': '%s'}")),
                Form.of(
                        "#/settings/history",
                        List.of("[aria-label^='Change: ']"),
                        "[type=date]",
                        List.of("2021-01-01", "2020-01-01"),
                        List.of("2023", "2019"),
                        correct("{'kind': 'set-home', 'lon': 12.3731, 'lat': 51.3397, 'first_day': '%s-01-01'}")),
                Form.ofNew("#/payments?record=" + payment, click("Correct"), "select >> nth=1", "No place"),
                Form.ofNew("#/people/me", List.of(), "[data-testid=own-alias]", "robin@example.org"),
                Form.ofNew("#/photos?view=albums", click("New album"), Form.FIELD, "Autumn"),
                Form.of(
                        DAY,
                        List.of("li.stay strong >> nth=1", "[role=menuitem]:has-text('Edit times')"),
                        "[type=time]",
                        List.of("17:30", "17:35"),
                        List.of(":22", ":25"),
                        correct(
                                "{'kind': 'retime-stay', 'at': '2024-04-03T16:00:00Z', 'start': '2024-04-03T15%s:00Z', 'end': '2024-04-03T16:20:00Z'}")));
    }

    private BrowserSession signIn(BrowserSession session) {
        session.page.navigate(lake.link());
        return session.awaitIdle();
    }

    private List<Form> listSettings(List<String> servers) {
        String url = servers.getFirst();
        Consumer<String> bound = send("PATCH", "/api/cache/regions/tiles", "{'bytes': %s}");
        return List.of(
                Form.ofNew("#/devices", List.of("button:has-text('OwnTracks')"), "[maxlength='60']", "Watch"),
                Form.of(
                                "#/settings/connections",
                                List.of("[data-testid=immich] summary"),
                                "[placeholder$=':2283']",
                                servers.subList(0, 2),
                                servers.subList(2, 4),
                                send("PUT", "/api/immich", "{'url': '%s', 'apiKey': '" + FakeImmich.KEY + "'}"))
                        .filling(Map.of("[data-testid=immich] [type=password]", FakeImmich.KEY)),
                Form.ofText(
                                "#/settings/streets",
                                List.of("[data-testid=model-edit]"),
                                send("PUT", "/api/ask/model", "{'url': '" + url + "', 'model': '%s'}"))
                        .at("[maxlength='200']"),
                Form.of(
                        "#/settings/streets",
                        List.of(),
                        "[placeholder$='.mvt']",
                        List.of(url + "/{z}/{x}/{y}.mvt", url + "/{z}/{x}/{y}.pbf"),
                        List.of("127.0.0.1"),
                        _ -> send("PUT", "/api/tile-server", "{'url': '%s/{z}/{x}/{y}.png'}")
                                .accept(url)),
                Form.of(
                        "#/cache",
                        List.of(),
                        "[data-testid=bytes]",
                        List.of("20", "21"),
                        List.of("22", "23"),
                        mebibytes -> bound.accept(String.valueOf(Long.parseLong(mebibytes) << 20))),
                Form.of(
                        "#/alerts",
                        List.of(),
                        THRESHOLD,
                        List.of("30", "31"),
                        List.of("32", "33"),
                        send("PATCH", "/api/alerts/rules/device-silent", "{'threshold': %s}")));
    }

    @Test
    @Order(2)
    void eachFormOutlastsALostResponseAndShowsAConflict() throws IOException {
        try (var first = new FakeImmich();
                var second = new FakeImmich();
                var third = new FakeImmich();
                var fourth = new FakeImmich()) {
            first.overrides.put("/0/", exchange -> exchange.sendResponseHeaders(200, -1));
            List<Form> forms = new ArrayList<>(listTextForms());
            forms.addAll(listOtherForms());
            forms.addAll(listSettings(List.of(first.url(), second.url(), third.url(), fourth.url())));
            forms.forEach(Form::seed);
            try (BrowserSession session = signIn(open(Screen.PHONE).expecting(FAILED))) {
                forms.forEach(form -> form.check(session));
            }
        }
        assertEquals(1, api.get("/api/photos/albums").encode().split("Autumn", -1).length - 1);
    }

    @Test
    @Tag("slow")
    void aBucketDoesNotReplaceAnotherOneUnseen(@TempDir Path folder) throws IOException {
        try (var server = new SeaweedServer(folder);
                BrowserSession session = signIn(open(Screen.PHONE).expecting(FAILED))) {
            String url = "s3://" + server.createBucket();
            String endpoint = "http://127.0.0.1:" + server.port();
            String bucket = JsonObject.of(
                            "url",
                            "%s",
                            "accessKey",
                            SeaweedServer.ACCESS_KEY,
                            "secretKey",
                            SeaweedServer.SECRET_KEY,
                            "endpoint",
                            endpoint)
                    .encode();
            Form.of(
                            "#/settings/backup",
                            List.of("summary:text-is('Use a bucket')"),
                            "[placeholder^='s3:']",
                            List.of(url + "/lost", url + "/mine"),
                            List.of(url + "/theirs"),
                            send("PUT", "/api/backups/bucket", bucket))
                    .filling(Map.of(
                            "label:has-text('Access key') input",
                            SeaweedServer.ACCESS_KEY,
                            "label:has-text('Secret key') input",
                            SeaweedServer.SECRET_KEY,
                            "label:has-text('Endpoint') input",
                            endpoint))
                    .check(session);
            assertThat(session.byTestId("backup-place")).containsText(url + "/mine");
            assertEquals(
                    JsonObject.of("place", url + "/mine"),
                    json(409, api.send("POST", "/api/backups/decline", "{'seen': {'place': ''}}"))
                            .getJsonObject("current"));
        }
    }

    @Test
    @Order(1)
    void aDraftOutlastsMidnightAReloadAndEscapeButNotTheSession() {
        create("/api/live/devices", "{'name': 'Tablet', 'app': 'owntracks'}");
        try (BrowserSession session = signIn(open(Screen.DESKTOP).expecting(FAILED))) {
            typeDrafts(session);
            Page page = session.go("#/today").page;
            Locator note = page.locator("textarea");
            note.fill("Late");
            page.evaluate("""
                    () => {
                      const Real = Date
                      Date = new Proxy(Real, { get: (_, name) => name === 'now' ? () => Real.now() + 864e5 : Real[name] })
                      document.dispatchEvent(new Event('visibilitychange'))
                    }""");
            session.awaitText("Note for Sunday, 11 Jan");
            page.keyboard().type(" thought");
            page.keyboard().press("Escape");
            correct("{'kind': 'set-note', 'subject': 'day', 'date': '2026-01-11', 'text': '%s'}")
                    .accept("Theirs");
            page.reload();
            assertThat(note).hasValue("Late thought");
            note.press("Control+Enter");
            session.byTestId("conflict").waitFor();
            session.checkPage("note-conflict");
            session.button("Combine both").click();
            page.keyboard().press("Control+Enter");
            assertThat(session.byTestId("note")).hasText("Theirs Late thought");
            checkDrafts(session);

            api.send("DELETE", "/api/sessions", "");
            page.locator("[type=password]").waitFor();
            assertFalse(readStorage(page).contains("Unsaved"));
        }
    }

    /** One reload then serves all of them. */
    private void typeDrafts(BrowserSession session) {
        Page page = session.go("#/trips").page;
        session.button("Add trip").click();
        page.getByLabel("Title").fill("Unsaved");
        page.keyboard().press("Escape");

        session.go("#/trip/2024-04-10").page.locator(SHARE).first().click();
        page.getByLabel("Last day").fill("2024-04-20");
        page.locator("dialog select").selectOption(new SelectOption().setIndex(0));
        page.locator("dialog [minlength]").fill(SECRET);
        page.locator(FIRST_PLACE).click();
        page.keyboard().press("Escape");

        session.go("#/devices/tablet")
                .page
                .locator("main")
                .getByText("Add", new Locator.GetByTextOptions().setExact(true))
                .click();
        page.locator("[type=password]").fill(SECRET);
        session.go("#/devices").button("Dawarich").click();
        page.locator("[maxlength='60']").fill("Watch");
        page.locator("form [pattern]").fill(SECRET);
        session.go("#/alerts").page.locator(THRESHOLD).fill("2 days");

        // The list loses the place of this draft.
        JsonObject place = api.get("/api/unnamed").getJsonArray("unnamed").getJsonObject(0);
        session.go("#/places").page.locator("section.card .note button").click();
        page.locator("section.card input").first().fill("Bakery");
        correct("{'kind': 'name-place', 'lon': " + place.getDouble("lon") + ", 'lat': " + place.getDouble("lat")
                        + ", 'name': '%s'}")
                .accept("Theirs");
        assertFalse(readStorage(page).contains(SECRET));
    }

    private static void checkDrafts(BrowserSession session) {
        Page page = session.go("#/places").page;
        assertThat(page.locator("section.card input").last()).hasValue("Bakery");
        assertThat(session.go("#/alerts").page.locator(THRESHOLD)).hasValue("2 days");
        assertThat(session.go("#/devices").byTestId("connect")).containsText("Dawarich");
        assertThat(page.locator("[maxlength='60']")).hasValue("Watch");

        session.go("#/trip/2024-04-10").page.locator(SHARE).first().click();
        assertThat(page.getByLabel("Last day")).hasValue("2024-04-20");
        assertThat(page.locator("dialog select")).hasJSProperty("selectedIndex", 0);
        assertThat(page.locator(FIRST_PLACE)).not().isChecked();
        session.checkPage("share-draft");

        session.go("#/trips").button("Add trip").click();
        assertThat(page.getByLabel("Title")).hasValue("Unsaved");
    }

    private static String readStorage(Page page) {
        return (String) page.evaluate("() => JSON.stringify([localStorage, sessionStorage])");
    }
}
