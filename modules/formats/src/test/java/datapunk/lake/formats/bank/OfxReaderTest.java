package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class OfxReaderTest {
    private static final String START = """
            OFXHEADER:100
            CHARSET:1252

            <OFX><STMTRS><CURDEF>USD<BANKACCTFROM><BANKID>121000248<ACCTID>4471902236</BANKACCTFROM><BANKTRANLIST>
            """;
    private static final String END = "</BANKTRANLIST></STMTRS></OFX>";

    @Test
    void sgmlAndXmlMayBeMixed() {
        var statement = ReadStatement.of((START + """
                <STMTTRN><TRNTYPE>POS<DTPOSTED>20240403230000[-5:EST]<TRNAMT>-3,20<NAME>Café<MEMO>Tea &amp; cake</STMTTRN>
                <STMTTRN><TRNTYPE>XFER</TRNTYPE><DTPOSTED>20240428</DTPOSTED><TRNAMT>+2100,0001</TRNAMT>
                <NAME></NAME><MEMO><![CDATA[Books <Ltd>]]></MEMO></STMTTRN>
                """ + END).getBytes(StandardCharsets.ISO_8859_1));

        statement.assertPayments("""
                2024-04-03 -3.20 USD Café | Tea & cake
                2024-04-28 2100.0001 USD Books <Ltd> |""");
        assertEquals("card, transfer", statement.list("method"));
        assertEquals(List.of(), statement.sink().assumptions);
    }

    @Test
    void theAccountIsMaskedInIdsTextsAndRejects() {
        var statement = ReadStatement.of(START + """
                <STMTTRN><DTPOSTED>20240403<TRNAMT>-1<FITID>4471902236-1<NAME>From 4471902236
                <BANKACCTTO><ACCTID>99887766</BANKACCTTO></STMTTRN>
                <STMTTRN><DTPOSTED>20240403<TRNAMT>.<FITID>4471902236-2<NAME>4111 1111 1111 1112</STMTTRN>
                """ + END);

        assertEquals("•••2236", statement.list("account"));
        assertEquals(List.of("amount-invalid TRNAMT"), statement.sink().reasons());
        statement.assertAbsent("4471902236", "99887766", "1111 1111");
    }

    @Test
    void aCorrectionCountsOnlyIfItNamesAnotherEntry() {
        var statement = ReadStatement.of(START + """
                <STMTTRN><DTPOSTED>20240401<TRNAMT>-10<FITID>a<NAME>Wrong</STMTTRN>
                <STMTTRN><DTPOSTED>20240401<TRNAMT>-11<FITID>b<CORRECTFITID>a<CORRECTACTION>REPLACE<NAME>Right</STMTTRN>
                <STMTTRN><DTPOSTED>20240402<TRNAMT>-12<FITID>c<CORRECTFITID>z<CORRECTACTION>DELETE<NAME>Kept</STMTTRN>
                """ + END);

        assertEquals("-11.00, -12.00", statement.list("amount"));
        statement.assertAssumes("replaces or deletes");
    }

    @Test
    void pendingEntriesAreMarkedAndTradesAreCounted() {
        var statement = ReadStatement.of(START + """
                <STMTTRNP><DTTRAN>20240430<TRNAMT>-5<NAME>Cinema</STMTTRNP>
                <BUYSTOCK><INVTRAN><FITID>1</INVTRAN><TOTAL>-100</BUYSTOCK>
                """ + END);

        assertEquals("pending", statement.list("status"));
        assertEquals(1, statement.sink().counted("trades"));
    }

    @Test
    void aTruncatedFileKeepsItsWholeEntries() {
        var statement = ReadStatement.of(
                START + "<STMTTRN><DTPOSTED>20240401<TRNAMT>-10</STMTTRN><STMTTRN><DTPOSTED>20240402<TRNAMT>-1");

        assertEquals("-10.00", statement.list("amount"));
        assertEquals(List.of("cut-off "), statement.sink().reasons());
        assertEquals(1, statement.sink().partial.size());
    }
}
