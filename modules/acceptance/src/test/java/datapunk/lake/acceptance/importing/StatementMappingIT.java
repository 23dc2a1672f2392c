package datapunk.lake.acceptance.importing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table whose columns are not certain becomes payments once the user has confirmed what they mean. */
class StatementMappingIT extends BrowserTestCase {
    private static final String HEADER = "Date,Description,Amount\n";
    private static final String APRIL = HEADER
            + "2024-04-02,Corner Coffee,3.20\n2024-04-02,Corner Coffee,3.20\n2024-04-09,Refund for boots,-80.00\n";
    private static final String MAY = HEADER + "2024-04-09,Refund for boots,-80.00\n2024-05-01,<b>Ferry</b>,12.00\n";
    private static final String COLUMNS = "columns=booked%3DDate%3Bdebit%3DAmount%3Btext%3DDescription";

    @TempDir
    private Path folder;

    StatementMappingIT() {
        super(With.TOKEN);
    }

    private static List<String> listAmounts(LakeHttp http) {
        http.lake().settle();
        return EditClient.objects(http.json("/api/payments").getJsonArray("payments"))
                .map(payment -> payment.getString("amount") + " " + payment.getString("currency"))
                .toList();
    }

    private static List<String> listDocuments(LakeHttp http) {
        String documents = http.text("/api/shapes?kind=document");
        return Stream.of("card.csv", "download", "may.csv", "plans.txt")
                .filter(documents::contains)
                .toList();
    }

    private static JsonObject reread(LakeHttp http, JsonObject ledger, String query) {
        var started = MemberLake.json(
                202, http.post("/api/imports/" + ledger.getString("id") + "/reread?" + query, new JsonObject()));
        return http.lake().awaitEnd(started.getString("id"));
    }

    private JsonObject upload(LakeHttp http, String name, String text) throws IOException {
        return http.upload(new LakeHttp.Upload(Files.writeString(folder.resolve(name), text)));
    }

    @Test
    void thePageProposesAMappingAndRemembersIt() throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.expecting("400").page.navigate(lake.link());
            session.awaitIdle().go("#/add").drop(Files.writeString(folder.resolve("card.csv"), APRIL));
            Locator form = session.byTestId("statement-mapping").first();
            assertThat(form).containsText("The file has 3 payments.");
            assertThat(form).containsText("names no currency");
            form.getByLabel("Amount", new Locator.GetByLabelOptions().setExact(true))
                    .selectOption("debit");
            Locator currency = form.getByLabel("Currency", new Locator.GetByLabelOptions().setExact(true));
            currency.fill("Thaler");
            currency.blur();
            assertThat(form).containsText("Invalid currency");
            currency.fill("gbp");
            currency.blur();
            assertThat(form.locator("li").first()).containsText(Pattern.compile("Corner Coffee\\s*[-−]£3.20"));
            session.assertAccessible();
            session.screenshot("statement-mapping");
            session.button("Import as payments").click();
            session.page
                    .locator("[data-testid=ledger] h2")
                    .getByText("3 payments")
                    .waitFor();
        }
        var http = new LakeHttp(lake);

        JsonObject next = upload(http, "download (2).csv", MAY);

        assertTrue(next.encode().contains("The options of an earlier file with the same header were used."));
        assertEquals(List.of("-12.00 GBP", "80.00 GBP", "-3.20 GBP", "-3.20 GBP"), listAmounts(http));
        assertEquals(List.of(), listDocuments(http));
    }

    @Test
    void aTableInAnArchiveStopsBeingADocument() throws Exception {
        try (LakeUnderTest own = PackageLake.newAccount()) {
            var http = new LakeHttp(own);
            JsonObject older = http.upload(new LakeHttp.Upload(Takeout.zip(folder.resolve("old.zip"), "may.csv", MAY)));
            JsonObject ledger = http.upload(new LakeHttp.Upload(
                    Takeout.zip(folder.resolve("a.zip"), "bank/card.csv", APRIL, "plans.txt", "Paint the shed")));
            assertEquals(
                    "a.zip!/bank/card.csv",
                    ledger.getJsonArray("possibleStatements").getJsonObject(0).getString("path"));
            own.settle();
            assertEquals(List.of("card.csv", "may.csv", "plans.txt"), listDocuments(http));
            String preview = "/api/imports/" + ledger.getString("id") + "/statement?path=a.zip!/";
            assertEquals(
                    "-3.20",
                    http.json(preview + "bank/card.csv&" + COLUMNS)
                            .getJsonArray("rows")
                            .getJsonObject(0)
                            .getString("amount"));
            assertEquals(400, http.send(own.request(preview + "plans.txt")).statusCode());
            ledger = reread(http, ledger, COLUMNS.replace("Amount", "Sum"));
            assertTrue(ledger.getString("message").contains("--columns had no effect"));

            ledger = reread(http, ledger, COLUMNS + "&currency=EUR&path=a.zip!/bank/card.csv");
            reread(http, older, "");

            assertFalse(ledger.containsKey("possibleStatements"));
            assertEquals(List.of("-12.00 EUR", "80.00 EUR", "-3.20 EUR", "-3.20 EUR"), listAmounts(http));
            assertEquals(List.of("plans.txt"), listDocuments(http));
        }
    }

    @Test
    void aFileKeepsItsOwnOptionsAlsoWithoutAHeader() throws Exception {
        try (LakeUnderTest own = PackageLake.newAccount()) {
            var http = new LakeHttp(own);
            JsonObject bare = reread(
                    http,
                    upload(http, "bare.csv", "2024-03-01,Tram,-1.50\n"),
                    "columns=booked%3D%231%3Bamount%3D%233&currency=CHF");
            JsonObject april = reread(http, upload(http, "april.csv", APRIL), COLUMNS + "&currency=EUR");
            reread(http, upload(http, "may.csv", MAY), "currency=USD");

            reread(http, april, "");
            assertEquals(
                    "bank-csv",
                    reread(http, bare, "")
                            .getJsonArray("files")
                            .getJsonObject(0)
                            .getString("format"));

            assertEquals(
                    List.of("-1.50 CHF", "-12.00 USD", "-3.20 EUR", "-3.20 EUR", "80.00 EUR", "80.00 USD"),
                    listAmounts(http).stream().sorted().toList());
        }
    }
}
