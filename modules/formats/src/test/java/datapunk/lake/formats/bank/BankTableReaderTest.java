package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BankTableReaderTest {
    private static final String HEADER = "Date;Description;Amount (EUR);Balance\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            -1.234,56 €   | -1234.56
            1'234.5       | 1234.50
            1 234,56-     | -1234.56
            (12.50)       | -12.50
            1,100.00 DR   | -1100.00
            −0,125        | -0.125
            -7.40E+00     | -7.40
            1.234E+00     | 1.234
            －１２.５０     | -12.50
            """)
    void anAmountMayBeWrittenInManyWays(String written, String amount) {
        var statement = ReadStatement.of(HEADER + "2024-04-03;Shop;" + written + ";\n");

        assertEquals(amount, statement.list("amount"));
        assertFalse(statement.assumes("decimal mark"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"23.04.24", "4/23/2024", "23 Apr 2024", "20240423", "20240423120000[0:GMT]", "45405", "45405.75"
            })
    void aDateMayBeWrittenInManyWays(String written) {
        assertEquals(
                "2024-04-23",
                ReadStatement.of(HEADER + written + ";Shop;-1,50;\n").list("bookedOn"));
    }

    @Test
    void anAmbiguousMarkIsDecidedByTheBalancesOrReported() {
        var decided = ReadStatement.of(HEADER + "2024-04-03;A;-1.500;7\n2024-04-04;B;-2.000;5\n");
        var open = ReadStatement.of(HEADER + "2024-04-03;A;-1.500;\n");
        var chosen = ReadStatement.of(HEADER + "2024-04-03;A;-1.500;\n", "decimalMark", "point");

        assertEquals("-1.50, -2.00", decided.list("amount"));
        assertFalse(decided.assumes("decimal mark"));
        assertEquals("-1500.00", open.list("amount"));
        open.assertAssumes("decimal mark");
        assertEquals("-1.50", chosen.list("amount"));
    }

    @Test
    void theDayOfPaymentHelpsToDecideTheDateOrder() {
        var statement = ReadStatement.of(
                "Transaction Date,Posted Date,Description,Debit,Credit\n12/31/2015,01/02/2016,Shop,5.00,\n");

        assertEquals("2016-01-02", statement.list("bookedOn"));
        assertFalse(statement.assumes("date order"));
        ReadStatement.of(HEADER + "01/02/2016;Shop;-5;\n").assertAssumes("date order");
    }

    @Test
    void titlesAndTotalsAreSkippedAndTextsContinue() {
        var statement = ReadStatement.of("""
                IBAN;DE89 3704 0044 0532 0130 00
                Kunde;Brandt, Ida
                Saldo;2.450,00;EUR
                Hinweis: Umsätze, die vorgemerkt sind, fehlen.
                Stand: Montag, 29. April
                Buchung;Empfänger;Verwendungszweck;Betrag;Kategorie
                28.04.2024;Hafenbuch;Gehalt;2.100,00;
                ;;April;;
                02.04.2024;Total;Tanken;-65,00;Auto
                ;;Saldo zum 28.04.2024:;2.450,00;
                """);

        statement.assertPayments("""
                2024-04-28 2100.00 EUR Hafenbuch | Gehalt April
                2024-04-02 -65.00 EUR Total | Tanken""");
        assertEquals("•••3000, •••3000", statement.list("account"));
        assertEquals(List.of(), statement.sink().rejects);
    }

    @Test
    void cellsBeyondTheHeaderAreTextUnlessACommaMayHaveSplitTheAmount() {
        ReadStatement.of("Datum;Betrag (EUR);Kontonummer;Umsatztext\n2024-04-03;-5,50;12345678;Shop;Line 2;Line 3\n")
                .assertPayments("2024-04-03 -5.50 EUR Shop | Line 2 Line 3");
        assertEquals(
                List.of("too-many-cells "),
                ReadStatement.of("Date,Balance,Amount,Description\n2024-04-02,5,-1,Shop\n2024-04-03,0,-1,234.50,Shop\n")
                        .sink()
                        .reasons());
    }

    @Test
    void aColumnOfSignsDecidesAndAConflictIsReported() {
        var statement = ReadStatement.of("""
                Date,Description,Amount,Debit/Credit,Card No
                2024-04-03,Shop,30.00,DEBIT,2226
                2024-04-04,Repayment,-500.00,CREDIT,2226
                """);

        assertEquals("-30.00, 500.00", statement.list("amount"));
        statement.assertAssumes("credits have a negative amount");
    }

    @Test
    void theSignMayStandInAColumnWithoutAHeader() {
        var statement = ReadStatement.of("""
                Buchungstag;Empfänger;IBAN;Kundenreferenz;Währung;Umsatz;
                23.04.2024;Verein;;;EUR;12;S
                23.04.2024;Ida;;;EUR;112;H
                23.04.2024;Tom;;;EUR;-5;C
                24.04.2024;;;Endsaldo;EUR;1.488,94;H
                """);

        assertEquals("-12.00, 112.00, -5.00", statement.list("amount"));
    }

    @Test
    void twoSidesCountBeforeAnAmountAndAFooterIsNoTruncation() {
        var statement = ReadStatement.of("""
                Buchung;Text;Betrag;Belastung in CHF;Gutschrift in CHF
                23.04.2024;Shop;3.20;3.20;
                24.04.2024;Refund;9.00;;9.00
                Disclaimer:
                Ohne Gewähr""");

        statement.assertPayments("""
                2024-04-23 -3.20 CHF Shop |
                2024-04-24 9.00 CHF Refund |""");
        assertEquals(List.of(), statement.sink().partial);
    }

    @Test
    void positiveSpendingIsReportedUntilItIsMappedAsDebit() {
        String table = "Date,Description,Amount,Card No\n2024-04-03,A,$3.00,2226\n2024-04-04,B,$4.00,2226\n";
        var mapped = ReadStatement.of(table + "2024-04-05,C,$9.00 CR,2226\n", "columns", "booked=Date;debit=Amount");

        ReadStatement.of(table).assertAssumes("Most amounts are positive");
        assertEquals("-3.00, -4.00, 9.00", mapped.list("amount"));
        mapped.assertAssumes("symbol $");
    }

    @Test
    void theRunningBalanceIsCheckedWithoutPendingEntries() {
        String rows = "Pending;Cinema;-12,00;\n2024-04-04;B;-2,00;5,00\n2024-04-03;A;-1,00;";
        var right = ReadStatement.of(HEADER + rows + "7,00\n");

        assertEquals("pending, booked, booked", right.list("status"));
        assertFalse(right.assumes("balances"));
        ReadStatement.of(HEADER + rows + "9,00\n").assertAssumes("balances do not follow");
    }

    @Test
    void anIbanBeforeTheCounterpartyMayNotBeTheUsers() {
        String table = """
                Datum;IBAN;Empfänger;Betrag (EUR)
                2024-04-03;DE02120300000000202051;Ida;-5,00
                2024-04-04;DE02500105170137075030;Tom;-6,00
                """;

        assertEquals(
                "•••3000, •••3000",
                ReadStatement.of("Konto;DE89370400440532013000\n" + table).list("account"));
        ReadStatement.of(table).assertAssumes("several accounts");
    }

    @Test
    void numbersAreMaskedInEveryColumnAndInRejects() {
        var statement = ReadStatement.of("""
                Auftragskonto;Buchungstag;Empfänger;Verwendungszweck;Kontonummer;Unknown;Betrag (EUR)
                532013000;03.04.2024;Ida;Konto 55512345 Karte 4111 1111 1111 1112;7654321;87654329;-5,00
                532013000;soon;Ida;DE00 1203 0000 0000 2020 51;7654321;;-5,00
                """);

        statement.assertPayments("2024-04-03 -5.00 EUR Ida | Konto •••2345 Karte •••1112");
        assertEquals(List.of("time-invalid Buchungstag"), statement.sink().reasons());
        statement.assertAbsent("532013000", "7654321", "87654329", "1203 0000");
    }

    @Test
    void aTableThatAnybodyMightWriteIsNoStatement() {
        assertFalse(ReadStatement.isStatement("Date,Description,Amount\n2024-04-03,Lunch,12.50\n"));
        assertFalse(ReadStatement.isStatement("Date,Name,Value\n2024-04-03,Weight,72.50\n"));
        assertTrue(ReadStatement.isStatement("Neuer Kontostand;16,94\nDatum;Text;Betrag\n2024-04-03;Miete;-12,50\n"));
        assertTrue(ReadStatement.isStatement("Date,Description,Amount （EUR）,Balance\n2024-04-03,Lunch,-12.50,7.00\n"));
    }
}
