package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class Mt940ReaderTest {
    private static final String START = ":20:1\n:25:37040044/0532013000\n:60F:C231201EUR100,\n";

    private static ReadStatement read(String entries, String closing) {
        return ReadStatement.of(START + entries + ":62F:C240430EUR" + closing + "\n-\n");
    }

    @Test
    void reversalsChangeTheSignAndTheBookingDayTakesTheNearestYear() {
        var statement = read("""
                :61:2312310102DR9,NTRFNONREF
                :61:2401021231RC1,5NTRFNONREF
                :61:240230RD2,25NTRFNONREF
                """, "91,75");

        assertEquals("2024-01-02, 2023-12-31, 2024-02-29", statement.list("bookedOn"));
        assertEquals("-9.00, -1.50, 2.25", statement.list("amount"));
        assertEquals(List.of(), statement.sink().assumptions);
    }

    @Test
    void anEntryMayLackItsType() {
        assertEquals("20.00", read(":61:2404020402CN20,00//1923\n", "120,").list("amount"));
    }

    @Test
    void detailsAreNumberedNamedOrFree() {
        var statement = read("""
                :61:240402D1,NTRFNONREF
                :86:152?00DAUERAUFTRAG?20Miete Ap
                ril?317654321?32Ida Brandt
                :61:240402D2,NTRFNONREF
                :86:/IBAN/NL91ABNA0417164300/NAME/Tom de
                 Wit/REMI/Boek
                :61:240402D3,NTRFNONREF
                :86:P001234567 Bakker
                :61:240402D4,NTRFNONREF
                :86:/BENM/300000000000133/Telekom
                """, "90,");

        statement.assertPayments("""
                2024-04-02 -1.00 EUR Ida Brandt | Miete April
                2024-04-02 -2.00 EUR Tom de Wit | Boek
                2024-04-02 -3.00 EUR  | •••4567 Bakker
                2024-04-02 -4.00 EUR  | /BENM/•••0133/Telekom""");
        statement.assertAbsent("532013000", "7654321", "0417164300", "1234567", "300000000000133");
    }

    @Test
    void aWrongBalanceAndAnInvalidEntryAreReported() {
        var statement = read(":61:240402D1,NTRF\n:61:240402Dten NTRF0532013000\n", "89,");

        statement.assertAssumes("99.00 EUR instead of 89.00");
        assertEquals(List.of("amount-invalid :61:"), statement.sink().reasons());
        statement.assertAbsent("532013000");
    }

    @Test
    void theLastEntryOfATruncatedFileIsRejected() {
        var statement = ReadStatement.of(START + ":61:240402D1,NTRF\n:61:240403D2,NTRF\n:86:Mie");

        assertEquals("-1.00", statement.list("amount"));
        assertEquals(List.of("cut-off :61:"), statement.sink().reasons());
        assertEquals(1, statement.sink().partial.size());
    }
}
