package datapunk.lake.acceptance.payments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Two statements with eight payments. */
final class SmallStatements {
    /** Two equal payments, a formula, and an amount that a double would round. No entry has a time. */
    static final String BANK = """
            Booking date,IBAN,Counterparty,Purpose,Amount,Currency
            2024-03-28,DE89370400440532013000,Harbour Books,Salary,2100.00,EUR
            2024-03-31,DE89370400440532013000,=cmd|calc,Gym (50% off),-0.10,EUR
            2024-04-01,DE89370400440532013000,BAECKEREI KRUSTE,Rolls,-3.20,EUR
            2024-04-01,DE89370400440532013000,BAECKEREI KRUSTE,Rolls,-3.20,EUR
            2024-04-02,DE89370400440532013000,Hausverwaltung Müller,Rent,-1234.56,EUR
            2024-04-05,DE89370400440532013000,Lottery,Prize,90071992547409.93,EUR
            """;

    /** The first is paid in March and booked in April. */
    static final String REVOLUT = """
            Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
            CARD_PAYMENT,Current,2024-03-30 12:31:00,2024-04-03 09:02:41,Café Roma,-7.40,0.00,CHF,COMPLETED,92.60
            CARD_PAYMENT,Current,2024-04-07 10:12:00,,Museo Civico,-12.00,0.00,CHF,PENDING,
            """;

    private SmallStatements() {}

    /** Writes both statements into a new folder in this one. */
    static Path writeStatements(Path parent) throws IOException {
        Path folder = Files.createDirectories(parent.resolve("statements"));
        Files.writeString(folder.resolve("bank.csv"), BANK);
        Files.writeString(folder.resolve("revolut.csv"), REVOLUT);
        return folder;
    }
}
