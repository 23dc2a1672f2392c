package datapunk.lake.acceptance.accounts;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.QrScanner;
import datapunk.lake.acceptance.support.Screen;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second factor is set up, used, required, renewed and turned off in a browser. */
@Tag("integrity")
class SecondFactorPageIT extends BrowserTestCase {
    private static final String PASSWORD = "correct horse battery";
    private static final String CODE = "Code from your authenticator app";

    SecondFactorPageIT() {
        super(With.TOKEN);
    }

    private static void type(BrowserSession session, String label, String text) {
        session.page.getByLabel(label).fill(text);
        session.page.keyboard().press("Enter");
    }

    private static void confirm(BrowserSession session, String label, String code) {
        session.page.getByLabel(label).fill(code);
        type(session, "Current password", PASSWORD);
    }

    private static void signIn(BrowserSession session, String name) {
        session.button("Use an access token").waitFor();
        session.page.getByLabel("Name").fill(name);
        type(session, "Password", PASSWORD);
    }

    /** Reads the secret from the picture, and checks that the text beside it is the same. */
    private static AuthenticatorApp scan(BrowserSession session, String escapedName) throws Exception {
        String uri = QrScanner.scan(session.byTestId("code").screenshot());
        String secret = session.byTestId("second-factor-secret")
                .locator("code")
                .innerText()
                .replace(" ", "");
        assertEquals(
                "otpauth://totp/Datapunk%20Lake:" + escapedName + "?secret=" + secret + "&issuer=Datapunk%20Lake", uri);
        return new AuthenticatorApp(secret);
    }

    private static List<String> saveCodes(BrowserSession session, String screenshot) throws IOException {
        Locator shown = session.byTestId("recovery-codes").locator("li");
        assertThat(shown).hasCount(10);
        session.checkPage(screenshot);
        List<String> codes = Files.readAllLines(session.page
                .waitForDownload(session.button("Save as a file")::click)
                .path());
        assertEquals(shown.allInnerTexts(), codes);
        session.button("I have saved them").click();
        return codes;
    }

    @Test
    void theAdministratorUsesASecondFactorAndRequiresOneOfAMember() throws Exception {
        useAndRequireAsAdministrator();
        setUpAsMemberOnAPhone();
    }

    private void useAndRequireAsAdministrator() throws Exception {
        json(200, new MemberLake(lake).setPassword(lake.token(), PASSWORD));
        try (BrowserSession session =
                open(Screen.DESKTOP.light()).expecting("status of 401").expecting("status of 403")) {
            session.page.navigate(lake.url() + "/#/settings/account");
            signIn(session, "owner");
            session.button("Set up a second factor").click();
            AuthenticatorApp app = scan(session, "owner");
            session.page.reload();
            session.button("Set up a second factor").click();
            confirm(session, CODE, app.readCode(5));
            session.awaitText("The code is wrong");
            session.checkPage("second-factor-setup");
            confirm(session, CODE, app.readCode());
            List<String> codes = saveCodes(session, "second-factor-codes");
            assertThat(session.button("Get new recovery codes")).isFocused();

            session.button("Sign out").click();
            signIn(session, "owner");
            assertThat(session.page.getByLabel(CODE)).isFocused();
            assertThat(session.page.getByLabel(CODE)).hasAttribute("autocomplete", "one-time-code");
            type(session, CODE, app.readCode(5));
            session.awaitText("The code is wrong");
            session.checkPage("second-factor-sign-in");
            session.button("Use a recovery code").click();
            type(session, "Recovery code", codes.getFirst());
            session.awaitText("9 recovery codes left");
            session.checkPage("second-factor-on");

            session.button("Get new recovery codes").click();
            confirm(session, CODE, app.readCode(1));
            codes = saveCodes(session, "second-factor-new-codes");
            session.button("Turn off").click();
            session.button("Use a recovery code").click();
            confirm(session, "Recovery code", codes.getLast());
            session.awaitText("Second factor turned off");

            session.go("#/accounts").page.getByText("Require for members").click();
            assertThat(session.page.locator("main [role=switch]")).hasAttribute("aria-checked", "true");
            session.checkPage("second-factor-requirement");
        }
    }

    private void setUpAsMemberOnAPhone() throws Exception {
        var api = new MemberLake(lake);
        JsonObject invited = api.add("Zoë <b>");
        try (BrowserSession session = open(Screen.PHONE).expecting("status of 401")) {
            session.page.navigate(lake.url() + "/#invitation=" + MemberLake.code(invited));
            session.button("Accept invitation").click();
            session.button("Continue without a password").click();
            session.button("I have saved it").click();
            session.awaitText("Choose a password first.");
            session.page.getByLabel("New password").fill(PASSWORD);
            type(session, "Repeat the password", PASSWORD);
            AuthenticatorApp app = scan(session, "Zo%C3%AB%20%3Cb%3E");
            session.checkPage("second-factor-required-phone");
            confirm(session, CODE, app.readCode());
            saveCodes(session, "second-factor-codes-phone");
            session.byTestId("empty").waitFor();

            invited = json(200, api.post("/api/accounts/" + MemberLake.id(invited) + "/invitation", ""));
            session.page.navigate(lake.url() + "/#invitation=" + MemberLake.code(invited));
            session.button("Accept invitation").click();
            assertThat(session.page.getByLabel(CODE)).isFocused();
            session.checkPage("second-factor-invitation-phone");
            type(session, CODE, app.readCode(1));
            session.awaitText("Choose a new password");
        }
    }
}
