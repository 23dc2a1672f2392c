package datapunk.lake.acceptance.phones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.zxing.ReaderException;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.options.RequestOptions;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.QrScanner;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.ServerAtNoon;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.DevicePrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.bus.store.live.DeviceKeys;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** From an empty lake to a phone on the map, and back. */
@ExtendWith(ServerAtNoon.class)
@Tag("integrity")
class DevicesIT extends BrowserTestCase {
    private static final String UNREACHABLE = "Phones cannot reach this server yet";

    DevicesIT() {
        super(With.CURRENT_DATE);
    }

    @Test
    void aPhoneIsConnectedByItsCodeFollowedAndForgotten() throws IOException, ReaderException {
        try (BrowserSession session = openWithWebGl(Screen.PHONE)) {
            session.go("").awaitText("Connect a phone").click();
            session.button("GPSLogger").click();
            session.awaitText(UNREACHABLE);
            session.button("Next").click();
            session.byTestId("code").waitFor();
            session.awaitText(UNREACHABLE);
            var phone =
                    new Phone(session, QrScanner.scan(session.byTestId("code").screenshot()));
            session.button("Next").click();
            session.awaitText("Waiting for the first point");

            assertEquals(200, phone.send(55.6761, 80));
            session.awaitText("Copenhagen, accurate to 39 ft");
            session.assertAccessible();
            session.awaitText("View timeline").click();
            session.byTestId("now").waitFor();

            movesOnTheMap(session, phone);
            isRenamedWhileItSends(session, phone);
            keepsItsSecrets(phone);
            isForgotten(session, phone);
        }
    }

    private static void movesOnTheMap(BrowserSession session, Phone phone) {
        session.go("#/map@12.5683,55.6761,12");
        double before = session.byTestId("now-dot").boundingBox().y;
        phone.send(55.6861, 79);
        session.awaitTrue(
                "() => document.querySelector('[data-testid=now-dot]').getBoundingClientRect().y < " + (before - 50));
    }

    private static void isRenamedWhileItSends(BrowserSession session, Phone phone) {
        assertEquals(200, phone.send(95, 78));
        session.go("#/devices/my-phone").button("Rename").click();
        session.page.keyboard().press("ControlOrMeta+a");
        session.page.keyboard().type("Nora");
        phone.send(55.6862, 77);
        session.awaitText("77%");
        session.page.keyboard().type("'s phone\n");
        session.page.locator("h1").getByText("Nora's phone").waitFor();
        session.byTestId("journal").click();
        session.awaitText("out of range");
        session.awaitText("Every record is accounted for.");
        session.assertAccessible();
    }

    private void keepsItsSecrets(Phone phone) {
        try (LakeClient client = lake.newClient()) {
            JsonObject changed = client.devices("PATCH", "/my-phone", JsonObject.of("secret", "open sesame"));
            JsonObject all = client.devices("GET", "", null);
            assertTrue(changed.getBoolean("encrypted"));
            for (String secret : List.of("open sesame", phone.key, DeviceKeys.hash(phone.key))) {
                assertFalse((changed.encode() + all.encode()).contains(secret));
            }
            var printed = new ByteArrayOutputStream();
            var printer = new DevicePrinter(
                    new Terminal(new PrintStream(printed, true, StandardCharsets.UTF_8), false), ZoneOffset.UTC);
            printer.list(all);
            printer.journals(client.devices("GET", "/my-phone/journals", null));
            String text = printed.toString(StandardCharsets.UTF_8);
            assertTrue(text.startsWith("my-phone: Nora's phone (gpslogger)") && text.contains("1 rejected: "), text);
        }
    }

    private static void isForgotten(BrowserSession session, Phone phone) {
        confirm(session, "Revoke", "No key");
        assertEquals(401, phone.send(55.6863, 76));
        confirm(session, "Delete day", "records deleted");
        confirm(session, "Remove device", "Track your location with your phone");
    }

    private static void confirm(BrowserSession session, String action, String outcome) {
        session.button(action).click();
        session.page.locator("dialog[open] [data-testid=confirm]").click();
        session.awaitText(outcome);
    }

    /** Does what GPSLogger does with a link: it fetches the profile and sends as that says. */
    private static final class Phone {
        private final BrowserSession network;
        private final String url;
        private final String key;
        private long second = Instant.now().getEpochSecond() - 600;

        Phone(BrowserSession network, String link) throws IOException {
            var profile = new Properties();
            APIResponse fetched = network.page.request().get(link.replace("gpslogger://properties/", ""));
            profile.load(new StringReader(fetched.text()));
            this.network = network;
            this.url = profile.getProperty("log_customurl_url");
            this.key = profile.getProperty("log_customurl_headers").replace("Authorization: Bearer ", "");
        }

        int send(double lat, int battery) {
            second += 60;
            String all = "lat=" + lat + "&lon=12.5683&acc=12&batt=" + battery + "&timestamp=" + second;
            return network.page
                    .request()
                    .get(url.replace("%ALL", all), RequestOptions.create().setHeader("Authorization", "Bearer " + key))
                    .status();
        }
    }
}
