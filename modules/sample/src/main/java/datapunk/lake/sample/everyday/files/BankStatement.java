package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Payment;
import datapunk.lake.sample.life.LifeGenerator;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/** The statement of the person's bank account, as CAMT.053. Each entry is booked on the day when it was paid. */
final class BankStatement {
    private static final BigDecimal OPENING_BALANCE = new BigDecimal("4200.00");

    private BankStatement() {}

    /** Returns the statement of at least one payment. They are in order of time. */
    static String format(List<Payment> payments) {
        var entries = new StringBuilder();
        BigDecimal balance = OPENING_BALANCE;
        for (Payment payment : payments) {
            entries.append(formatEntry(payment));
            balance = balance.subtract(payment.euros());
        }
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>
                <GrpHdr><MsgId>1</MsgId><CreDtTm>%1$s</CreDtTm></GrpHdr>
                <Stmt><Id>1</Id><CreDtTm>%1$s</CreDtTm>
                <Acct><Id><IBAN>NL00XMPL0000004711</IBAN></Id><Ccy>EUR</Ccy></Acct>
                %2$s%3$s%4$s</Stmt></BkToCstmrStmt></Document>
                """.formatted(
                        Instant.ofEpochSecond(payments.getLast().second()),
                        formatBalance("OPBD", OPENING_BALANCE, payments.getFirst()),
                        formatBalance("CLBD", balance, payments.getLast()),
                        entries);
    }

    private static String formatBalance(String code, BigDecimal euros, Payment nearest) {
        return """
                <Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s<Dt><Dt>%s</Dt></Dt></Bal>
                """.formatted(code, formatCredit(euros), findBookingDay(nearest));
    }

    private static String formatEntry(Payment payment) {
        String code = switch (payment.method()) {
            case CARD -> "<Cd>CCRD</Cd><SubFmlyCd>POSD</SubFmlyCd>";
            case DIRECT_DEBIT -> "<Cd>RDDT</Cd><SubFmlyCd>ESDD</SubFmlyCd>";
            case TRANSFER -> "<Cd>RCDT</Cd><SubFmlyCd>ESCT</SubFmlyCd>";
        };
        String original = payment.original()
                .map(price -> "<AmtDtls><InstdAmt><Amt Ccy=\"%s\">%s</Amt></InstdAmt></AmtDtls>"
                        .formatted(price.currency(), price.amount().toPlainString()))
                .orElse("");
        String purpose = payment.purpose().isEmpty()
                ? ""
                : "<RmtInf><Ustrd>" + ThingFiles.escapeXml(payment.purpose()) + "</Ustrd></RmtInf>";
        String time = payment.method() == Payment.Method.CARD
                ? "<RltdDts><TxDtTm>" + Instant.ofEpochSecond(payment.second()) + "</TxDtTm></RltdDts>"
                : "";
        return """
                <Ntry>%s<Sts>BOOK</Sts><BookgDt><Dt>%s</Dt></BookgDt>\
                <BkTxCd><Domn><Cd>PMNT</Cd><Fmly>%s</Fmly></Domn></BkTxCd><NtryDtls><TxDtls>%s\
                <RltdPties><%5$s><Nm>%6$s</Nm></%5$s></RltdPties>%7$s%8$s</TxDtls></NtryDtls></Ntry>
                """.formatted(
                        formatCredit(payment.euros().negate()),
                        findBookingDay(payment),
                        code,
                        original,
                        payment.euros().signum() > 0 ? "Cdtr" : "Dbtr",
                        ThingFiles.escapeXml(payment.counterparty()),
                        purpose,
                        time);
    }

    private static String formatCredit(BigDecimal euros) {
        return "<Amt Ccy=\"EUR\">%s</Amt><CdtDbtInd>%s</CdtDbtInd>"
                .formatted(euros.abs().setScale(2, RoundingMode.UNNECESSARY), euros.signum() < 0 ? "DBIT" : "CRDT");
    }

    private static LocalDate findBookingDay(Payment payment) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(payment.second()), LifeGenerator.ZONE);
    }
}
