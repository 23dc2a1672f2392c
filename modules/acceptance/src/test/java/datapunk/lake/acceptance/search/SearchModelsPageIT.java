package datapunk.lake.acceptance.search;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.TestModelHub;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The suggestion of the multilingual model, and its download from a server that has the wrong files. */
class SearchModelsPageIT extends BrowserTestCase {
    private static final String EMAIL = """
            From maren@example.org Mon Jan  1 00:00:00 2018
            Message-ID: <%1$d@example.org>
            From: maren@example.org
            Date: 14 Jan 2019 08:00:00 +0100
            Subject: Rechnung %1$d

            Ich habe die Rechnung noch nicht bezahlt, weil wir mit den Kindern auf dem Land sind.

            """;

    private final TestModelHub hub = new TestModelHub();

    SearchModelsPageIT() throws IOException {
        super(With.SEARCH_BY_MEANING);
        settings.put("HF_ENDPOINT", hub.url());
    }

    @Test
    void theSuggestedModelIsDownloadedOnlyOnRequestAndCanBeDeclined(@TempDir Path folder) throws IOException {
        load(Files.writeString(
                folder.resolve("mail.mbox"),
                IntStream.range(0, 20).mapToObj(EMAIL::formatted).collect(Collectors.joining())));
        hub.files.putAll(Map.of("tokenizer.json", new byte[1], "model.safetensors", new byte[1]));
        hub.gate = new CompletableFuture<>();
        try (hub;
                BrowserSession session = open(Screen.DESKTOP).go("#/search")) {
            Locator suggestion = session.byTestId("model-suggestion");
            Locator model = session.byTestId("model-multilingual");
            suggestion.getByText("Open settings").click();
            assertThat(model).isInViewport();
            assertThat(model).containsText(Pattern.compile("480.MB.*more memory.*Hugging Face"));
            model.getByText("languages").press("Enter");
            assertThat(model).containsText("German");
            assertEquals(List.of(), hub.requests);

            session.button("Download and use").press("Enter");
            assertThat(model).isFocused();
            session.page.reload();
            assertThat(model).containsText("0 B of 480 MB");
            session.checkPage("search-model-download");
            hub.gate.complete(true);
            assertThat(model).containsText("The model could not be added.");
            assertThat(session.byTestId("model-bundled")).containsText("In use");

            hub.gate = new CompletableFuture<>();
            session.button("Try again").click();
            assertThat(model).containsText("Downloading…");
            session.button("Cancel").click();
            assertThat(model).containsText("Download and use");

            session.go("#/search").button("No thanks").click();
            assertThat(suggestion).hasCount(0);
            String models = session.page
                    .waitForResponse("**/api/search/models", session.page::reload)
                    .text();
            assertFalse(new JsonObject(models).getBoolean("suggested"), models);
        }
    }
}
