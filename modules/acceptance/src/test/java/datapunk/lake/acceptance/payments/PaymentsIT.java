package datapunk.lake.acceptance.payments;

import static datapunk.lake.acceptance.support.ApiAccount.list;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The list and totals of payments, and their amounts on a day, in search and through MCP. */
@Tag("smoke")
class PaymentsIT {
    private static final String[] SUM = {"currency", "moneyIn", "moneyOut", "net", "count", "pending"};

    private static LakeUnderTest lake;
    private static ApiAccount user;
    private static ApiAccount key;

    @BeforeAll
    static void fill(@TempDir Path folder) throws IOException {
        Path files = SmallStatements.writeStatements(folder);
        // The user was in Tokyo, which must not move a booking day.
        Files.writeString(files.resolve("track.csv"), """
                time,latitude,longitude
                2024-04-01T03:00:00Z,35.68,139.76
                2024-04-02T03:00:00Z,35.68,139.76
                """);
        lake = PackageLake.newAccount();
        lake.load(files);
        user = new ApiAccount(lake, lake.key());
        key = user.createKey(List.of("money"));
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static List<String> listMonths(String query) {
        return key.get("/api/payments?" + query).getJsonObject("totals").getJsonArray("months").stream()
                .map(JsonObject.class::cast)
                .flatMap(month ->
                        list(month, "currencies", SUM).stream().map(sum -> month.getString("month") + " " + sum))
                .toList();
    }

    @Test
    void totalsAreExactAndLeaveOutPendingPayments() {
        assertEquals(
                List.of(
                        "2024-04 EUR 90071992547409.93 -1240.96 90071992546168.97 4 0",
                        "2024-04 CHF 0.00 -7.40 -7.40 1 1",
                        "2024-03 EUR 2100.00 -0.10 2099.90 2 0"),
                listMonths(""));
        JsonObject totals = key.get("/api/payments").getJsonObject("totals");
        assertEquals(
                List.of("EUR 90071992549509.93 -1241.06 90071992548268.87 6 0", "CHF 0.00 -7.40 -7.40 1 1"),
                list(totals, "currencies", SUM));
    }

    @Test
    void totalsFollowTheFilters() {
        assertEquals(List.of("2024-04 EUR 0.00 -6.40 -6.40 2 0"), listMonths("q=rolls"));
        assertEquals(List.of("2024-04 CHF 0.00 -7.40 -7.40 1 1"), listMonths("currency=chf"));
        assertEquals(listMonths("currency=CHF"), listMonths("account=Revolut"));
        assertEquals(
                List.of("2024-04 EUR 0.00 -6.40 -6.40 2 0", "2024-03 EUR 0.00 -0.10 -0.10 1 0"),
                listMonths("from=2024-03-29&to=2024-04-02"));
        assertEquals(
                JsonArray.of("Revolut", "•••3000"),
                key.get("/api/payments?q=nothing").getJsonObject("totals").getJsonArray("accounts"));
    }

    @Test
    void pagesFollowTheBookingDays() {
        List<String> all = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonObject page = key.get("/api/payments?limit=5&after=" + after);
            assertEquals(after.isEmpty(), page.containsKey("totals"));
            all.addAll(list(page, "payments", "bookedOn", "amount", "status"));
            after = page.getString("next");
        }
        assertEquals(
                List.of(
                        "2024-04-07 -12.00 pending",
                        "2024-04-05 90071992547409.93 booked",
                        "2024-04-03 -7.40 booked",
                        "2024-04-02 -1234.56 booked",
                        "2024-04-01 -3.20 booked",
                        "2024-04-01 -3.20 booked",
                        "2024-03-31 -0.10 booked",
                        "2024-03-28 2100.00 booked"),
                all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            MÜLLER rent    ; -1234.56
            muller         ; -1234.56
            bäckerei       ; -3.20 -3.20
            cafe           ; -7.40
            (50%           ; -0.10
            =cmd|calc      ; -0.10
            1234.56        ; -1234.56
            -1.234,56      ; -1234.56
            1,234          ; -1234.56
            €3,2           ; -3.20 -3.20
            12             ; -12.00
            +2100          ; 2100.00
            -2100          ; ''
            234.56         ; ''
            .* [a-z] \\    ; ''
            rent salary    ; ''
            """)
    void aSearchFindsWordsAndAmounts(String query, String amounts) {
        JsonObject found = key.get("/api/payments?q=" + URLEncoder.encode(query, UTF_8));
        assertEquals(amounts, String.join(" ", list(found, "payments", "amount")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from=2024-02-30", "from=2024-04-02&to=2024-04-02", "limit=0", "month=2024-04"})
    void invalidParametersAreRefused(String query) {
        assertEquals("parameter-malformed", problem(400, key.send("GET", "/api/payments?" + query, "")));
    }

    @Test
    void anInvalidCursorIsRefused() {
        assertEquals("cursor-unknown", problem(400, key.send("GET", "/api/payments?after=x", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pacific/Pago_Pago", "UTC", "Pacific/Kiritimati"})
    void aPaymentWithoutATimeIsOnItsBookingDayInEveryZone(String zone) {
        var start = LocalDate.parse("2024-04-02").atStartOfDay(ZoneId.of(zone));
        JsonObject day = user.get("/api/entries?from=%s&to=%s&zone=%s"
                .formatted(start.toInstant(), start.plusDays(1).toInstant(), zone));
        assertEquals(List.of("Hausverwaltung Müller true"), list(day, "entries", "title", "wholeDay"));
        assertEquals(
                JsonObject.of("amount", "-1234.56", "currency", "EUR", "status", "booked"),
                day.getJsonArray("entries").getJsonObject(0).getJsonObject("payment"));

        String id = list(key.get("/api/payments?q=rent"), "payments", "id").getFirst();
        assertEquals(
                start.toInstant().toEpochMilli(),
                user.get("/api/entries/" + id + "?zone=" + zone).getLong("start"));
        assertEquals(List.of("2024-04-02"), list(user.get("/api/search?q=rent&zone=" + zone), "results", "date"));
        JsonObject told = key.callTool("get_day", "{'date':'2024-04-02','zone':'" + zone + "'}")
                .getJsonObject("structuredContent");
        assertEquals(
                List.of("2024-04-02 null -1234.56 EUR"),
                list(told, "items", "date", "last_date", "amount", "currency"));
    }

    @Test
    void searchAndItsToolsHaveTheAmounts() {
        assertEquals(8, key.get("/api/search?q=kind:money").getInteger("total"));
        assertEquals(List.of("Hausverwaltung Müller"), list(key.get("/api/search?q=1234.56"), "results", "title"));
        var pending = JsonObject.of("amount", "-12.00", "currency", "CHF", "status", "pending");
        JsonObject hit = key.get("/api/search?q=museo").getJsonArray("results").getJsonObject(0);
        assertEquals(pending, hit.getJsonObject("payment"));
        assertEquals(
                pending, key.get("/api/search/record?id=" + hit.getString("id")).getJsonObject("payment"));

        JsonObject found =
                key.callTool("search", "{'query':'museo','kinds':['money']}").getJsonObject("structuredContent");
        assertEquals(List.of("-12.00 CHF pending"), list(found, "results", "amount", "currency", "status"));
        JsonObject record = key.callTool("get_record", "{'id':'" + hit.getString("id") + "'}");
        assertEquals("-12.00", record.getJsonObject("structuredContent").getString("amount"));
    }

    @Test
    void aCsvExportHasAmountsAsNumbersAndFormulasAsText() {
        List<String> lines = user.send("GET", "/api/export?kind=money&format=csv", "")
                .body()
                .lines()
                .toList();
        assertTrue(lines.getFirst().endsWith(",attributes,booked_on,amount,currency,status,account"), lines::getFirst);
        String gym =
                lines.stream().filter(line -> line.contains("Gym")).findAny().orElseThrow();
        assertTrue(gym.contains(",'=cmd|calc,") && gym.endsWith(",2024-03-31,-0.10,EUR,booked,•••3000"), gym);
        assertFalse(
                user.send("GET", "/api/export?kind=items&format=csv", "").body().contains("booked_on"));
    }
}
