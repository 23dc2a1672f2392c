package datapunk.lake.bench;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Writes a bank statement with any number of payments, which are spread over twenty years. */
enum LongStatement {
    CSV(
            "csv",
            "Konto;DE89370400440532013000\nBuchungstag;Wertstellung;Empfänger;Buchungstext;Verwendungszweck;IBAN;Betrag (EUR);Saldo\n",
            "") {
        @Override
        String format(GeneratedPayment payment) {
            String day = GERMAN_DAY.format(payment.day());
            return String.join(
                    ";",
                    day,
                    day,
                    payment.name(),
                    "Lastschrift",
                    payment.purpose(),
                    OTHER_ACCOUNT,
                    payment.amount().toPlainString().replace('.', ','),
                    payment.balance().toPlainString().replace('.', ',') + "\n");
        }
    },
    CAMT("xml", """
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
            <Acct><Id><IBAN>DE89370400440532013000</IBAN></Id><Ccy>EUR</Ccy></Acct>
            """, "</Stmt></BkToCstmrStmt></Document>\n") {
        @Override
        String format(GeneratedPayment payment) {
            boolean isDebit = payment.amount().signum() < 0;
            return """
                    <Ntry><Amt Ccy="EUR">%1$s</Amt><CdtDbtInd>%2$s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
                    <BookgDt><Dt>%3$s</Dt></BookgDt><ValDt><Dt>%3$s</Dt></ValDt><AcctSvcrRef>R%4$s</AcctSvcrRef>
                    <BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>RDDT</Cd><SubFmlyCd>ESDD</SubFmlyCd></Fmly></Domn></BkTxCd>
                    <NtryDtls><TxDtls><RltdPties><%5$s><Pty><Nm>%6$s</Nm></Pty></%5$s>
                    <%5$sAcct><Id><IBAN>%7$s</IBAN></Id></%5$sAcct></RltdPties>
                    <RmtInf><Ustrd>%8$s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
                    """.formatted(
                            payment.amount().abs(),
                            isDebit ? "DBIT" : "CRDT",
                            payment.day(),
                            payment.number(),
                            isDebit ? "Cdtr" : "Dbtr",
                            payment.name(),
                            OTHER_ACCOUNT,
                            payment.purpose());
        }
    },
    OFX("ofx", """
            OFXHEADER:100
            ENCODING:UTF-8

            <OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>EUR
            <BANKACCTFROM><BANKID>37040044<ACCTID>0532013000</BANKACCTFROM><BANKTRANLIST>
            """, "</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>\n") {
        @Override
        String format(GeneratedPayment payment) {
            return "<STMTTRN><TRNTYPE>POS<DTPOSTED>%s120000<TRNAMT>%s<FITID>%s<NAME>%s<MEMO>%s</STMTTRN>\n"
                    .formatted(
                            DateTimeFormatter.BASIC_ISO_DATE.format(payment.day()),
                            payment.amount(),
                            payment.number(),
                            payment.name(),
                            payment.purpose());
        }
    };

    private static final DateTimeFormatter GERMAN_DAY = DateTimeFormatter.ofPattern("dd.MM.yyyy", Locale.ROOT);
    private static final String OTHER_ACCOUNT = "DE02120300000000202051";
    private static final LocalDate FIRST_DAY = LocalDate.of(2005, 1, 1);
    private static final int DAYS = 20 * 365;
    private static final List<String> SHOPS = List.of("Bäckerei", "Supermarkt", "Apotheke", "Stadtwerke", "Buchladen");

    private final String extension;
    private final String start;
    private final String end;

    record GeneratedPayment(
            int number, LocalDate day, BigDecimal amount, BigDecimal balance, String name, String purpose) {}

    LongStatement(String extension, String start, String end) {
        this.extension = extension;
        this.start = start;
        this.end = end;
    }

    abstract String format(GeneratedPayment payment);

    String nameFile() {
        return "statement." + extension;
    }

    void write(int payments, OutputStream out) throws IOException {
        var random = new Random(1);
        Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        text.write(start);
        BigDecimal balance = BigDecimal.ZERO;
        for (int number = 0; number < payments; number++) {
            LocalDate day = FIRST_DAY.plusDays((long) number * DAYS / payments);
            BigDecimal amount = BigDecimal.valueOf(random.nextInt(-20_000, 5_000), 2);
            balance = balance.add(amount);
            String name = SHOPS.get(random.nextInt(SHOPS.size())) + " " + random.nextInt(200);
            String purpose =
                    "Rechnung " + random.nextInt(10_000_000) + " vom " + GERMAN_DAY.format(day) + " Vielen Dank";
            text.write(format(new GeneratedPayment(number, day, amount, balance, name, purpose)));
        }
        text.write(end);
        text.flush();
    }
}
