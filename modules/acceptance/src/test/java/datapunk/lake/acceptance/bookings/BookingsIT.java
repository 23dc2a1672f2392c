package datapunk.lake.acceptance.bookings;

import static datapunk.lake.acceptance.bookings.BookingEmails.CANCELLATION;
import static datapunk.lake.acceptance.bookings.BookingEmails.CHANGE;
import static datapunk.lake.acceptance.bookings.BookingEmails.CONFIRMATION;
import static datapunk.lake.acceptance.bookings.BookingEmails.SAMPLES;
import static datapunk.lake.acceptance.bookings.BookingEmails.describe;
import static datapunk.lake.acceptance.bookings.BookingEmails.listRecords;
import static datapunk.lake.acceptance.bookings.BookingEmails.writeMailbox;
import static datapunk.lake.acceptance.support.ApiAccount.list;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The newest email about a booking counts, and its records go wherever it goes. */
@Tag("smoke")
@Tag("integrity")
class BookingsIT {
    private static final String OUT = "412 BRE – OPO 2024-05-04T10:10 ";
    private static final String CONFIRMED =
            OUT + "confirmed; 413 OPO – BRE 2024-05-07T14:00 confirmed; Extra bag confirmed";
    private static final String MOVED =
            OUT + "confirmed; NA 0413 OPO – BRE 2024-05-08T06:30 confirmed; Extra bag confirmed";
    private static final String CANCELLED = MOVED.replace("confirmed", "cancelled");

    @TempDir
    private Path folder;

    private LakeUnderTest lake;
    private ApiAccount user;

    @BeforeEach
    void start() {
        lake = PackageLake.newAccount();
        user = new ApiAccount(lake, lake.key());
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    private String load(String... emails) throws IOException {
        return lake.loadWithoutSettling(writeMailbox(folder, emails)).getString("id");
    }

    private String findEmail(String subject) {
        return computeId(listRecords(user, "message").stream()
                .filter(email -> email.getString("title").equals(subject))
                .findAny()
                .orElseThrow());
    }

    private static String computeId(JsonObject shape) {
        return new ItemId(shape.getInstant("start").toEpochMilli(), UUID.fromString(shape.getString("id"))).text();
    }

    private JsonObject change(String action, String id) {
        String more = action.equals("delete") ? ",'originals':'keep'" : "";
        return json(200, user.send("POST", "/api/items/" + action, "{'ids':['" + id + "']" + more + "}"));
    }

    @Test
    void theNewestEmailWinsWhateverTheOrderAndUndoBringsBackTheOlder() throws IOException {
        String cancellation = load(CANCELLATION);
        assertEquals("Nordair cancelled; Nordair cancelled", describe(user));
        String change = load(CHANGE);
        load(CONFIRMATION);
        assertEquals(CANCELLED, describe(user));
        assertEquals(2, user.get("/api/summary").getJsonObject("features").getInteger("booking"));
        lake.client.undo(cancellation);
        assertEquals(MOVED, describe(user));
        lake.client.undo(change);
        assertEquals(CONFIRMED, describe(user));
    }

    @Test
    void hidingOrDeletingAnEmailDoesTheSameToItsRecords() throws IOException {
        load(CONFIRMATION, CHANGE, CANCELLATION);
        String confirmation = listRecords(user, "booking").getFirst().getString("email");
        assertEquals(findEmail("Confirmation"), confirmation);
        String cancellation = findEmail("Cancellation");
        change("hide", cancellation);
        assertEquals(MOVED, describe(user));
        assertEquals(List.of("message Cancellation"), list(user.get("/api/items/removed"), "items", "kind", "title"));
        change("delete", findEmail("Change"));
        assertEquals(CONFIRMED, describe(user));
        change("restore", cancellation);
        change("hide", confirmation);
        load(CHANGE, CONFIRMATION);
        assertEquals("Nordair cancelled; Nordair cancelled", describe(user));
        change("restore", confirmation);
        assertEquals(CONFIRMED.replace("confirmed", "cancelled"), describe(user));
    }

    @Test
    void daySearchAndAssistantsShowTheWrittenTimeAndFollowACancellation() throws IOException {
        lake.load(writeMailbox(folder, CONFIRMATION));
        assertFalse(user.get("/api/search?q=BRE+kind:booking").encode().contains("cancelled"));
        lake.load(writeMailbox(folder, CANCELLATION));
        var order = new JsonObject("""
                {"bookingType": "flight", "localStart": "2024-05-04T10:10", "reference": "KQ7M2P", "amount": "240.00", "currency": "EUR"}""");
        JsonObject entry = user.get("/api/entries?from=2024-05-04&to=2024-05-05")
                .getJsonArray("entries")
                .getJsonObject(0);
        assertEquals("+02:00", entry.getString("zone"));
        JsonObject hit = user.get("/api/search?q=412+kind:booking")
                .getJsonArray("results")
                .getJsonObject(0);
        for (JsonObject shown : List.of(entry, hit, user.get("/api/search/record?id=" + entry.getString("id")))) {
            assertEquals(List.of(order, true), List.of(shown.getJsonObject("order"), shown.getBoolean("cancelled")));
        }
        JsonObject told = user.createKey(List.of("bookings"))
                .callTool("get_record", "{'id':'" + hit.getString("id") + "'}")
                .getJsonObject("structuredContent");
        assertEquals(told, told.copy().mergeIn(order).put("cancelled", true));
        String email = user.send("GET", "/api/mail/messages/" + findEmail("Confirmation") + "/original", "")
                .body();
        assertTrue(email.contains("Thank you."), email);
    }

    @Test
    void aHiddenBookingStaysHiddenInLaterEmails() throws IOException {
        load(CONFIRMATION);
        String flight = computeId(listRecords(user, "booking").getLast());
        change("hide", flight);
        load(CHANGE, CANCELLATION);
        assertEquals(OUT + "cancelled; Extra bag cancelled", describe(user));
        change("restore", flight);
        assertEquals(CANCELLED, describe(user));
    }

    @Test
    void emailsThatWereRemovedBeforeTheirMarkupWasReadGiveNothing() throws IOException {
        Path mailbox = writeMailbox(folder, CONFIRMATION, CHANGE, CANCELLATION);
        String id = lake.client.startImport(List.of(mailbox), List.of("bookings", "money"), Map.of());
        lake.awaitEnd(id);
        assertEquals("", describe(user));
        String change = findEmail("Change");
        change("hide", change);
        change("delete", findEmail("Cancellation"));
        lake.awaitEnd(lake.client.reread(id, false, List.of("bookings", "money")));
        assertEquals(CONFIRMED, describe(user));
        change("restore", change);
        assertEquals(MOVED, describe(user));
    }

    @Test
    void theyAreRemovedAndLeftOutWithMail() throws IOException {
        String id = load(CONFIRMATION);
        lake.client.remove("money", Optional.empty());
        assertEquals(2, listRecords(user, "booking").size());
        lake.client.remove("mail", Optional.empty());
        assertEquals("", describe(user));
        assertEquals(4, lake.awaitEnd(id).getInteger("rejected"));
        id = lake.awaitEnd(lake.client.reread(id, false, List.of("money"))).getString("id");
        assertEquals("", describe(user));
        lake.awaitEnd(lake.client.reread(id, false, List.of("mail")));
        assertEquals(CONFIRMED, describe(user));
    }

    @Test
    void anExportKeepsVersionsAndMarks() throws Exception {
        load(CONFIRMATION, CHANGE, CANCELLATION);
        String change = findEmail("Change");
        change("hide", change);
        String shown = describe(user);
        String csv =
                user.send("GET", "/api/export?kind=bookings&format=csv", "").body();
        assertTrue(csv.contains("flight,2024-05-07T14:00,,240.00,EUR,cancelled,KQ7M2P,Nordair"), csv);
        Path zip = ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
        lake.switchToNewAccount();
        user = new ApiAccount(lake, lake.key());
        new LakeHttp(lake)
                .upload(new LakeHttp.Upload(zip), new LakeHttp.Upload(writeMailbox(folder, CONFIRMATION, CHANGE)));
        assertEquals(shown, describe(user));
        change("restore", change);
        change("delete", findEmail("Cancellation"));
        assertEquals(MOVED, describe(user));
    }

    @Test
    void aPassIsOneBookingAndGivesWayToMarkup() throws IOException {
        Path pass = SAMPLES.resolve("pkpass.pkpass");
        String passed = "NA 412 BRE – OPO 2024-05-04T09:40 confirmed";
        load("""
                From: Nordair <booking@nordair.example>
                Subject: Pass
                Date: 3 May 2024 10:00:00 +0200
                Content-Type: application/vnd.apple.pkpass
                Content-Transfer-Encoding: base64

                """ + Base64.getMimeEncoder().encodeToString(Files.readAllBytes(pass)) + "\n");
        assertEquals(passed, describe(user));
        String email = findEmail("Pass");
        change("hide", email);
        assertEquals("", describe(user));
        change("restore", email);
        lake.loadWithoutSettling(pass);
        assertEquals(
                JsonObject.of("booking", 1, "message", 1),
                user.get("/api/summary").getJsonObject("features"));
        load(CONFIRMATION);
        assertEquals(CONFIRMED, describe(user));
        change("delete", computeId(listRecords(user, "booking").getFirst()));
        assertEquals(CONFIRMED.replace(OUT + "confirmed; ", ""), describe(user));
    }

    @Test
    void aSelectionTakesTheNewestVersionAndLeavesWhatWasUnticked() throws IOException {
        lake.load(writeMailbox(folder, CONFIRMATION));
        String flight = select("{'search':{'q':'413','kind':'booking'}}");
        String emails = select("{'search':{'kind':'message'},'exceptKinds':['booking']}");
        load(CHANGE);
        delete(flight);
        assertEquals(OUT + "confirmed; Extra bag confirmed", describe(user));
        delete(emails);
        load(CONFIRMATION, CANCELLATION);
        assertEquals(OUT + "cancelled; Nordair cancelled", describe(user));
    }

    @Test
    void aBookingThatOutlivesItsEmailSurvivesEachReReadAndGoesWithItsImport() throws IOException {
        String id = load(CONFIRMATION, CHANGE);
        lake.settle();
        String email = findEmail("Confirmation");
        delete(select("{'search':{'q':'Confirmation','kind':'message'},'exceptKinds':['booking','purchase']}"));
        lake.settle();
        for (boolean isTakenBack : List.of(false, true)) {
            if (isTakenBack) {
                change("restore", email); // The email stays away until its file is imported again.
            }
            lake.database().execute("update reading set reader_version = 0 where shard_key = " + lake.readAccountId());
            String again = lake.client.reread(id, false, List.of());
            lake.awaitEnd(again);
            lake.settle();
            assertEquals(JsonArray.of(), lake.client.rereadable().getJsonArray("imports"), "nothing needs the user");
            assertEquals(MOVED, describe(user));
            id = again;
        }
        lake.client.undo(id);
        assertEquals("", describe(user));
    }

    private String select(String request) {
        return "/api/selections/"
                + json(201, user.send("POST", "/api/selections", request)).getString("id");
    }

    private void delete(String selection) {
        json(202, user.send("POST", selection + "/delete", ""));
        Await.until(
                "the deletion has ended",
                () -> user.get(selection).getString("status").equals("done"));
    }

    /** The rides are spread over all times of day, because the query cuts time into slots. */
    @Test
    void aPassGivesWayToMarkupOfItsRouteWithinFourteenHours() throws IOException {
        int[] offsets = {-841, -840, -300, 0, 300, 840, 841};
        List<String> emails = new ArrayList<>();
        for (int ride = 0; ride < 10 * offsets.length; ride++) {
            Instant start = Instant.parse("2024-01-01T00:00:00Z").plus(Duration.ofMinutes(4441L * ride));
            emails.add(writeTicket(ride, start, start.plus(Duration.ofMinutes(offsets[ride % offsets.length]))));
        }
        load(emails.toArray(String[]::new));
        assertEquals(70 + 20, user.get("/api/bookings").getInteger("total"));
    }

    private static String writeTicket(int number, Instant start, Instant startOfPass) throws IOException {
        var pass = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(pass)) {
            zip.putNextEntry(new ZipEntry("pass.json"));
            zip.write("""
                    {"formatVersion": 1, "passTypeIdentifier": "rail", "serialNumber": "%d", "relevantDate": "%s",
                     "boardingPass": {"transitType": "PKTransitTypeTrain"},
                     "semantics": {"departureStationName": "Ulm", "destinationStationName": "Kiel"}}
                    """.formatted(number, startOfPass).getBytes(StandardCharsets.UTF_8));
        }
        return """
                Subject: Ticket %1$d
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: text/html

                <script type="application/ld+json">{"@type": "TrainReservation", "reservationNumber": "RAIL%1$d",
                "reservationFor": {"departureTime": "%2$s", "departureStation": {"name": "Ulm"},
                "arrivalStation": {"name": "Kiel"}}, "@context": "http://schema.org"}</script>
                --b
                Content-Type: application/vnd.apple.pkpass
                Content-Transfer-Encoding: base64

                %3$s
                --b--
                """.formatted(number, start, Base64.getMimeEncoder().encodeToString(pass.toByteArray()));
    }

    @Test
    void anItemOfAmazonIsOneAlsoIfItsRowChanges() throws IOException {
        Path orders = SAMPLES.resolve("amazon-orders.csv");
        lake.loadWithoutSettling(
                orders,
                Files.writeString(
                        folder.resolve("older.csv"), Files.readString(orders).replace("Closed", "Authorized")));
        assertEquals(
                "4",
                lake.database()
                        .queryText("select count(*) from current_item where shard_key = " + lake.readAccountId()));
    }
}
