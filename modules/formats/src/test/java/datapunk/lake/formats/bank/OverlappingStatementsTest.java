package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.StatementPayment;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Overlapping exports of one account give exactly one key for each payment, in whatever order they are imported. */
class OverlappingStatementsTest {
    private static final int ACCOUNTS = 15;
    private static final int DAYS = 20;
    private static final LocalDate FIRST_DAY = LocalDate.of(2023, 12, 22);

    record TruePayment(int number, LocalDate day, String amount, String name) {
        String describe() {
            return day + " " + amount + " " + name;
        }

        String formatDay() {
            return day.toString().replace("-", "");
        }
    }

    /** A format, with its text for a payment. Only PayPal's IDs are the same in every export. */
    enum Export {
        OFX("<OFX><CURDEF>EUR<ACCTID>532013000", "</OFX>") {
            @Override
            String format(TruePayment payment, int row) {
                return "<STMTTRN><DTPOSTED>%s<TRNAMT>%s<FITID>%s<NAME>%s</STMTTRN>"
                        .formatted(payment.formatDay(), payment.amount(), row, payment.name());
            }
        },
        CAMT("<Document><BkToCstmrStmt><Stmt>", "</Stmt></BkToCstmrStmt></Document>") {
            @Override
            String format(TruePayment payment, int row) {
                return """
                        <Ntry><NtryRef>%s</NtryRef><Amt Ccy="EUR">%s</Amt><CdtDbtInd>DBIT</CdtDbtInd>
                        <BookgDt><Dt>%s</Dt></BookgDt><AddtlNtryInf>%s</AddtlNtryInf></Ntry>""".formatted(row, payment.amount().substring(1), payment.day(), payment.name());
            }
        },
        MT940(":20:1\n:25:532013000\n:60F:C231201EUR0,", ":62F:C240201EUR0,") {
            @Override
            String format(TruePayment payment, int row) {
                String amount = payment.amount().substring(1).replace('.', ',');
                return ":61:%sD%sNTRF%s\n:86:005?32%s"
                        .formatted(payment.formatDay().substring(2), amount, row, payment.name());
            }
        },
        QIF("!Type:Bank", "") {
            @Override
            String format(TruePayment payment, int row) {
                return "D%s\nT%s\nP%s\nN%s\n^".formatted(payment.day(), payment.amount(), payment.name(), row);
            }
        },
        TABLE("Date,Payee,Amount (EUR),Balance,Row", "") {
            @Override
            String format(TruePayment payment, int row) {
                return "%s,%s,%s,,%s".formatted(payment.day(), payment.name(), payment.amount(), row);
            }
        },
        PAYPAL("Date,Time,TimeZone,Name,Currency,Net,Transaction ID", "") {
            @Override
            String format(TruePayment payment, int row) {
                return "%s,12:00:00,CET,%s,EUR,%s,T%s"
                        .formatted(payment.day(), payment.name(), payment.amount(), payment.number());
            }
        },
        REVOLUT("Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State", "") {
            @Override
            String format(TruePayment payment, int row) {
                return "Current,%1$s,%1$s,%2$s,%3$s,0.00,EUR,COMPLETED"
                        .formatted(payment.day(), payment.name(), payment.amount());
            }
        };

        private final String start;
        private final String end;

        Export(String start, String end) {
            this.start = start;
            this.end = end;
        }

        abstract String format(TruePayment payment, int row);

        String write(List<TruePayment> payments) {
            return IntStream.range(0, payments.size())
                    .mapToObj(row -> format(payments.get(row), row) + "\n")
                    .collect(Collectors.joining("", start + "\n", end));
        }
    }

    @ParameterizedTest
    @EnumSource
    void noPaymentIsLostOrDoubled(Export export) {
        for (int seed = 0; seed < ACCOUNTS; seed++) {
            var random = new Random(seed);
            List<TruePayment> payments = createPayments(random);
            Map<String, String> stored = new HashMap<>();
            for (List<TruePayment> part : cutOverlapping(payments, random)) {
                for (StatementPayment read :
                        ReadStatement.of(export.write(part)).payments()) {
                    String text = read.get("bookedOn") + " " + read.get("amount") + " "
                            + read.item().texts().title();
                    assertEquals(text, stored.computeIfAbsent(read.item().key(), _ -> text), "seed " + seed);
                }
            }
            assertEquals(
                    payments.stream().map(TruePayment::describe).sorted().toList(),
                    stored.values().stream().sorted().toList(),
                    "seed " + seed);
        }
    }

    /** With so few amounts and names, most days have identical payments. */
    private static List<TruePayment> createPayments(Random random) {
        List<TruePayment> payments = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                String amount = random.nextBoolean() ? "-3.20" : "-32.00";
                String name = random.nextBoolean() ? "Corner Coffee" : "Bakery";
                payments.add(new TruePayment(payments.size(), FIRST_DAY.plusDays(day), amount, name));
            }
        }
        return payments;
    }

    /** Cuts exports of whole days that cover all of them. Their order is random, and so is that of their rows. */
    private static List<List<TruePayment>> cutOverlapping(List<TruePayment> payments, Random random) {
        List<List<TruePayment>> exports = new ArrayList<>();
        int covered = 0;
        while (covered < DAYS) {
            LocalDate from = FIRST_DAY.plusDays(covered - (long) random.nextInt(8));
            covered += 1 + random.nextInt(8);
            LocalDate to = FIRST_DAY.plusDays(covered);
            List<TruePayment> rows = new ArrayList<>(payments);
            Collections.shuffle(rows, random);
            rows.removeIf(
                    payment -> payment.day().isBefore(from) || !payment.day().isBefore(to));
            rows.sort(Comparator.comparing(TruePayment::day));
            exports.add(random.nextBoolean() ? rows : rows.reversed());
        }
        Collections.shuffle(exports, random);
        return exports;
    }
}
