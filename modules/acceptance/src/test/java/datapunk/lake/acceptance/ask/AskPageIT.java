package datapunk.lake.acceptance.ask;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The language model in the settings and on the search page. */
class AskPageIT extends BrowserTestCase {
    private static final String QUESTION = "Which hotel did I book in Tokyo?";
    private static final String SEARCH =
            "#/search?find=" + QUESTION.replace(" ", "%20").replace("?", "%3F");
    private static final String SETTINGS = "#/settings/language-model";
    private static final String HTML = "<img src=x onerror=alert()> <b>Enjoy</b>";
    private static final String EMAIL = """
            From: Park Hotel <desk@example.org>
            Date: 2 Apr 2019 09:00:00 +0000
            Subject: Your booking in Tokyo

            The Park Hotel has reserved room 412 for you.
            """;

    private final ScriptedModel model = new ScriptedModel();

    AskPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        load(Files.writeString(folder.resolve("booking.eml"), EMAIL));
    }

    @BeforeEach
    void removeModel() {
        model.reset();
        send("DELETE", "/api/ask/model", "");
    }

    @AfterAll
    void stopModel() {
        model.close();
    }

    private void send(String method, String path, String body) {
        MemberLake.json(200, new MemberLake(lake).send(lake.token(), method, path, body));
    }

    private JsonObject setModel(String name) {
        JsonObject setting = JsonObject.of("url", model.url(), "model", name);
        send("PUT", "/api/ask/model", setting.encode());
        return setting;
    }

    private void allowMail() {
        send(
                "PUT",
                "/api/ask/consent",
                setModel("tiny").put("kinds", List.of("mail")).encode());
    }

    private BrowserSession openSignedIn(Screen screen, String token, String language) {
        String secret = MemberLake.json(200, new MemberLake(lake).signIn(token)).getString("secret");
        BrowserSession session = open(screen);
        session.page.addInitScript("""
                localStorage.setItem('lake-session', '%s')
                localStorage.setItem('lake-look', '{"language":"%s"}')""".formatted(secret, language));
        return session;
    }

    private static void askFollowUp(BrowserSession session, String question) {
        session.byTestId("ask-follow-up").fill(question);
        session.byTestId("ask-follow-up").press("Enter");
    }

    @Test
    void theAdministratorTestsAndSavesAModelAndConsents() {
        BrowserSession session = openSignedIn(Screen.DESKTOP.light(), lake.token(), "en");
        assertThat(session.go("#/search?find=hotel").byTestId("ask")).hasText("");
        session.go(SEARCH).byTestId("ask-hint").getByText("Set up a model").click();
        session.byTestId("model-edit").press("Enter");
        Locator form = session.byTestId("model-form");
        form.getByText("Ollama").click();
        assertThat(form.getByLabel("Address").last()).hasValue("http://localhost:11434/v1");
        form.locator("[type=url]").fill(model.url());
        form.getByLabel("Model").fill("tiny");
        form.getByLabel("API key").fill("sk-test");

        ScriptedModel.Pause slow = model.sayAndPause("Let me ", "think.");
        session.byTestId("model-test").click();
        slow.awaitReached();
        session.button("Stop the test").click();
        slow.awaitDisconnect();
        model.say("I have no tools.");
        session.byTestId("model-test").click();
        assertThat(session.byTestId("ask-fault")).containsText("tool");
        model.passTest();
        session.byTestId("model-test").click();
        assertThat(session.byTestId("model-test-status")).containsText("The test passed");
        assertEquals("Bearer sk-test", model.authorizations().getLast());
        session.checkPage("ask-model-form");
        session.button("Save").click();
        assertThat(session.byTestId("language-model")).containsText("On the lake’s computer · With an API key");
        assertThat(session.byTestId("model-edit")).isFocused();

        session.byTestId("consent-edit").click();
        session.button("Allow").click();
        assertThat(session.byTestId("ask-fault")).hasText("Select at least one data type.");
        session.button("Emails").click();
        session.button("Allow").click();
        assertThat(session.byTestId("consent-state")).containsText("the model may read your emails.");
        session.screenshot("ask-settings");

        session.byTestId("model-edit").click();
        assertThat(form.getByLabel("API key")).isEmpty();
        form.getByLabel("Model").fill("large");
        session.button("Save").click();
        assertThat(session.byTestId("consent-state")).containsText("your consent has expired");
        assertThat(session.byTestId("language-model")).containsText("With an API key");
        session.byTestId("model-remove").click();
        session.byTestId("confirm").click();
        session.awaitText("No model is set.");
    }

    @Test
    void aQuestionShowsItsStepsAndAReplyThatIsOnlyText() {
        allowMail();
        BrowserSession session =
                openSignedIn(Screen.DESKTOP, lake.token(), "en").go(SEARCH);
        session.screenshot("ask-offer");
        assertEquals(List.of(), model.requests());
        model.call("search", "{\"query\":\"hotel\"}");
        model.call("book_hotel", "{}");
        model.call("answer_question", "{\"operation\":\"count\",\"subject\":\"contact\",\"channel\":\"email\"}");
        ScriptedModel.Pause pause = model.sayAndPause(
                "You booked the Park Hotel [r1], ",
                "room 412, for 987 euros [r77].\n" + HTML + " at https://example.org/pay");
        session.byTestId("ask-start").press("Enter");
        Locator turn = session.byTestId("ask-turn");
        Locator text = session.byTestId("ask-text");
        assertThat(text).containsText("You booked");
        assertThat(turn.locator("[data-testid=ask-step] > .note > div > p:first-child"))
                .hasText(new String[] {
                    "Search “hotel” (done)",
                    "Call a tool that does not exist (failed)",
                    "Calculate an exact answer (done)"
                });
        assertThat(turn.getByTestId("answer-sentence")).containsText("1 email");
        session.screenshot("ask-running");
        pause.resume();

        assertThat(turn).hasAttribute("data-state", "replied");
        assertThat(session.byTestId("ask-prose")).containsText("Written by the language model tiny. It may be wrong.");
        assertThat(text).containsText(HTML + " at [link removed]");
        assertThat(text.locator("[data-mark=number]")).hasText("987");
        assertThat(text.locator("[data-mark=citation]")).hasCount(1);
        assertThat(text.locator("a, img, b, strong")).hasText(new String[] {"[1]"});
        assertThat(session.byTestId("ask-notes")).containsText("No step returned this number.");
        session.checkPage("ask-reply");
        assertConversationSurvivesItsSource(session);

        model.say("NO_ANSWER");
        askFollowUp(session, "Did it have a pool?");
        assertThat(session.byTestId("ask-declined")).containsText("The model found no answer.");
        assertThat(session.byTestId("ask-follow-up")).isFocused();
        String sent = model.requests().getLast();
        assertTrue(sent.contains(QUESTION) && sent.contains("You booked the Park Hotel"), sent);
        assertConversationEndsWithTheSession(session);
        assertEquals(5, model.requests().size());
    }

    private static void assertConversationSurvivesItsSource(BrowserSession session) {
        session.byTestId("ask-text").locator("a").click();
        assertThat(session.byTestId("record")).containsText("has reserved room 412");
        session.byTestId("record").locator("a.primary").click();
        assertThat(session.byTestId("ask")).hasCount(0);
        session.page.goBack();
        session.byTestId("record").press("Escape");
        assertThat(session.byTestId("ask-sources")).containsText("Your booking in Tokyo");
        String stored = (String) session.page.evaluate(
                "JSON.stringify([{...localStorage}, {...sessionStorage}, history.state, location.href])");
        assertFalse(stored.contains("Park"), stored);
    }

    private void assertConversationEndsWithTheSession(BrowserSession session) {
        session.expecting("401").go("#/settings/account").button("Sign out").click();
        session.page.getByLabel("Access token").fill(lake.token());
        session.page.getByLabel("Access token").press("Enter");
        session.button("Sign out").waitFor();
        session.go(SEARCH).byTestId("ask-start").waitFor();
        assertThat(session.byTestId("ask-turn")).hasCount(0);
    }

    @Test
    void aFollowUpToAnExactAnswerCanBeStoppedAndRepeated() {
        allowMail();
        BrowserSession session = openSignedIn(Screen.PHONE, lake.token(), "en");
        String sentence = session.go("#/search?find=how%20many%20emails%20in%202019")
                .byTestId("answer-sentence")
                .innerText();
        assertThat(session.byTestId("ask-start")).hasCount(0);
        ScriptedModel.Pause pause = model.sayAndPause("It was not ", "from a bank.");
        askFollowUp(session, "Who sent it?");
        assertThat(session.byTestId("ask-text")).containsText("It was");
        String sent = model.requests().getFirst();
        assertTrue(sent.contains("how many emails in 2019"), sent);
        assertFalse(sent.contains(sentence), sent);
        session.checkPage("ask-follow-up-phone");
        session.byTestId("ask-stop").click();
        pause.awaitDisconnect();
        assertThat(session.byTestId("ask-turn")).hasText("Who sent it? Stopped. Nothing more is sent. Try again");

        for (Runnable leave : List.<Runnable>of(
                () -> session.page.locator("input[type=search]:visible").fill("hotel"),
                () -> session.page.evaluate("location.hash = '#/about'"))) {
            pause = model.sayAndPause("It was not ", "from a bank.");
            session.button("Try again").click();
            pause.awaitReached();
            leave.run();
            pause.awaitDisconnect();
            assertThat(session.byTestId("ask-turn")).hasCount(0);
            session.go("#/search?find=how%20many%20emails%20in%202019");
        }
        assertEquals(3, model.requests().size());
    }

    @Test
    void aMemberConsentsOnTheSearchPageInGermanAndWithdraws() {
        String token = new MemberLake(lake).join("ada").token();
        BrowserSession session = openSignedIn(Screen.PHONE, token, "de").go(SETTINGS);
        assertThat(session.byTestId("language-model")).containsText("Wenn der Administrator eines einrichtet");
        assertThat(session.byTestId("model-edit")).hasCount(0);
        assertThat(session.go(SEARCH).byTestId("ask")).hasText("");

        setModel("tiny");
        session.go("#/about").go(SEARCH).button("Datenarten auswählen").click();
        assertThat(session.byTestId("ask-consent")).containsText("Deine Daten gehen an tiny unter 127.0.0.1:");
        assertThat(session.byTestId("ask-consent").getByText("Dein Tagebuch")).isVisible();
        assertThat(session.byTestId("ask-consent").locator(".chip + span:not(:empty)"))
                .hasCount(KindGroup.values().length);
        session.button("E-Mails").click();
        session.checkPage("ask-consent-phone");
        session.button("Erlauben").click();
        assertThat(session.byTestId("ask-start")).isFocused();
        assertEquals(List.of(), model.requests());

        model.fail(401, "{\"error\":{\"message\":\"Invalid key\"}}");
        session.byTestId("ask-start").click();
        assertThat(session.byTestId("ask-fault")).containsText("Der Server hat den API-Schlüssel abgelehnt.");
        session.screenshot("ask-fault-phone");
        model.call("search", "{\"query\":\"Hotel\",\"kinds\":[\"mail\"]}");
        model.say("Du warst am 2021-05-03 dort.");
        session.byTestId("ask-turn").locator("button").click();
        assertThat(session.byTestId("ask-notes")).containsText("Kein Schritt hat dieses Datum geliefert.");
        session.checkPage("ask-reply-phone");

        session.go(SETTINGS).screenshot("ask-settings-phone");
        session.button("Widerrufen").click();
        assertThat(session.byTestId("consent-state")).containsText("Das Modell darf keine deiner Daten lesen.");
    }
}
