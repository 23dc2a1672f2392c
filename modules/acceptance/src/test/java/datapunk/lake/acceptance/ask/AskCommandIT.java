package datapunk.lake.acceptance.ask;

import static datapunk.lake.acceptance.support.LakeProgram.assertPrints;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.AskClient;
import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code ask} and {@code llm}, with a scripted model. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AskCommandIT {
    private static final String EMAIL = """
            From desk@park.example Fri May 03 10:00:00 2019
            From: Park Hotel <desk@park.example>
            To: Robin <robin@example.org>
            Date: Fri, 3 May 2019 10:00:00 +0000
            Message-ID: <booking@park.example>
            Subject: Your hotel booking

            The hotel room costs 120 euros.
            """;

    private final ScriptedModel model = new ScriptedModel();
    private Path folder;
    private LakeUnderTest lake;
    private LakeProgram program;

    @BeforeAll
    void startLake(@TempDir Path temporary) throws IOException {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        lake.load(Files.writeString(folder.resolve("mail.mbox"), EMAIL));
        program = new LakeProgram(lake.dataFolder(), lake.database().url());
    }

    @BeforeEach
    void forgetTheModel() {
        model.reset();
        new AskClient(lake.client).removeModel();
    }

    @AfterAll
    void stopLake() {
        program.close();
        lake.close();
        model.close();
    }

    @Test
    void namesTheNextCommandUntilAQuestionCanBeAsked() {
        assertPrints(1, "llm set URL --model NAME", program.run("ask", "Why?"));
        assertPrints(1, "has no language model", program.run("llm", "allow", "--kinds", "mail"));
        assertPrints(0, "Context:  16,384 tokens", set("small", "--context", "16384"));
        assertPrints(1, "llm allow --kinds KINDS", program.run("ask", "Why?"));

        CommandResult allowed = program.run("llm", "allow", "--kinds", "mail,health");
        assertPrints(0, "to small at " + model.url() + ", on the lake's own computer", allowed);
        assertPrints(0, "last dates: mail, health", allowed);
        assertEquals(
                2, program.run("llm", "--json").json().getJsonArray("kinds").size());
        assertPrints(0, "has changed since you consented", set("large"));

        assertPrints(0, "Allowed.", program.run("llm", "allow", "--kinds", "all"));
        assertEquals(JsonArray.of(), program.run("llm", "deny", "--json").json().getJsonArray("kinds"));
        assertPrints(0, "May read: nothing", program.run("llm"));
        assertPrints(0, "Removed the language model", program.run("llm", "remove"));
        assertPrints(0, "has no language model", program.run("llm"));
        assertEquals(List.of(), model.requests());
    }

    @Test
    void refusesInvalidArguments() {
        assertPrints(2, "Specify a question", program.run("ask", " "));
        assertPrints(2, "at most 1,000 characters", program.run("ask", "a".repeat(1001)));
        assertPrints(2, "Invalid time zone", program.run("ask", "--zone", "Mars", "Why?"));
        assertPrints(2, "Unknown kind of data \"emails\"", program.run("llm", "allow", "--kinds", "emails"));
        assertPrints(2, "Use 8192 to 1000000", set("small", "--context", "4096"));
        assertPrints(1, "http", program.run("llm", "set", "localhost", "--model", "small"));
        for (String option : List.of("--key", "--with-key")) {
            CommandResult refused = set("small", option, "sk-secret");
            assertPrints(2, "add --with-key and type it at the prompt", refused);
            assertFalse(refused.err().contains("sk-secret"), refused::err);
        }
    }

    @Test
    void eachAccountConsentsForItselfAndOnlyTheAdministratorNamesTheModel() {
        allowMail();
        lake.createAccount();
        assertPrints(1, "--kinds KINDS --account 'member 1'", program.run("ask", "--account", "member 1", "Why?"));
        assertPrints(1, "administrator", program.run("llm", "remove", "--account", "member 1"));
        assertPrints(0, "Allowed.", program.run("llm", "allow", "--kinds", "all", "--account", "member 1"));
        model.call("search", "{\"query\":\"hotel\"}");
        model.say("NO_ANSWER");
        assertPrints(0, "small found no answer", program.run("ask", "--account", "member 1", "Which hotel?"));
        assertFalse(model.requests().getLast().contains("Your hotel booking"));
        assertPrints(0, "May read: mail\n", program.run("llm", "status"));
    }

    @Test
    void readsTheKeyFromStandardInputAndTestsTheModelWithIt() throws IOException, InterruptedException {
        Path output = folder.resolve("set.txt");
        Process process = program.begin(output, "llm", "set", model.url(), "--model", "small", "--with-key");
        try (var input = process.getOutputStream()) {
            input.write("sk-secret\n".getBytes(UTF_8));
        }
        assertEquals(0, process.waitFor(), () -> LakeProgram.text(output));
        assertTrue(LakeProgram.text(output).contains("API key:  saved"));

        model.passTest();
        assertPrints(0, "called a tool and used its result", program.run("llm", "test"));
        assertEquals("Bearer sk-secret", model.authorizations().getLast());
        model.answerWith(_ -> ScriptedModel.text("I have no tools."));
        assertPrints(1, "The test failed.", program.run("llm", "test"));
        CommandResult failed = program.run("llm", "test", "--json");
        assertEquals(1, failed.code());
        assertEquals("llm-tool-not-called", failed.json().getString("code"));
    }

    @Test
    void printsStepsTheLakesAnswerMarkedProseAndSources() {
        allowMail();
        model.fail(429, "{}");
        model.call("search", "{\"query\":\"hotel\"}");
        model.call("answer_question", "{\"operation\":\"count\",\"subject\":\"contact\",\"channel\":\"email\"}");
        model.call("get_record", "{}");
        model.say("It cost 120 euros [r1], or 987 with tax [r9].\nSources:\n\033[2J\u009bSee https://evil.example/x");
        CommandResult result = program.run("ask", "What", "did", "it", "cost?", "--zone", "Asia/Tokyo");

        assertPrints(0, "From the lake itself, in step 2:\nThe total is 1", result);
        assertPrints(
                0,
                "small writes, and may be wrong:\n> It cost 120 euros [1], or 987[?] with tax [?].\n> Sources:",
                result);
        assertPrints(0, "[?] No tool returned", result);
        assertPrints(0, "[!] The lake removed a link", result);
        assertPrints(0, "\nSources:\n[1] 2019-05-03 · ", result);
        assertFalse(result.out().matches("(?s).*([\\p{Cc}&&[^\\n]]|evil\\.example).*"), result::out);
        for (String line : List.of("server is busy", "Step 1: search {\"query\":\"hotel\"}", "Step 3 failed: ")) {
            assertTrue(result.err().contains(line), result::err);
        }
        assertTrue(model.requests().getFirst().contains("Asia/Tokyo"));
        assertTrue(model.requests().getFirst().contains("What did it cost?"));
        String id = result.out().replaceFirst("(?s).*\n    ID (\\S+).*", "$1");
        assertPrints(0, "The hotel room costs 120 euros.", program.run("search", "--show", id));
    }

    @Test
    void printsOneJsonObjectForAReplyAndForAFault() {
        allowMail();
        model.call("answer_question", "{\"operation\":\"count\",\"subject\":\"contact\",\"channel\":\"email\"}");
        model.say("You have one email.");
        CommandResult replied = program.run("ask", "--json", "How many emails?");
        assertEquals(1, replied.out().lines().count(), replied::out);
        assertEquals("You have one email.", replied.json().getString("text"));

        model.fail(401, "{}");
        CommandResult failed = program.run("ask", "--json", "How many emails?");
        assertPrints(1, "key", failed);
        assertEquals(1, new JsonObject(failed.out()).getInteger("exitCode"));
    }

    @Test
    void endingTheCommandCancelsTheQuestion() {
        allowMail();
        var pause = model.sayAndPause("Half a ", "sentence.");
        Process process = program.begin("ask", "Why?");
        pause.awaitReached();
        process.destroy();
        pause.awaitDisconnect();
    }

    private void allowMail() {
        var client = new AskClient(lake.client);
        JsonObject status = client.setModel(JsonObject.of("url", model.url(), "model", "small"));
        client.allow(status.getJsonObject("model"), List.of("mail"));
    }

    private CommandResult set(String name, String... options) {
        return program.run(Stream.concat(Stream.of("llm", "set", model.url(), "--model", name), Stream.of(options))
                .toArray(String[]::new));
    }
}
