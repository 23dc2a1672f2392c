package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No payment is lost or counted twice, whichever exports of its account are imported, on a real database. */
@Tag("integrity")
class PaymentVersionsIT {
    private static final String IBAN = "DE89370400440532013000";
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 4, 1);
    private static final String REVOLUT =
            "Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance\n";

    private final TestDatabase database = RealLake.newDatabase();
    private final RealLake lake;
    private final Path folder;
    private int files;

    private record Spending(LocalDate day, String shop, int euros) {
        Spending(int day, String shop, int euros) {
            this(FIRST_DAY.plusDays(day), shop, euros);
        }

        String describe() {
            return day + " -" + euros + ".00";
        }
    }

    /** Each format words a payment in its own way. */
    private enum Format {
        CSV("Account,Booking date,Payee,Amount,Currency\n", IBAN + ",%1$tF,%2$s,-%3$d.00,EUR\n", ""),
        MT940(
                ":20:X\n:25:COBADEFFXYZ/0532013000\n:60F:C240101EUR0,\n",
                ":61:%1$ty%1$tm%1$tdD%3$d,NMSCNONREF\n:86:%2$s card\n",
                ":62F:C240501EUR0,\n"),
        // The day of the purchase is another one than that of the booking.
        OFX(
                "<OFX><STMTRS><CURDEF>EUR<BANKID>37040044<ACCTID>532013000",
                "<STMTTRN><DTPOSTED>%1$tY%1$tm%1$td<DTUSER>20240330<TRNAMT>-%3$d<NAME>%2$s</STMTTRN>",
                "</OFX>");

        private final String start;
        private final String entry;
        private final String end;

        Format(String start, String entry, String end) {
            this.start = start;
            this.entry = entry;
            this.end = end;
        }

        String write(List<Spending> all) {
            return all.stream()
                    .map(one -> String.format(Locale.ROOT, entry, one.day(), one.shop(), one.euros()))
                    .collect(Collectors.joining("", start, end));
        }
    }

    PaymentVersionsIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.lake = new RealLake(database);
    }

    @AfterEach
    void close() throws Exception {
        lake.close();
    }

    private UUID load(String text) throws Exception {
        Ledger ledger = lake.load(Files.writeString(folder.resolve("export" + files++), text));
        assertEquals(Ledger.Status.DONE, ledger.files().getLast().status());
        return ledger.id();
    }

    private List<String> listShown(String column) {
        return database.queryText("select coalesce(string_agg(value, chr(10)), '') from (select distinct on (t, id) "
                        + column + " as value from current_item) shown")
                .lines()
                .sorted()
                .toList();
    }

    private RemovalApi.Selection select(String title) {
        String[] cells = database.queryText(
                        "select mail_millis(t) || ' ' || id from current_item where title like '" + title + "%'")
                .split(" ", -1);
        return new RemovalApi.Selection(
                RealLake.OWNER,
                List.of(new ItemId(Long.parseLong(cells[0]), UUID.fromString(cells[1]))),
                ZoneOffset.UTC);
    }

    @Test
    void overlappingExportsInAnyFormatAndOrderGiveEachPaymentOnce() throws Exception {
        var random = new Random(Long.getLong("seed", 1));
        List<Spending> truth = Stream.generate(
                        () -> new Spending(random.nextInt(30), "Shop " + random.nextInt(2), 1 + random.nextInt(2)))
                .limit(150)
                .sorted(Comparator.comparing(Spending::day))
                .toList();
        Map<UUID, List<Spending>> imports = new LinkedHashMap<>();
        for (int export = 0; export < 12; export++) {
            // An export begins with a whole day, and ends in the middle of the day on which it was made.
            LocalDate from = FIRST_DAY.plusDays(random.nextInt(25));
            List<Spending> part = truth.stream()
                    .filter(one -> !one.day().isBefore(from))
                    .limit(5 + random.nextInt(60))
                    .toList();
            imports.put(
                    load(Format.values()[random.nextInt(3)].write(random.nextBoolean() ? part : part.reversed())),
                    part);
            assertEachOnce(imports.values());
        }
        for (UUID id : List.copyOf(imports.keySet()).subList(0, 4)) {
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));
            imports.remove(id);
            assertEachOnce(imports.values());
        }
    }

    private void assertEachOnce(Collection<List<Spending>> exports) {
        Set<Spending> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        exports.forEach(seen::addAll);
        assertEquals(
                seen.stream().map(Spending::describe).sorted().toList(),
                listShown("concat(attributes ->> 'bookedOn', ' ', attributes ->> 'amount')"));
    }

    @Test
    void accountsAtTwoBanksThatEndAlikeStayApart() throws Exception {
        load(Format.OFX.write(List.of(new Spending(1, "Bakery", 3))).replace("37040044", "12030000"));
        load(Format.CSV.write(List.of(new Spending(1, "Bakery", 3))));

        assertEquals(List.of("12030000", "37040044"), listShown("attributes ->> 'bank'"));
    }

    @Test
    void whatWasHiddenOrDeletedStaysSoInAnotherFormat() throws Exception {
        List<Spending> day =
                List.of(new Spending(1, "Bakery", 3), new Spending(1, "Clinic", 80), new Spending(1, "Jeweller", 400));
        load(Format.CSV.write(day));
        load(Format.OFX.write(day));
        RemovalApi.Selection hidden = select("Jeweller");
        lake.ask(RemovalApi.HIDE, hidden);
        lake.ask(RemovalApi.DELETE, new RemovalApi.Delete(select("Clinic"), OriginalsPolicy.KEEP, false, false));

        load(Format.MT940.write(day));

        assertEquals(List.of("-3.00"), listShown("attributes ->> 'amount'"));
        assertEquals("0", database.queryText("select count(*) from stored_item i where i::text like '%Clinic%'"));
        lake.ask(RemovalApi.RESTORE, hidden);
        assertEquals(List.of("-3.00", "-400.00"), listShown("attributes ->> 'amount'"));
    }

    @Test
    void aPendingEntryIsShownUntilItIsBookedOrTenDaysOld() throws Exception {
        String shown = "concat(title, ' ', attributes ->> 'amount', ' ', attributes ->> 'status')";
        load(REVOLUT
                + "CARD_PAYMENT,Current,2024-04-02 12:31:00,,Trattoria,-40.00,0,EUR,PENDING,\n"
                + "CARD_PAYMENT,Current,2024-04-02 13:00:00,,Clinic,-80.00,0,EUR,PENDING,\n"
                + "CARD_PAYMENT,Current,2024-04-02 15:00:00,,Hotel,-200.00,0,EUR,PENDING,\n");
        lake.ask(RemovalApi.HIDE, select("Clinic"));

        load(REVOLUT
                + "CARD_PAYMENT,Current,2024-04-02 12:31:00,2024-04-04 06:00:00,Trattoria,-44.00,0,EUR,COMPLETED,\n"
                + "CARD_PAYMENT,Current,2024-04-02 13:00:00,2024-04-04 06:00:00,Clinic,-80.00,0,EUR,COMPLETED,\n");
        assertEquals(List.of("Hotel -200.00 pending", "Trattoria -44.00 booked"), listShown(shown));

        load(REVOLUT + "CARD_PAYMENT,Current,2024-04-13 08:00:00,2024-04-13 09:00:00,Bakery,-3.00,0,EUR,COMPLETED,\n");
        assertEquals(List.of("Bakery -3.00 booked", "Trattoria -44.00 booked"), listShown(shown));

        load(REVOLUT
                + "CARD_PAYMENT,Current,2024-04-04 09:00:00,2024-04-04 09:00:00,Hotel Ulm,-200.00,0,EUR,COMPLETED,\n");
        lake.ask(RemovalApi.DELETE, new RemovalApi.Delete(select("Hotel"), OriginalsPolicy.KEEP, false, false));
        assertEquals("0", database.queryText("select count(*) from stored_item where title like 'Hotel%'"));
    }
}
