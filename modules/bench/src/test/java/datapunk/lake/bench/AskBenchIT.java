package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** A run of {@code ask} on the real jar, with a scripted model that earns each verdict. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class AskBenchIT {
    private final AskBench bench = new AskBench();
    private final StringWriter errors = new StringWriter();

    @BeforeEach
    void nameTheJar() {
        System.setProperty("lake.flags", "-XX:+UseSerialGC --enable-native-access=ALL-UNNAMED");
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
    }

    @Test
    void countsEachVerdictBesideThoseOfTheParser() {
        try (var model = new ScriptedModel()) {
            model.passTest();
            model.say("You took 12 steps.");
            model.call("search", "{\"query\":\"spider\"}");
            model.queue(request -> ScriptedModel.text(request.contains("Bert") ? "Bert [r1]." : "Nobody."));
            model.say("NO_ANSWER");
            model.fail(400, "{}");
            model.say("NO_ANSWER");
            model.say("It is NL1234567.");
            assertEquals(0, run("--url", model.url(), "--model", "scripted", "--questions", "5,15,16,17,33,34"));
        }
        assertEquals(createCounts(1, 1, 1, 1), bench.result.getJsonObject("model_answerable"));
        assertEquals(createCounts(0, 1, 1, 0), bench.result.getJsonObject("model_unanswerable"));
        assertEquals(
                "right", bench.result.getJsonArray("questions").getJsonObject(0).getString("parser"));
        assertEquals(createCounts(0, 0, 2, 0), bench.result.getJsonObject("parser_unanswerable"));
        assertTrue(bench.result.getDouble("median_tokens") > 1000);
    }

    @Test
    void saysWhatItNeeds() {
        assertEquals(2, run());
        assertTrue(errors.toString().contains("It needs an OpenAI-compatible server"), errors::toString);
        try (var model = new ScriptedModel()) {
            model.fail(401, "{}");
            assertEquals(2, run("--url", model.url(), "--model", "scripted"));
        }
        assertTrue(errors.toString().contains("Cannot use the model."), errors::toString);
    }

    private int run(String... arguments) {
        return new CommandLine(bench).setErr(new PrintWriter(errors)).execute(arguments);
    }

    private static JsonObject createCounts(int right, int wrong, int declined, int error) {
        return JsonObject.of("right", right, "wrong", wrong, "declined", declined, "error", error);
    }
}
