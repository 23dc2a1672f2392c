package datapunk.lake.acceptance.bookings;

import static datapunk.lake.acceptance.bookings.BookingEmails.CONFIRMATION;
import static datapunk.lake.acceptance.bookings.BookingEmails.SAMPLES;
import static datapunk.lake.acceptance.bookings.BookingEmails.listRecords;
import static datapunk.lake.acceptance.bookings.BookingEmails.writeMailbox;
import static datapunk.lake.acceptance.support.ApiAccount.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys read bookings and orders only with their groups, and Google's purchases stay with {@code web}. */
class BookingPrivacyIT {
    private static final List<String> PATHS = List.of(
            "/api/search?kind=purchase",
            "/api/search?q=kind:web",
            "/api/search?q=kettle",
            "/api/search?q=KQ7M2P",
            "/api/search?from=2000-01-01");
    private static final Map<String, String> TOOLS = Map.of(
            "get_day", "{'date':'2024-03-01','days':14,'kinds':['purchase']}", "get_statistics", "{'periods':true}");

    private static List<String> readAll(ApiAccount key) {
        return Stream.concat(
                        PATHS.stream().map(path -> key.get(path).encode()),
                        TOOLS.entrySet().stream()
                                .map(tool -> key.callTool(tool.getKey(), tool.getValue())
                                        .encode()))
                .toList();
    }

    private static List<String> listSources(ApiAccount key) {
        return list(key.get("/api/search?from=2000-01-01"), "results", "source").stream()
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void eachGroupHasItsOwnRecords(@TempDir Path folder) throws IOException {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var user = new ApiAccount(lake, lake.key());
            Path google = Files.writeString(folder.resolve("transactions.csv"), """
                    Time,Transaction ID,Description,Product,Payment method,Status,Amount
                    2024-03-02T08:00:00Z,GPA.1,Chess app,Google Play,Visa,Complete,€3.99
                    """);
            lake.load(google);
            ApiAccount web = user.createKey(List.of("web"));
            List<String> before = readAll(web);
            assertEquals(
                    4,
                    before.stream()
                            .filter(response -> response.contains("Chess app"))
                            .count());
            lake.load(writeMailbox(folder, CONFIRMATION));
            ApiAccount places = user.createKey(List.of("places"));
            JsonObject years = places.callTool("get_statistics", "{'periods':true}");
            lake.load(SAMPLES.resolve("amazon-orders.csv"));

            assertTrue(years.encode().contains("2024"), years::encode);
            assertEquals(years, places.callTool("get_statistics", "{'periods':true}"));
            assertEquals(before, readAll(web));
            assertEquals(List.of("amazon", "mail.orders"), listSources(user.createKey(List.of("money"))));
            assertEquals(List.of("mail.bookings"), listSources(user.createKey(List.of("bookings"))));
            assertEquals(List.of("mail"), listSources(user.createKey(List.of("mail", "places"))));
            assertFalse(readAll(user.createKey(List.of("money"))).toString().contains("Chess"));
            assertEquals(
                    1,
                    user.send("GET", "/api/export?kind=web", "").body().lines().count());
            assertEquals(
                    5,
                    user.send("GET", "/api/export?kind=money", "")
                            .body()
                            .lines()
                            .count());

            lake.client.remove("money", Optional.empty());
            assertEquals(
                    List.of("3.99 EUR GPA.1"),
                    list(
                            JsonObject.of("all", new JsonArray(listRecords(user, "purchase"))),
                            "all",
                            "amount",
                            "currency",
                            "reference"));
            lake.client.remove("web", Optional.empty());
            lake.awaitEnd(lake.client.startImport(
                    List.of(google, SAMPLES.resolve("amazon-orders.csv").toAbsolutePath()), List.of("web"), Map.of()));
            assertEquals(4, listRecords(user, "purchase").size());
        }
    }
}
