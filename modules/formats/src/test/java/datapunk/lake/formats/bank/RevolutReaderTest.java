package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RevolutReaderTest {
    @Test
    void feesAreSubtractedAndRevertedEntriesLeftOut() {
        var statement = ReadStatement.of("""
                Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
                ATM,Current,2024-04-04 17:05:00,2024-04-05 06:10:00,Banca Nord,-100.00,2.00,EUR,COMPLETED,90.60
                CARD_PAYMENT,Current,2024-04-06 19:00:00,,Hotel,-50.00,0.00,EUR,REVERTED,
                Card Payment,Savings,2024-04-07 10:12:00,,Museum,-12.00,0.00,EUR,PENDING,
                """);

        statement.assertPayments("""
                2024-04-05 -102.00 EUR Banca Nord |
                2024-04-07 -12.00 EUR Museum |""");
        assertEquals("booked, pending", statement.list("status"));
        assertEquals("cash, card", statement.list("method"));
        assertEquals("Revolut, Revolut Savings", statement.list("account"));
        statement.assertAssumes("reverted");
    }
}
