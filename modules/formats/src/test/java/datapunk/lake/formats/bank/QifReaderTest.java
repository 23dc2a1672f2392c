package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class QifReaderTest {
    @Test
    void splitsAreOnePaymentAndTheOpeningBalanceIsNone() {
        var statement = ReadStatement.of("""
                !Account
                NCard 4111111111111111
                ^
                !Type:CCard
                D2/ 1'2020
                T500.00
                POpening Balance
                ^
                D2/14'2020
                T-1,045.50
                PGreen Grocer
                MWeekly shop
                SFood
                $-1,040.00
                SHome
                $-5.50
                ^
                """, "currency", "USD");

        statement.assertPayments("2020-02-14 -1045.50 USD Green Grocer | Weekly shop");
        assertEquals("card", statement.list("method"));
        assertEquals(List.of(), statement.sink().assumptions);
        statement.assertAbsent("411111");
    }

    @Test
    void whatTheFileLeavesOpenIsReported() {
        var statement = ReadStatement.of("!Type:Bank\nD03/04/2024\nT-1,500\n^\n!Type:Invst\nD03/04/2024\nT1\n^\n");

        assertEquals("2024-03-04", statement.list("bookedOn"));
        assertEquals("-1500.00", statement.list("amount"));
        assertEquals(Currencies.UNKNOWN, statement.list("currency"));
        List.of("date order", "decimal mark", "no currency", "no account", "Investments")
                .forEach(statement::assertAssumes);
    }

    @Test
    void anEntryWithoutItsEndIsRejected() {
        var statement = ReadStatement.of("!Type:Bank\nD2024-04-03\nT-1\n^\nD2024-04-04\nT-2");

        assertEquals("-1.00", statement.list("amount"));
        assertEquals(List.of("cut-off "), statement.sink().reasons());
    }
}
