package datapunk.lake.acceptance.bookings;

import static datapunk.lake.acceptance.bookings.BookingEmails.CONFIRMATION;
import static datapunk.lake.acceptance.bookings.BookingEmails.SAMPLES;
import static datapunk.lake.acceptance.bookings.BookingEmails.listRecords;
import static datapunk.lake.acceptance.bookings.BookingEmails.writeMailbox;
import static datapunk.lake.acceptance.support.ApiAccount.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys read bookings and orders only with their groups. */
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

    private static Path writeTransactions(Path folder) throws IOException {
        return Files.writeString(folder.resolve("transactions.csv"), """
                Time,Transaction ID,Description,Product,Payment method,Status,Amount
                2024-03-02T08:00:00Z,GPA.1,Chess app,Google Play,Visa,Complete,€3.99
                """);
    }

    @Test
    void eachGroupHasItsOwnRecords(@TempDir Path folder) throws IOException {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var user = new ApiAccount(lake, lake.key());
            Path google = writeTransactions(folder);
            lake.load(google);
            assertEquals(
                    3,
                    readAll(user.createKey(List.of("money"))).stream()
                            .filter(response -> response.contains("Chess app"))
                            .count());
            lake.load(writeMailbox(folder, CONFIRMATION));
            ApiAccount places = user.createKey(List.of("places"));
            JsonObject years = places.callTool("get_statistics", "{'periods':true}");
            lake.load(SAMPLES.resolve("amazon-orders.csv"));

            assertFalse(years.encode().contains("2024"), "the year of an email or a purchase");
            assertEquals(years, places.callTool("get_statistics", "{'periods':true}"));
            assertEquals(List.of("amazon", "google.pay", "mail.orders"), listSources(user.createKey(List.of("money"))));
            assertEquals(List.of("mail.bookings"), listSources(user.createKey(List.of("bookings"))));
            assertEquals(List.of("mail"), listSources(user.createKey(List.of("mail", "places"))));
            assertFalse(readAll(user.createKey(List.of("web"))).toString().contains("Chess"));
            assertEquals(
                    0,
                    user.send("GET", "/api/export?kind=web", "").body().lines().count());
            assertEquals(
                    6,
                    user.send("GET", "/api/export?kind=money", "")
                            .body()
                            .lines()
                            .count());

            lake.client.remove("web", Optional.empty());
            assertEquals(6, listRecords(user, "purchase").size());
            lake.client.remove("money", Optional.empty());
            assertEquals(List.of(), listRecords(user, "purchase"));
        }
    }

    /** The migration gives these codes to the imports that left out {@code web} or {@code money}. */
    @ParameterizedTest
    @CsvSource({"'{app_use,google_purchase}', web, amazon", "'{other_purchase,payment}', money, google.pay"})
    void aStoredChoiceLeavesOutTheSamePurchases(String without, String name, String kept, @TempDir Path folder)
            throws IOException {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var user = new ApiAccount(lake, lake.key());
            List<Path> files = List.of(
                    writeTransactions(folder),
                    SAMPLES.resolve("amazon-orders.csv").toAbsolutePath());
            String id = lake.client.startImport(files, List.of("money"), Map.of());
            lake.awaitEnd(id);
            lake.database().execute("update import set without = '%s' where id = '%s'".formatted(without, id));

            JsonObject again = lake.awaitEnd(lake.client.reread(id, false, List.of()));
            assertEquals(JsonArray.of(name), again.getJsonArray("without"));
            assertEquals(List.of(kept), listSources(user));

            lake.awaitEnd(lake.client.reread(again.getString("id"), false, List.of(name)));
            assertEquals(List.of("amazon", "google.pay"), listSources(user));
        }
    }
}
