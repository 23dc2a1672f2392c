package datapunk.lake.formats.bank;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import java.util.Set;
import java.util.stream.Stream;

/** One {@code Ntry} of a CAMT file. It is one payment, even if it is a batch of several transactions. */
final class CamtEntry {
    private static final Set<String> PENDING = Set.of("PDNG", "INFO", "FUTR");

    /** The paths whose texts a payment has in its own fields. */
    private static final Set<String> READ = Set.of("Amt", "Amt/Ccy", "CdtDbtInd", "BookgDt/Dt");

    private static final String[] CREDITOR = listNamePaths("Cdtr");
    private static final String[] DEBTOR = listNamePaths("Dbtr");

    final long position;
    final CamtFields fields = new CamtFields();
    private final StringBuilder batch = new StringBuilder();
    private CamtFields first = new CamtFields();
    private int transactions;

    CamtEntry(long position) {
        this.position = position;
    }

    void addTransaction(CamtFields transaction) {
        if (transactions++ == 0) {
            first = transaction;
        }
        if (batch.length() <= StatementText.MAX_LENGTH) {
            String amount = transaction.get("Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt");
            batch.append(batch.isEmpty() ? "" : "; ");
            batch.append(String.join(" ", findCounterparty(transaction), amount, findPurpose(transaction)));
        }
    }

    boolean isTooLong() {
        return fields.isTooLong() || first.isTooLong();
    }

    /** Entries that are only announced or for information count as pending too. */
    boolean isPending() {
        return PENDING.contains(fields.get("Sts", "Sts/Cd"));
    }

    /** Adds everything but the day, amount and account to its payment. */
    void describe(Payment payment, Sink sink) {
        String note = fields.get("AddtlNtryInf");
        payment.isPending = isPending();
        String code = fields.get("BkTxCd/Domn/Fmly/Cd") + " " + fields.get("BkTxCd/Domn/Fmly/SubFmlyCd");
        // Beside a purpose, the note is the bank's word for the type.
        boolean isNoteType =
                !note.isEmpty() && !findPurpose(first).isEmpty() && PaymentMethod.ofType(code) == PaymentMethod.OTHER;
        payment.type = isNoteType ? note : code;
        fields.getAll().forEach((path, text) -> keep(payment, path, text));
        if (transactions > 1) {
            describeBatch(payment, note, sink);
        } else {
            describeTransaction(payment, note);
        }
    }

    private void describeBatch(Payment payment, String note, Sink sink) {
        boolean isCut = batch.length() > StatementText.MAX_LENGTH;
        payment.counterparty = note;
        payment.purpose = isCut ? batch + " …" : batch.toString();
        if (isCut) {
            sink.assumed("The text of a batch lists only its first transactions. Its amount is complete.");
        }
    }

    private void describeTransaction(Payment payment, String note) {
        String counterparty = findCounterparty(first);
        String purpose = findPurpose(first);
        payment.counterparty = counterparty.isEmpty() ? note : counterparty;
        payment.purpose = purpose.isEmpty() ? note : purpose;
        payment.paid = PaymentTime.parse(first.get("RltdDts/TxDtTm", "CardTx/Tx/Indv/TxDtTm"));
        CamtFields converted = first.get("AmtDtls/InstdAmt/Amt").isEmpty() ? fields : first;
        payment.originalAmount = converted.readNumber("AmtDtls/InstdAmt/Amt");
        payment.originalCurrency =
                Currencies.find(converted.get("AmtDtls/InstdAmt/Amt/Ccy")).orElse("");
        first.getAll().forEach((path, text) -> keep(payment, "TxDtls/" + path, text));
    }

    private static void keep(Payment payment, String path, String text) {
        boolean isTitle = path.endsWith("/Nm") && text.equals(payment.counterparty);
        if (!READ.contains(path) && !path.endsWith("/Ustrd") && !isTitle) {
            boolean isAccount = path.contains("Acct/Id/") || path.endsWith("PAN");
            payment.keep(path, isAccount ? AccountNumbers.maskField(text) : text);
        }
    }

    private String findCounterparty(CamtFields transaction) {
        return transaction.get(fields.get("CdtDbtInd").equals("DBIT") ? CREDITOR : DEBTOR);
    }

    private static String[] listNamePaths(String side) {
        return Stream.of(side + "/Nm", side + "/Pty/Nm", "Ultmt" + side + "/Nm", "Ultmt" + side + "/Pty/Nm")
                .map(path -> "RltdPties/" + path)
                .toArray(String[]::new);
    }

    private static String findPurpose(CamtFields transaction) {
        return transaction.get("RmtInf/Ustrd", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf", "RmtInf/Strd/CdtrRefInf/Ref");
    }
}
