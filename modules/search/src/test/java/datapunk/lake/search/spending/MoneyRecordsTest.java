package datapunk.lake.search.spending;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SpendingApi.Role;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for transfers and refunds. An entry is its day, account, amount, method and counterparty. */
class MoneyRecordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 A -500 transfer Me, 3 A -500 transfer Me, 4 B 500 transfer You   | EXPENSE TRANSFER TRANSFER | 500
            1 A -500 transfer Me, 5 B 500 transfer You                         | TRANSFER TRANSFER         | 0
            1 A -500 transfer Me, 6 B 500 transfer You                         | EXPENSE INCOME            | 500
            1 B 500 other Thanks, 3 A -500 debit Bank                          | TRANSFER TRANSFER         | 0
            1 A -500 transfer Me, 2 A 500 transfer You                         | EXPENSE INCOME            | 500
            1 A -50 card Zara, 2 B 50 transfer Ida                             | EXPENSE INCOME            | 50
            1 A -50 card Kreditkartenabrechnung, 2 B 50 other Danke            | TRANSFER TRANSFER         | 0
            1 A -50 card TRANSFER TO 12345678, 1 B 50 card TRANSFER FROM 99966633 | TRANSFER TRANSFER      | 0
            1 PayPal -20 other Bank Account, 3 A 20 transfer PayPal Europe     | TRANSFER TRANSFER         | 0
            1 A -60 cash Atm                                                   | EXPENSE                   | 60
            1 A -70 transfer •••0002, 9 •••0002 1 other Interest               | TRANSFER INCOME           | 0
            1 A -70 transfer •••0003, 9 •••0002 1 other Interest               | EXPENSE INCOME            | 70
            1 A -70 card •••0002, 9 •••0002 1 other Interest                   | EXPENSE INCOME            | 70
            1 A -70 transfer Savings, 9 Savings 1 other Interest               | TRANSFER INCOME           | 0
            1 A -70 transfer •••0002, 1 C 70 other Ida, 8 •••0002 70 other Me  | TRANSFER INCOME TRANSFER  | 0
            1 PayPal -20 other Vinyl, 1 PayPal 20 transfer Deposit, 7 A -20 debit PayPal Europe | EXPENSE TRANSFER TRANSFER | 20
            1 PayPal -20 other Vinyl, 1 PayPal 20 transfer Deposit, 2 A -20 card PAYPAL *VINYL  | EXPENSE TRANSFER TRANSFER | 20
            1 PayPal -20 other Vinyl, 2 A 20 transfer Ida                      | EXPENSE INCOME            | 20
            1 PayPal -9 transfer Conversion, 30 A -20 debit PayPal Europe      | TRANSFER EXPENSE          | 20
            1 A -80 card Zara, 2 A -30 card Zara, 3 A 80 card REFUND ZARA 0421 | EXPENSE EXPENSE REFUND    | 30
            1 A -30 card Zara, 2 A 20 card Zara, 3 A 20 card Zara              | EXPENSE REFUND INCOME     | 10
            1 A -80 card Zara, 2 A -5 card Zara, 3 A 20 card Zara, 4 A 80 card Zara | EXPENSE EXPENSE REFUND INCOME | 65
            1 A -30 card Zara, 91 B 30 other Zara                              | EXPENSE REFUND            | 0
            1 A -30 card Zara, 92 A 30 other Zara                              | EXPENSE INCOME            | 30
            1 A 30 card Zara, 2 A -30 card Zara                                | INCOME EXPENSE            | 30
            1 A -30 card Zara, 9 A 30 other Zara, 9 B -30 debit Gym            | EXPENSE REFUND EXPENSE    | 30
            1 A -30 transfer Überweisung, 9 A 30 transfer UEBERWEISUNG         | EXPENSE INCOME            | 30
            """)
    void eachEntryHasOneRole(String entries, String roles, String spent) {
        MoneyRecords money = read(parse(entries));
        assertEquals(roles, listRoles(money));
        assertEquals(spent, addUp(money).toPlainString());
    }

    @Test
    void theLatestEditOfALinkApplies() {
        List<BookedPayment> all = parse("1 A -50 transfer Ida, 2 A -50 transfer Me, 2 B 50 transfer Ida");
        assertEquals("EXPENSE TRANSFER TRANSFER", listRoles(read(all)));
        LinkPayment first = edit(all.get(0), PaymentLink.TRANSFER, all.get(2));
        LinkPayment second = edit(all.get(2), PaymentLink.TRANSFER, all.get(1));
        LinkPayment refund = edit(all.get(2), PaymentLink.REFUND, all.get(0));
        assertEquals("TRANSFER EXPENSE TRANSFER", listRoles(read(all, first)));
        assertEquals("EXPENSE TRANSFER TRANSFER", listRoles(read(all, first, second)));
        assertEquals("EXPENSE EXPENSE REFUND", listRoles(read(all, first, refund)));
        assertEquals("TRANSFER EXPENSE TRANSFER", listRoles(read(all, refund, first)));
        LinkPayment noTransfer = unlink(all.get(2), PaymentLink.TRANSFER);
        assertEquals("EXPENSE EXPENSE REFUND", listRoles(read(all, first, noTransfer)));
        assertEquals(
                "EXPENSE EXPENSE INCOME", listRoles(read(all, noTransfer, unlink(all.get(2), PaymentLink.REFUND))));
    }

    @Test
    void anEditPassesToThePaymentOfAnotherFormat() {
        List<BookedPayment> all = parse("1 A -50 transfer Broker, 1 A -50 transfer BROKER AG");
        var edits = new PaymentEdits(
                List.of(new LinkPayment(all.get(0).id().text(), PaymentLink.TRANSFER, true, "", OptionalLong.empty())),
                Map.of(all.get(0).id().item(), all.get(1).id().item()));
        assertEquals("TRANSFER", listRoles(new MoneyRecords(all.subList(1, 2), edits, List.of(), List.of())));
    }

    @Test
    void anOrderIsOneReceiptForItsTotalAndForEachShipment() {
        var receipts = new ReceiptIndex(
                List.of(),
                List.of(
                        order("Amazon.de", "10", "a"),
                        order("Amazon.de", "20", "a"),
                        order("Amazon.de", "5", "b"),
                        order("Amazon", "35", "")));
        assertEquals(
                List.of(1, 1, 1, 0),
                parse("1 A -35 card Amazon, 1 A -30 card Amazon, 1 A -5 card Amazon, 1 A -10 card Amazon").stream()
                        .map(payment -> receipts.listByAmount(payment).size())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "20 A -5 card AMAZON.DE, true",
        "34 A -5 card AMZN 302-1234567, true",
        "35 A -5 card Amazon, false",
        "18 A -5 card Amazon, false",
        "21 A -5 card Kiosk.de, false"
    })
    void aReceiptExplainsALaterPaymentThatNamesIt(String entry, boolean explains) {
        BookedPayment payment = parse(entry).getFirst();
        var receipts = new ReceiptIndex(List.of(), List.of(order("Amazon.de", "5", "")));
        assertEquals(explains, receipts.listByAmount(payment).getFirst().explains(payment, ZoneOffset.UTC));
        assertEquals(explains, receipts.explain(payment, ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource({
        "20 A -5 card Northrail, 1",
        "20 A -5 card Kiosk, 0",
        "90 A -5 card Northrail, 0",
        "20 A -5 card Ticket NR-2020-0000-0001-999 thanks, 1",
        "20 A -5 card Ticket NR-2020-0000-0001-9, 1",
        "20 A -5 card Ticket NR-2020, 0"
    })
    void aPaymentIsNotComparedWithEveryReceiptOfItsPrice(String entry, int compared) {
        var receipts = new EqualReceipts(IntStream.range(1000, 2000)
                .mapToObj(i -> new Receipt(
                        new ItemId(0, UUID.randomUUID()),
                        ObservationKind.BOOKING,
                        KindGroup.BOOKINGS,
                        "Ticket",
                        "Northrail",
                        "NR 2020 0000 000" + i,
                        20 * Fix.DAY,
                        Set.of()))
                .toList());
        List<Receipt> tested = new ArrayList<>();
        assertEquals(compared > 0, receipts.explain(parse(entry).getFirst(), ZoneOffset.UTC, tested::add));
        assertEquals(compared, tested.size());
    }

    @Test
    void pairsAreMutualAndNoExpenseIsNegative() {
        var random = new Random(7);
        for (int round = 0; round < 200; round++) {
            String entries = IntStream.range(0, 30)
                    .mapToObj(day -> "%d %s %d %s Shop%s"
                            .formatted(
                                    day / 2,
                                    "ABC".charAt(random.nextInt(3)),
                                    10 * random.nextInt(-3, 4),
                                    random.nextBoolean() ? "card" : "transfer",
                                    "abc".charAt(random.nextInt(3))))
                    .collect(Collectors.joining(", "));
            MoneyRecords money = read(parse(entries));
            BigDecimal balance = addUp(money).negate();
            for (BookedPayment payment : money.listPayments()) {
                money.findOtherHalf(payment)
                        .ifPresent(other -> assertEquals(Optional.of(payment), money.findOtherHalf(other), entries));
                assertTrue(
                        !money.isExpense(payment)
                                || money.computeNet(payment).amount().signum() >= 0,
                        entries);
                balance = money.findRole(payment) == Role.INCOME
                        ? balance.add(payment.price().amount())
                        : balance;
            }
            assertEquals(
                    money.listPayments().stream()
                            .map(one -> one.price().amount())
                            .reduce(BigDecimal.ZERO, BigDecimal::add),
                    balance,
                    entries);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BAECKEREI MOHR 0012 LEIPZIG | Bäckerei Mohr              | true
            SQ *BLUEBOTTLE              | Blue Bottle                | true
            RESTAURANT ZUM GOLDENEN AD  | Restaurant zum Goldenen Adler | true
            BARBER SHOP                 | Bar                        | false
            HOTEL                       | Hotel Gala                 | false
            THE HOME DEPOT              | Home                       | false
            """)
    void aCounterpartyHasTheNameOfAPlace(String counterparty, String place, boolean isSame) {
        assertEquals(isSame, MerchantNames.hasName(counterparty, place));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -1234.50 | EUR | Total: EUR 1,234.50. | true
            -1234.50 | EUR | Summe 1.234,50 €     | true
            -1234.50 | EUR | 11234.50 €           | false
            -1234.50 | EUR | $1234.50             | false
            -234.50  | EUR | 1,234.50 EUR         | false
            -12.00   | USD | only $12!            | true
            -12.00   | USD | $12.99               | false
            -1200    | JPY | 1,200円              | true
            """)
    void anAmountIsFoundWithItsCurrency(String amount, String currency, String text, boolean isFound) {
        String pattern = AmountPattern.write(new Price(new BigDecimal(amount), currency));
        assertEquals(isFound, Pattern.compile(pattern).matcher(text).find());
    }

    private static List<BookedPayment> parse(String entries) {
        return Stream.of(entries.split(", ", -1))
                .map(entry -> entry.split(" ", 5))
                .map(words -> new BookedPayment(
                        new ItemId(Long.parseLong(words[0]) * Fix.DAY, UUID.randomUUID()),
                        BookedPayment.Timing.DAY,
                        LocalDate.ofEpochDay(Long.parseLong(words[0])),
                        words[1].equals("PayPal") ? "paypal" : "bank",
                        words[1],
                        new Price(new BigDecimal(words[2]), "EUR"),
                        Optional.empty(),
                        words[3],
                        words[4],
                        "",
                        "",
                        words[4].startsWith("•") ? List.of(words[4]) : List.of()))
                .toList();
    }

    /** An item of one order from day 20. */
    private static Order order(String seller, String amount, String shipment) {
        var id = new ItemId(20 * Fix.DAY + Fix.DAY / 2, UUID.randomUUID());
        return new Order(
                id, "Kettle", "302-1234567", false, Price.parse(amount, "EUR"), seller, shipment, Optional.empty());
    }

    private static MoneyRecords read(List<BookedPayment> payments, LinkPayment... edits) {
        return new MoneyRecords(payments, new PaymentEdits(List.of(edits), Map.of()), List.of(), List.of());
    }

    private static LinkPayment edit(BookedPayment payment, PaymentLink link, BookedPayment other) {
        return new LinkPayment(payment.id().text(), link, true, other.id().text(), OptionalLong.empty());
    }

    private static LinkPayment unlink(BookedPayment payment, PaymentLink link) {
        return new LinkPayment(payment.id().text(), link, false, "", OptionalLong.empty());
    }

    private static String listRoles(MoneyRecords money) {
        return money.listPayments().stream()
                .map(payment -> money.findRole(payment).name())
                .collect(Collectors.joining(" "));
    }

    private static BigDecimal addUp(MoneyRecords money) {
        return money.listPayments().stream()
                .filter(money::isExpense)
                .map(expense -> money.computeNet(expense).amount())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
