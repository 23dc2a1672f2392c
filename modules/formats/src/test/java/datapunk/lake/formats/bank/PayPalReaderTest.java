package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class PayPalReaderTest {
    private static final String HEADER =
            "Date,Time,TimeZone,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Item Title,Balance Impact\n";

    @Test
    void theAmountIsNetAndFundingAndHoldsAreTransfers() {
        var statement = ReadStatement.of(HEADER + """
                04/21/2024,18:40:11,PDT,Ida Brandt,General Payment,Completed,USD,50.00,-1.75,48.25,A1,Bicycle,Credit
                04/21/2024,19:00:00,PDT,,Bank Deposit to PP Account,Pending,USD,9.00,0.00,9.00,A2,,Credit
                04/21/2024,19:00:00,PDT,PayPal,Account Hold,Completed,USD,-9.00,0.00,-9.00,A3,,Debit
                04/21/2024,19:00:00,PDT,Shop,General Authorization,Pending,USD,-9.00,0.00,-9.00,A4,,Memo
                """);

        assertEquals("48.25, 9.00, -9.00", statement.list("amount"));
        assertEquals("other, transfer, transfer", statement.list("method"));
        assertEquals("booked, pending, booked", statement.list("status"));
        assertEquals(
                Instant.parse("2024-04-22T01:40:11Z").toEpochMilli(),
                statement.payments().getFirst().item().span().start().orElseThrow());
        statement.assertAssumes("only for information");
    }

    @Test
    void anExportInAnotherLanguageAndZoneHasTheSameKeys() {
        var english = ReadStatement.of(
                HEADER + "04/21/2024,18:40:11,PDT,Ida,Payment,Completed,EUR,-5.50,0,-5.50,A1,,Debit\n");
        var french = ReadStatement.of("""
                Date,Heure,Fuseau horaire,Description,Devise,Brut,Frais,Net,N° de transaction,Nom
                22/04/2024,03:40:11,Europe/Paris,Paiement,EUR,"-5,50","0,00","-5,50",A1,Ida
                """);

        assertEquals("paypal", french.format());
        french.assertPayments("2024-04-22 -5.50 EUR Ida |");
        assertEquals(english.listKeys(), french.listKeys());
    }
}
