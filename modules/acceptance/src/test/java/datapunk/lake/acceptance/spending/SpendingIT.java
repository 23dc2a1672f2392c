package datapunk.lake.acceptance.spending;

import static datapunk.lake.acceptance.support.ApiAccount.list;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.JapanTrip;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spending and the links of payments, through the API. */
@Tag("smoke")
class SpendingIT {
    private static final String APRIL = "/api/spending?from=2024-04-01&to=2024-05-01";
    private static final String TRIP = "/api/spending?from=2024-04-10&to=2024-04-18&trip=true";

    private static LakeUnderTest lake;
    private static ApiAccount user;

    @BeforeAll
    static void fill(@TempDir Path folder) throws IOException {
        lake = PackageLake.newAccount();
        user = new ApiAccount(lake, lake.key());
        JapanTrip.load(lake, folder);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @Test
    void itEqualsTheSumOfThePlanInEachMonth(@TempDir Path folder) throws IOException {
        var statements = new GeneratedStatements(1);
        try (LakeUnderTest other = PackageLake.newAccount()) {
            other.load(statements.write(folder));
            var account = new ApiAccount(other, other.key());
            statements.spent.forEach((month, cents) -> assertEquals(
                    List.of(GeneratedStatements.format(cents) + " EUR"),
                    addUp(
                            account,
                            "/api/spending?from=" + month.atDay(1) + "&to="
                                    + month.plusMonths(1).atDay(1)),
                    month.toString()));
            assertEquals(
                    404,
                    account.send("GET", "/api/payments/" + findId("radhaus") + "/links", "")
                            .statusCode());
        }
    }

    @Test
    void onlyCardAndCashPaymentsInPersonHaveAPlace() {
        assertEquals(
                List.of(
                                "TEA HOUSE 30.00 JP null",
                                "HOTEL KAMO 300.00 JP Hotel Kamo",
                                "Lawson 650 JP Station Inn",
                                "Late Shop 5.00 DE Place in Leipzig",
                                "AMZN Mktp DE 25.00",
                                "RAMEN ICHI 7.50 JP null",
                                "Hausverwaltung 850.00",
                                "CORNER MARKET 0042 30.00 DE Corner Market",
                                "RADHAUS 49.90 DE null",
                                "NIPPON AIR 900.00",
                                "CORNER MARKET 0042 20.00 DE Corner Market")
                        .stream()
                        .sorted()
                        .toList(),
                user.get(APRIL).getJsonArray("expenses").stream()
                        .map(JsonObject.class::cast)
                        .map(one -> one.getString("counterparty") + " " + one.getString("amount")
                                + (one.getValue("place") instanceof JsonObject place
                                        ? " " + place.getString("countryCode") + " " + place.getString("name")
                                        : ""))
                        .sorted()
                        .toList());
        assertEquals(List.of("337.50 EUR", "650 JPY"), addUp(user, TRIP));
        assertEquals(addUp(user, TRIP), askAboutTrip());
        assertEquals(2, user.get(TRIP).getInteger("withoutPlace"));
        String market = readLinks(user, "corner").getJsonObject("place").getString("id");
        assertEquals(List.of("50.00 EUR"), addUp(user, "/api/spending?place=" + market));
    }

    @Test
    void aReceiptIsTheOnlyCandidateThatTheKeyMayRead() {
        assertEquals("booking QX7T2M", describeReceipt(user, "nippon"));
        assertEquals("message null", describeReceipt(user, "radhaus"));
        assertEquals("", describeReceipt(user, "ramen"));
        ApiAccount money = user.createKey(List.of("money"));
        assertEquals("", describeReceipt(money, "nippon") + describeReceipt(money, "radhaus"));
        assertEquals("message null", describeReceipt(user.createKey(List.of("money", "mail")), "nippon"));
    }

    @Test
    void aKeyNeedsEachKindOfData() {
        ApiAccount money = user.createKey(List.of("money"));
        assertEquals(addUp(user, APRIL), addUp(money, APRIL));
        assertFalse((money.get(APRIL).encode() + readLinks(money, "kamo")).matches(".*(Japan|Kamo|Leipzig).*"));
        assertEquals("api-key-forbidden", problem(403, money.send("GET", TRIP, "")));
        assertEquals("api-key-forbidden", problem(403, money.send("GET", "/api/bookings", "")));
        ApiAccount bookings = user.createKey(List.of("bookings"));
        assertEquals("api-key-forbidden", problem(403, bookings.send("GET", APRIL, "")));
        assertEquals(
                List.of("QX7T2M 2024-04-10T06:15 null"),
                list(
                        bookings.get("/api/bookings?from=2024-04-10&to=2024-04-18"),
                        "bookings",
                        "reference",
                        "localStart",
                        "email"));
    }

    @Test
    void eachLinkCanBeCorrectedAndUndone() {
        String flight = findId("nippon");
        List<String> undo = List.of(
                correct("link-payment", flight, "'link':'place','at':'2024-04-11T03:00:00Z'"),
                correct("link-payment", findId("late"), "'link':'place','at':'2024-04-11T03:00:00Z'"),
                correct("unlink-payment", findId("ramen"), "'link':'place'"),
                correct("unlink-payment", findId("tea+house"), "'link':'refund'"),
                correct("link-payment", findId("kamo"), "'link':'transfer'"),
                correct("unlink-payment", findId("radhaus"), "'link':'receipt'"));
        assertEquals(List.of("945.00 EUR", "650 JPY"), addUp(user, TRIP));
        assertEquals(addUp(user, TRIP), askAboutTrip());
        assertEquals("", describeReceipt(user, "radhaus"));
        assertEquals(List.of("transfer"), list(user.get("/api/payments?q=kamo"), "payments", "role"));
        undo.forEach(id -> assertEquals(
                204, user.send("DELETE", "/api/corrections/" + id, "").statusCode()));
        assertEquals(List.of("337.50 EUR", "650 JPY"), addUp(user, TRIP));
    }

    @Test
    void anImpossibleLinkIsRefused() {
        String flight = findId("nippon");
        String ramen = findId("ramen");
        for (String link : List.of(
                "'link':'transfer','other':'" + ramen + "'",
                "'link':'refund','other':'" + ramen + "'",
                "'link':'receipt','other':'" + ramen + "'",
                "'link':'place','at':'2020-01-01T00:00:00Z'")) {
            assertEquals("payment-link-invalid", problem(400, send("link-payment", flight, link)), link);
        }
        assertEquals("payment-unknown", problem(404, send("link-payment", "A".repeat(32), "'link':'transfer'")));
    }

    private static List<String> addUp(ApiAccount account, String path) {
        return list(account.get(path), "amounts", "amount", "currency");
    }

    private static List<String> askAboutTrip() {
        JsonObject found = user.get("/api/search?q=how+much+did+I+spend+on+my+trip+to+Japan");
        return list(found.getJsonObject("answer"), "amounts", "amount", "currency");
    }

    private static String findId(String words) {
        return list(user.get("/api/payments?q=" + words), "payments", "id").getFirst();
    }

    private static JsonObject readLinks(ApiAccount account, String words) {
        return account.get("/api/payments/" + findId(words) + "/links");
    }

    private static String describeReceipt(ApiAccount account, String words) {
        return readLinks(account, words).getValue("receipt") instanceof JsonObject receipt
                ? receipt.getString("kind") + " " + receipt.getString("reference")
                : "";
    }

    private static String correct(String kind, String payment, String fields) {
        return json(201, send(kind, payment, fields)).getJsonArray("ids").getString(0);
    }

    private static HttpResponse<String> send(String kind, String payment, String fields) {
        return user.send(
                "POST",
                "/api/corrections",
                "{'corrections':[{'kind':'%s','payment':'%s',%s}]}".formatted(kind, payment, fields));
    }
}
