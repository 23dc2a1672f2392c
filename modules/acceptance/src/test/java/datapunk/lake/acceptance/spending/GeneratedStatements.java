package datapunk.lake.acceptance.spending;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A year of four accounts in four formats, written from a seeded plan that knows what each entry is. The plan adds up
 * what was really spent, without any rule of the lake.
 */
final class GeneratedStatements {
    private static final String CURRENT = "DE89370400440532013000";
    private static final String SAVINGS = "DE02120300000000202051";
    private static final List<String> SHOPS =
            List.of("Corner Market", "Kino Passage", "Radhaus", "Buchladen Eule", "Apotheke Nord");

    /** The cents that were spent in each month. */
    final Map<YearMonth, Long> spent = new TreeMap<>();

    private final Random random;
    private final StringBuilder current = new StringBuilder();
    private final StringBuilder savings = new StringBuilder("Booking date,IBAN,Counterparty,Purpose,Amount,Currency\n");
    private final StringBuilder card = new StringBuilder();
    private final StringBuilder paypal = new StringBuilder(
            "Date,Time,TimeZone,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Reference Txn ID\n");
    private long cardBalance;

    GeneratedStatements(long seed) {
        random = new Random(seed);
        LocalDate.of(2023, 1, 1).datesUntil(LocalDate.of(2024, 1, 1)).forEach(this::addDay);
        addCurrent(LocalDate.of(2023, 12, 31), -9_999, "CCRD", "Kino Passage", "");
    }

    Path write(Path folder) throws IOException {
        Files.writeString(folder.resolve("current.xml"), """
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt>
                <Acct><Id><IBAN>%s</IBAN></Id><Ccy>EUR</Ccy></Acct>%s</Stmt></BkToCstmrStmt></Document>
                """.formatted(CURRENT, current));
        Files.writeString(folder.resolve("savings.csv"), savings);
        Files.writeString(folder.resolve("paypal.csv"), paypal);
        Files.writeString(folder.resolve("card.ofx"), """
                OFXHEADER:100

                <OFX><CREDITCARDMSGSRSV1><CCSTMTTRNRS><CCSTMTRS><CURDEF>EUR<CCACCTFROM><ACCTID>4111111111111111</CCACCTFROM>
                <BANKTRANLIST>%s</BANKTRANLIST></CCSTMTRS></CCSTMTTRNRS></CREDITCARDMSGSRSV1></OFX>
                """.formatted(card));
        return folder;
    }

    private void addDay(LocalDate day) {
        if (day.getDayOfMonth() == 1) {
            addMonth(day);
        }
        long cents = 100L + random.nextInt(12_000);
        String shop = SHOPS.get(random.nextInt(SHOPS.size()));
        addCard(day, -spend(day, cents), shop);
        switch (random.nextInt(12)) {
            case 0 -> addCard(day, -spend(day, cents), shop);
            case 1 -> addCard(day.plusDays(random.nextInt(60)), -spend(day, -cents), "REFUND " + shop);
            case 2 -> {
                String boutique = "Boutique " + day.getMonth() + " " + (char) ('a' + day.getDayOfMonth() % 26)
                        + day.getDayOfWeek();
                addCard(day, -spend(day, 2 * cents), boutique);
                addCard(day.plusDays(random.nextInt(90)), -spend(day, -cents), boutique);
            }
            case 3 -> addCurrent(day, -spend(day, 5_000), "CWDL", "Geldautomat", "");
            case 4 -> {
                addPayPal(day, -spend(day, cents), "Vinyl Corner", "Express Checkout Payment");
                addPayPal(day, cents, "", "Bank Deposit to PP Account");
                addCurrent(day.plusDays(random.nextInt(6)), -cents, "RDDT", "PayPal Europe S.a.r.l.", "");
            }
            case 5 -> addCurrent(day.plusDays(1), cents, "RCDT", "Ida Brandt", ""); // Her share of the purchase.
            default -> {}
        }
    }

    private void addMonth(LocalDate day) {
        addCurrent(day, 310_000, "RCDT", "Hafenbuch GmbH", "");
        addCurrent(day, -spend(day, 85_000), "RDDT", "Hausverwaltung Müller", "");
        addCurrent(day, -spend(day, 15_000), "ICDT", "Broker", "DE75512108001245126199");
        addCurrent(day.plusDays(1), -20_000, "ICDT", "Nora Feld", SAVINGS);
        if (day.getMonthValue() > 3) { // The statement of the savings account begins later.
            savings.append("%s,%s,Nora Feld,Savings,200.00,EUR\n".formatted(day.plusDays(2), SAVINGS));
        }
        if (cardBalance < 0) {
            addCurrent(day.plusDays(random.nextInt(4)), cardBalance, "RDDT", "Kartenbank", "");
            addCard(day, -cardBalance, "Payment received");
        }
    }

    private long spend(LocalDate day, long cents) {
        spent.merge(YearMonth.from(day), cents, Long::sum);
        return cents;
    }

    /** Only a payment by debit card is pending. */
    private void addCurrent(LocalDate day, long cents, String code, String name, String iban) {
        String side = cents < 0 ? "Cdtr" : "Dbtr";
        String account = iban.isEmpty() ? "" : "<CdtrAcct><Id><IBAN>" + iban + "</IBAN></Id></CdtrAcct>";
        current.append("""
                <Ntry><Amt Ccy="EUR">%s</Amt><CdtDbtInd>%s</CdtDbtInd><Sts>%s</Sts><BookgDt><Dt>%s</Dt></BookgDt>
                <BkTxCd><Domn><Fmly><Cd>%s</Cd></Fmly></Domn></BkTxCd>
                <NtryDtls><TxDtls><RltdPties><%s><Nm>%s</Nm></%s>%s</RltdPties></TxDtls></NtryDtls></Ntry>
                """.formatted(
                        format(Math.abs(cents)),
                        cents < 0 ? "DBIT" : "CRDT",
                        code.equals("CCRD") ? "PDNG" : "BOOK",
                        day,
                        code,
                        side,
                        name,
                        side,
                        account));
    }

    private void addCard(LocalDate day, long cents, String name) {
        cardBalance += cents;
        card.append("<STMTTRN><TRNTYPE>%s<DTPOSTED>%s<TRNAMT>%s<NAME>%s</STMTTRN>\n"
                .formatted(
                        cents < 0 ? "DEBIT" : "CREDIT",
                        day.format(DateTimeFormatter.BASIC_ISO_DATE),
                        format(cents),
                        name));
    }

    private void addPayPal(LocalDate day, long cents, String name, String type) {
        paypal.append("%s,12:00:00,Europe/Berlin,%s,%s,Completed,EUR,%s,0.00,%s,%d,\n"
                .formatted(day, name, type, format(cents), format(cents), paypal.length()));
    }

    static String format(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }
}
