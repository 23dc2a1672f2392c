package datapunk.lake.acceptance.answers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Chromium;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Year;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo's six questions after a start, while every reply of the database takes five seconds. */
@Tag("slow")
class SlowDatabaseIT extends BrowserTestCase {
    private static final Duration DELAY = Duration.ofSeconds(5);
    private static final Pattern PRINTED =
            Pattern.compile("The days behind it|Passages that may|is late|took too long");
    private static final Pattern RETURNED =
            Pattern.compile("\"(answer|quotes)\":|\"(reason|code)\":\"late\"|took too long");

    private BreakingProxy proxy;

    @Override
    @BeforeAll
    protected void startLake(@TempDir Path data) {
        Chromium.shared();
        TestDatabase direct = LakeUnderTest.newDatabase();
        try {
            proxy = new BreakingProxy(direct.port());
            SampleTakeout.writeDemo(
                    Files.createDirectory(data.resolve("sample")).resolve("eleven-years.zip"),
                    SamplePeriod.ofYears(Year.of(2025), Year.of(2025)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var slow = new TestDatabase("127.0.0.1", proxy.port(), direct.name(), direct.user(), direct.password());
        lake = LakeUnderTest.withSettings(slow, data, Map.of("LAKE_OPEN", "true"));
        lake.awaitEnd(lake.client.startSample());
        lake.settle();
    }

    @Override
    @AfterAll
    protected void stopLake() {
        super.stopLake();
        try {
            if (proxy != null) {
                proxy.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void eachQuestionIsAnsweredOrSaysThatItIsLate() {
        List<String> questions = lake.client.suggestQuestions();
        assertEquals(6, questions.size());
        lake.close();
        lake.start();
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            questions.forEach(question -> ask(question, program));
        }
    }

    private void ask(String question, LakeProgram program) {
        BrowserSession tab = open(Screen.PHONE).expecting("503").go("#/search");
        proxy.delayResponses(DELAY);
        var printed = CompletableFuture.supplyAsync(() -> program.run("search", question), Thread::startVirtualThread);
        var returned = CompletableFuture.supplyAsync(() -> callTool(question), Thread::startVirtualThread);
        tab.page.locator("input[type=search]:visible").fill(question);
        assertThat(tab.byTestId("search-late")).isVisible();

        String text = printed.join().out() + printed.join().err();
        assertTrue(PRINTED.matcher(text).find(), text);
        assertTrue(RETURNED.matcher(returned.join()).find(), returned::join);

        proxy.delayResponses(Duration.ZERO);
        Locator passages = tab.byTestId("quotes");
        assertThat(tab.byTestId("answer-sentence")
                        .filter(new Locator.FilterOptions().setHasNotText("Calculating"))
                        .or(passages))
                .isVisible();
        tab.close();
    }

    private String callTool(String question) {
        JsonObject call = JsonObject.of("name", "search", "arguments", JsonObject.of("query", question));
        return new LakeHttp(lake)
                .post("/mcp", JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call))
                .body();
    }
}
