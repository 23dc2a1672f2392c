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
import datapunk.lake.acceptance.support.JapanTrip;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forms keep what was typed when a save fails or conflicts, and across a reload. */
class FormsPageIT extends BrowserTestCase {
    private static final Pattern API = Pattern.compile("/api/");
    private static final String ALBUM = "0123456789abcdef0123456789abcdef";
    private static final String DAY = "#/day/2024-04-03";
    private static final String FIELD = "textarea, input:not([type=range]), select";

    private ApiAccount api;

    /**
     * @param clicks the selectors that open it
     * @param field its selector within the form
     * @param inputs the first is sent while the network is cut; a second conflicts with a save from elsewhere
     * @param otherValues are saved elsewhere: the first before the page shows it, the second without the page seeing it
     */
    private record Form(
            String hash,
            List<String> clicks,
            String field,
            List<String> inputs,
            List<String> otherValues,
            Consumer<String> saveElsewhere) {
        static Form ofText(String hash, List<String> clicks, Consumer<String> saveElsewhere) {
            return new Form(hash, clicks, FIELD, List.of("Lost", "Mine"), List.of("Seen", "Theirs"), saveElsewhere);
        }

        Form at(String selector) {
            return new Form(hash, clicks, selector, inputs, otherValues, saveElsewhere);
        }

        static Form ofNew(String hash, List<String> clicks, String field, String input) {
            return new Form(hash, clicks, field, List.of(input), List.of(), _ -> {});
        }
    }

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
                new Form(
                        "#/photos?photo=" + photo,
                        List.of("[data-testid=open-info]", "[data-testid=photo-info] >> text=Correct date"),
                        FIELD,
                        List.of("2020-03-02T10:00", "2020-03-03T10:00"),
                        List.of("2020-03-04", "2020-03-05"),
                        correct("{'kind': 'retime-photo', 'photo': '" + photo + "', 'local_time': '%sT10:00:00'}")),
                new Form(
                        "#/people/me",
                        List.of(),
                        "[data-testid=own-birthday]",
                        List.of("1980-01-02", "1980-01-03"),
                        List.of("1980-01-04", "1980-01-05"),
                        correct("{'kind': 'set-birthday', 'birthday': '%s'}")),
                new Form(
                        "#/settings/history",
                        List.of("[aria-label^='Change: ']"),
                        "[type=date]",
                        List.of("2021-01-01", "2020-01-01"),
                        List.of("2023", "2019"),
                        correct("{'kind': 'set-home', 'lon': 12.3731, 'lat': 51.3397, 'first_day': '%s-01-01'}")),
                Form.ofNew("#/payments?record=" + payment, click("Correct"), "select >> nth=1", "No place"),
                Form.ofNew("#/people/me", List.of(), "[data-testid=own-alias]", "robin@example.org"),
                Form.ofNew("#/photos?view=albums", click("New album"), FIELD, "Autumn"),
                new Form(
                        DAY,
                        List.of("li.stay strong >> nth=1", "[role=menuitem]:has-text('Edit times')"),
                        "[type=time]",
                        List.of("17:30", "17:35"),
                        List.of(":22", ":25"),
                        correct(
                                "{'kind': 'retime-stay', 'at': '2024-04-03T16:00:00Z', 'start': '2024-04-03T15%s:00Z', 'end': '2024-04-03T16:20:00Z'}")));
    }

    private BrowserSession signIn(Screen screen) {
        BrowserSession session = open(screen).expecting("Failed to load resource");
        session.page.navigate(lake.link());
        return session.awaitIdle();
    }

    @Test
    void eachFormOutlastsALostResponseAndShowsAConflict() {
        List<Form> forms = new ArrayList<>(listTextForms());
        forms.addAll(listOtherForms());
        forms.forEach(form -> form.otherValues().stream().limit(1).forEach(form.saveElsewhere()));
        try (BrowserSession session = signIn(Screen.PHONE)) {
            forms.forEach(form -> check(session, form));
        }
        assertEquals(1, api.get("/api/photos/albums").encode().split("Autumn", -1).length - 1);
    }

    private void check(BrowserSession session, Form form) {
        Page page = session.go(form.hash()).page;
        form.clicks().forEach(selector -> page.locator(selector).first().click());
        Locator field = page.locator("form:not([role=search]):visible, [data-testid=actions]")
                .locator(form.field())
                .first();
        String typed = type(field, form.inputs().getFirst());
        List<Integer> statuses = new ArrayList<>();
        page.route(API, route -> {
            if (!route.request().method().equals("GET")) {
                statuses.add(route.fetch().status() / 100);
            }
            route.abort();
        });
        submit(field);
        assertThat(page.locator("form [role=alert]").getByText("Not saved. Cannot reach"))
                .isVisible();
        assertThat(field).hasValue(typed);
        assertEquals(List.of(2), statuses, form::hash);
        page.unroute(API);

        if (form.otherValues().isEmpty()) {
            awaitSaved(page, () -> submit(field));
            return;
        }
        type(field, form.inputs().getLast());
        form.saveElsewhere().accept(form.otherValues().getLast());
        submit(field);
        Locator conflict = session.byTestId("conflict");
        assertThat(conflict.locator("dd").first())
                .containsText(form.otherValues().getLast());
        assertThat(conflict.locator("dd").last())
                .containsText(form.inputs().getLast().substring(0, 4));
        assertThat(conflict).isFocused();
        assertTrue(conflict.boundingBox().width < page.viewportSize().width, form::hash);
        awaitSaved(page, () -> conflict.getByText("Replace with mine").press("Enter"));
    }

    private static String type(Locator field, String input) {
        if ((Boolean) field.evaluate("field => field instanceof HTMLSelectElement")) {
            field.selectOption(new SelectOption().setLabel(input));
        } else {
            field.fill(input);
        }
        return field.inputValue();
    }

    private static void submit(Locator field) {
        field.locator("xpath=ancestor::div[@role='dialog']|ancestor::form")
                .first()
                .locator("button:not([type=button]):not([role])")
                .first()
                .press("Enter");
    }

    private static void awaitSaved(Page page, Runnable save) {
        var response = page.waitForResponse(sent -> !sent.request().method().equals("GET"), save);
        assertTrue(response.ok(), response::text);
        page.waitForFunction("() => !Object.keys(localStorage).some(key => key.startsWith('lake-draft'))");
    }

    @Test
    void aDraftOutlastsMidnightAReloadAndEscapeButNotTheSession() {
        create("/api/live/devices", "{'name': 'Tablet', 'app': 'owntracks'}");
        try (BrowserSession session = signIn(Screen.DESKTOP)) {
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

            checkADraftWhoseListHasLostItsPlace(session);

            session.go("#/trips").button("Add trip").click();
            page.getByLabel("Title").fill("Unsaved");
            page.keyboard().press("Escape");
            session.go("#/devices/tablet")
                    .page
                    .locator("main")
                    .getByText("Add", new Locator.GetByTextOptions().setExact(true))
                    .click();
            page.locator("[type=password]").fill("hunter2");
            session.go("#/trips").button("Add trip").click();
            assertThat(page.getByLabel("Title")).hasValue("Unsaved");
            assertFalse(readStorage(page).contains("hunter2"));

            api.send("DELETE", "/api/sessions", "");
            page.locator("[type=password]").waitFor();
            assertFalse(readStorage(page).contains("Unsaved"));
        }
    }

    private void checkADraftWhoseListHasLostItsPlace(BrowserSession session) {
        JsonObject place = api.get("/api/unnamed").getJsonArray("unnamed").getJsonObject(0);
        Page page = session.go("#/places").page;
        page.locator("section.card .note button").click();
        page.locator("section.card input").first().fill("Bakery");
        correct("{'kind': 'name-place', 'lon': " + place.getDouble("lon") + ", 'lat': " + place.getDouble("lat")
                        + ", 'name': '%s'}")
                .accept("Theirs");
        page.reload();
        assertThat(page.locator("section.card input").last()).hasValue("Bakery");
    }

    private static String readStorage(Page page) {
        return (String) page.evaluate("() => JSON.stringify([localStorage, sessionStorage])");
    }
}
