package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CamtReaderTest {
    private static final String RENT = """
            <Ntry><Amt Ccy="EUR">650</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2024-04-02</Dt></BookgDt>
            <NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Ida Brandt</Nm></Dbtr><Cdtr><Nm>Landlord</Nm></Cdtr>
            <CdtrAcct><Id><Othr><Id>7654321</Id></Othr></Id></CdtrAcct></RltdPties>
            <RmtInf><Ustrd>Rent to</Ustrd><Ustrd>DE02120300000000202051</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
            """;
    private static final String PENDING = """
            <Ntry><Amt Ccy="EUR">12.5</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts><Cd>PDNG</Cd></Sts>
            <AddtlNtryInf>Cinema</AddtlNtryInf></Ntry>
            """;

    private static ReadStatement read(String content) {
        return ReadStatement.of("""
                <Document><BkToCstmrStmt><Stmt><CreDtTm>2024-04-30T20:00:00</CreDtTm>
                <Acct><Id><IBAN>DE89370400440532013000</IBAN></Id></Acct>
                """ + content + "</Stmt></BkToCstmrStmt></Document>");
    }

    private static String balance(String type, int amount) {
        return "<Bal><Tp><CdOrPrtry><Cd>" + type + "</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>" + amount
                + "</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>";
    }

    @Test
    void theCounterpartyIsTheOtherSideAndAccountsAreMasked() {
        var statement = read(RENT + RENT.replace("DBIT</CdtDbtInd>", "CRDT</CdtDbtInd><RvslInd>true</RvslInd>"));

        statement.assertPayments("""
                2024-04-02 -650.00 EUR Landlord | Rent to •••2051
                2024-04-02 650.00 EUR Ida Brandt | Rent to •••2051""");
        assertEquals("37040044, 37040044", statement.list("bank"));
        statement.assertAbsent("0532013000", "7654321", "202051");
    }

    @Test
    void aBatchIsOnePayment() {
        read("""
                <Ntry><Amt Ccy="CHF">30</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><DtTm>2024-04-02T23:30:00-05:00</DtTm></BookgDt>
                <NtryDtls><TxDtls><Amt>10</Amt><RltdPties><Dbtr><Pty><Nm>Ida</Nm></Pty></Dbtr></RltdPties></TxDtls>
                <TxDtls><Amt>20</Amt><RltdPties><Dbtr><Pty><Nm>Tom</Nm></Pty></Dbtr></RltdPties></TxDtls></NtryDtls>
                <AddtlNtryInf>Fees</AddtlNtryInf></Ntry>
                """).assertPayments("2024-04-02 30.00 CHF Fees | Ida 10 ; Tom 20");
    }

    @Test
    void theBalancesAreCheckedWithoutPendingEntries() {
        var right = read(balance("OPBD", 1000) + balance("CLBD", 350) + RENT + PENDING);
        var wrong = read(balance("OPBD", 1000) + balance("CLBD", 300) + RENT);

        assertEquals("booked, pending", right.list("status"));
        assertEquals("2024-04-02, 2024-04-30", right.list("bookedOn"));
        assertEquals(List.of(), right.sink().assumptions);
        wrong.assertAssumes("350.00 EUR instead of 300.00");
        assertEquals("-650.00", wrong.list("amount"));
    }

    @Test
    void anEntryWithoutASideIsRejectedAndMasked() {
        var statement = read(RENT.replace("<CdtDbtInd>DBIT</CdtDbtInd>", ""));

        assertEquals(List.of("amount-invalid Amt"), statement.sink().reasons());
        statement.assertAbsent("7654321", "202051");
    }
}
