package datapunk.lake.acceptance.geofences;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.MouseButton;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.app.client.GeofenceClient;
import datapunk.lake.app.client.LakeClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Geofences are drawn, typed, imported, changed and deleted on the page, and show their history. */
class GeofencesPageIT extends BrowserTestCase {
    private static final String NAME = "<img src=x> & *Zoë*";
    /** About two pixels at the zoom of these tests, in degrees. */
    private static final double NEAR = 0.0004;

    private static final String ISLANDS = """
            {"type": "MultiPolygon", "coordinates": [
              [[[179.98, 0], [180.02, 0], [180.02, 0.04], [179.98, 0.04], [179.98, 0]],
               [[179.99, 0.01], [179.99, 0.02], [180.01, 0.02], [180.01, 0.01], [179.99, 0.01]]],
              [[[179.9, 0], [179.91, 0], [179.91, 0.01], [179.9, 0]]]]}
            """;

    /** WebGL is drawn in software, so fewer pixels are faster. */
    private static final Screen SMALL = new Screen(960, 720, ColorScheme.DARK);

    private LakeClient client;
    private GeofenceClient geofences;

    GeofencesPageIT() {
        super(With.CURRENT_DATE);
    }

    /** Enough days between a home and an office for three pages of visits. */
    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        var points = new StringBuilder("time,latitude,longitude\n");
        for (int i = 0; i < 45 * 72; i++) {
            Instant time = Instant.parse("2025-04-01T00:00:00Z").plusSeconds(1200L * i);
            points.append(time).append(i % 72 > 24 && i % 72 < 48 ? ",51.32,12.39\n" : ",51.34,12.37\n");
        }
        load(Files.writeString(folder.resolve("points.csv"), points));
    }

    @BeforeAll
    void connect() {
        client = lake.newClient();
        geofences = new GeofenceClient(client);
    }

    @AfterAll
    void disconnect() {
        client.close();
    }

    @BeforeEach
    void removeGeofences() {
        JsonArray all = geofences.list().getJsonArray("geofences");
        for (int i = 0; i < all.size(); i++) {
            geofences.remove(all.getJsonObject(i).getString("id"));
        }
    }

    private JsonObject readOnlyGeofence() {
        JsonArray all = geofences.list().getJsonArray("geofences");
        assertEquals(1, all.size());
        return all.getJsonObject(0);
    }

    private JsonArray readCoordinates() {
        return readOnlyGeofence().getJsonObject("geometry").getJsonArray("coordinates");
    }

    /** Asserts that a ring has this many corners, one of which is at this position. */
    private static void assertCorner(JsonArray ring, int corners, double lon, double lat) {
        assertEquals(corners + 1, ring.size(), ring::encode);
        assertTrue(
                ring.stream()
                        .map(JsonArray.class::cast)
                        .anyMatch(at ->
                                Math.hypot(Math.IEEEremainder(at.getDouble(0) - lon, 360), at.getDouble(1) - lat)
                                        < NEAR),
                ring::encode);
    }

    private static Locator field(BrowserSession session, String label) {
        return session.byTestId("geofence-form").getByLabel(label);
    }

    private static void save(BrowserSession session) {
        session.button("Save").click();
        session.byTestId("inside").waitFor();
    }

    private static void upload(BrowserSession session, String name, String content) {
        session.byTestId("geofence-file")
                .setInputFiles(new FilePayload(name, "application/json", content.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aRefusedPolygonIsKeptUntilItIsCorrected() {
        try (BrowserSession session = openWithCoarseWebGl(SMALL).expecting("status of 400")) {
            var mouse = new MapPointer(session);
            session.go("#/geofences").button("New polygon").click();
            field(session, "Name").fill(NAME);
            session.button("Save").click();
            session.awaitText("Finish the shape on the map first.");
            mouse.show(13.4, 52.5, 12);
            mouse.click(13.38, 52.49);
            mouse.click(13.42, 52.49);
            mouse.click(13.38, 52.51);
            mouse.click(13.42, 52.51);
            mouse.click(13.38, 52.49);
            session.awaitText("Drag the polygon");
            session.button("Save").click();
            session.awaitText("crosses or overlaps itself");
            session.checkPage("geofence-refused");

            mouse.drag(13.42, 52.51, 13.36, 52.5);
            save(session);
            assertThat(session.page.locator("h1")).hasText(NAME);
            assertEquals("#/geofences/" + readOnlyGeofence().getString("id"), session.hash());
            assertCorner(readCoordinates().getJsonArray(0), 4, 13.36, 52.5);
            assertCorner(readCoordinates().getJsonArray(0), 4, 13.42, 52.49);
        }
    }

    @Test
    @Tag("slow")
    void aCircleIsDrawnResizedAndMovedWithTheMouse() {
        try (BrowserSession session = openWithWebGl(Screen.DESKTOP.light())) {
            var mouse = new MapPointer(session);
            session.go("#/geofences").button("New circle").click();
            field(session, "Name").fill("Park");
            mouse.show(13.4, 52.5, 12);
            mouse.click(13.4, 52.5);
            mouse.click(13.4, 52.51);
            session.awaitText("Drag the circle");
            assertEquals(1112, Double.parseDouble(field(session, "Radius").inputValue()), 30);

            mouse.drag(13.4, 52.51, 13.4, 52.52);
            String radius = field(session, "Radius").inputValue();
            mouse.drag(13.4, 52.5, 13.43, 52.5);
            session.checkPage("geofence-circle");
            save(session);
            JsonObject circle = readOnlyGeofence();
            assertEquals(Double.parseDouble(radius), circle.getDouble("radius"));
            assertEquals(2224, circle.getDouble("radius"), 60);
            assertEquals(13.425, circle.getDouble("lon"), 0.01);
            assertEquals(52.5, circle.getDouble("lat"), NEAR);

            session.awaitText("All geofences").click();
            session.byTestId("geofence").waitFor();
            mouse.click(circle.getDouble("lon") + 0.01, 52.5);
            session.awaitTrue("() => location.hash === '#/geofences/park'");
        }
    }

    @Test
    @Tag("slow")
    void editingAcrossTheAntimeridianKeepsHolesAndParts() {
        geofences.add(new JsonObject(ISLANDS).put("name", "Islands"));
        JsonArray before = readCoordinates();
        try (BrowserSession session = openWithWebGl(Screen.DESKTOP)) {
            var mouse = new MapPointer(session);
            session.go("#/geofences/islands").awaitText("Polygon in 2 parts with 1 hole");
            session.button("Edit").click();
            mouse.show(180, 0.02, 12);
            session.button("Cancel").press("t");
            mouse.drag(180.02, 0.04, 180.03, 0.05);
            field(session, "Line to edit").selectOption("Hole 1 of part 1");
            mouse.show(180, 0.02, 12);
            mouse.press(180.01, 0.02, MouseButton.RIGHT);
            session.checkPage("geofence-holes");
            save(session);

            JsonArray after = readCoordinates();
            assertCorner(after.getJsonArray(0).getJsonArray(0), 4, 180.03, 0.05);
            assertCorner(after.getJsonArray(0).getJsonArray(1), 3, 180.01, 0.01);
            assertEquals(before.getJsonArray(1), after.getJsonArray(1));

            session.button("Edit").click();
            mouse.show(180, 0.02, 12);
            session.awaitText("Life").click();
            session.byTestId("ribbon").waitFor();
        }
    }

    @Test
    void aCircleIsTypedChangedDeletedAndRestoredOnAPhone() {
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go("#/geofences").awaitText("Home Assistant");
            session.checkPage("geofences-empty-phone");
            session.button("New circle").press("Enter");
            field(session, "Name").focus();
            for (String text : List.of(NAME, "55.6761", "12.5683", "250")) {
                session.page.keyboard().type(text);
                session.page.keyboard().press("Tab");
            }
            session.checkPage("geofence-form-phone");
            session.page.keyboard().press("Enter");
            session.awaitText("Circle with a radius of");
            JsonObject typed = readOnlyGeofence();
            assertEquals(
                    List.of(55.6761, 12.5683, 250.0),
                    List.of(typed.getDouble("lat"), typed.getDouble("lon"), typed.getDouble("radius")));

            session.button("Edit").press("Enter");
            field(session, "Name").fill("Harbour");
            field(session, "Radius").fill("400");
            save(session);
            session.button("Delete").click();
            session.awaitText("What you can do with one");
            sendPosition(session);
            session.button("Undo").click();
            assertThat(session.byTestId("inside")).containsText("Pixel");
            assertEquals(typed.getString("id"), readOnlyGeofence().getString("id"));
            assertEquals(400, readOnlyGeofence().getDouble("radius"));
            session.awaitText("All geofences").click();
            assertThat(session.byTestId("geofence")).hasText("Harbour Inside now: Pixel");
        }
    }

    private void sendPosition(BrowserSession session) {
        String key = client.devices("POST", "", JsonObject.of("name", "Pixel", "app", "api", "own", false))
                .getString("key");
        var point = JsonObject.of("time", Instant.now().toString(), "lat", 55.6761, "lon", 12.5683);
        session.push(key, point.encode());
    }

    @Test
    @Tag("slow")
    void filesAreImportedSearchedAndDownloaded() throws IOException {
        var features = new JsonArray();
        for (int i = 0; i < 3; i++) {
            var point = JsonObject.of("type", "Point", "coordinates", JsonArray.of(5 + i * 0.01, 52));
            features.add(JsonObject.of("type", "Feature", "geometry", point));
        }
        try (BrowserSession session = open(Screen.DESKTOP.light())) {
            upload(session.go("#/geofences"), "cut.geojson", "{\"type\":");
            session.awaitText("Could not import cut.geojson. The file is not valid GeoJSON.");
            upload(
                    session,
                    "Shop.geojson",
                    JsonObject.of("type", "FeatureCollection", "features", features)
                            .encode());
            session.awaitText("Imported 3 geofences");
            session.checkPage("geofences-list");
            session.page.getByLabel("Search geofences").fill("shop 2");
            assertThat(session.page.getByTestId("geofence")).hasText(new String[] {"Shop 2"});
            Path file = session.page
                    .waitForDownload(() -> session.button("Download GeoJSON").click())
                    .path();
            assertEquals(geofences.export(), new JsonObject(Files.readString(file)));
            session.go("#/geofences/nowhere").awaitText("Geofence not found");
        }
    }

    @Test
    void aPlaceBecomesAGeofenceWithItsHistory() {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.go("#/places").byTestId("place").click();
            session.button("Add geofence").click();
            session.byTestId("visit").waitFor();
            String id = readOnlyGeofence().getString("id");
            int count = geofences.listVisits(id, new JsonObject()).getInteger("count");
            session.awaitText("1–20 of " + count);
            session.button("Older").click();
            session.awaitText("21–40 of " + count);
            assertThat(session.byTestId("visit-chart")).containsText("2025");
            session.checkPage("geofence-history");
            session.byTestId("visit").click();
            assertThat(session.page).hasURL(Pattern.compile("#/day/2025-"));
        }
    }

    @Test
    @Tag("slow")
    void aWebhookIsLimitedToAGeofence() {
        String id =
                geofences.add(JsonObject.of("name", NAME, "lon", 0, "lat", 0)).getString("id");
        try (BrowserSession session = open(Screen.PHONE)) {
            Locator form = session.go("#/settings/connections").byTestId("webhooks");
            form.getByText("Add a webhook").click();
            form.getByLabel("Webhook URL").fill(lake.url() + "/hook");
            session.button("Location updates").click();
            session.button("Entering a geofence").click();
            form.getByLabel("Limit to geofences").selectOption(id);
            session.checkPage("geofence-webhook");
            form.locator("form p > button.button").click();
            session.awaitText("Entering a geofence · only " + NAME);
        }
    }
}
