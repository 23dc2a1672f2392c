package datapunk.lake.formats.bank;

import datapunk.lake.formats.FormatDescription;

/** Reads the statements of PayPal. */
public final class PayPalReader extends StatementTableReader {
    /** The reader. */
    public PayPalReader() {
        super(StatementDialect.PAYPAL, 90);
    }

    @Override
    public String format() {
        return "paypal";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "PayPal",
                "PayPal, as an activity report or a monthly statement in CSV",
                "each transaction with its net amount",
                "authorisations and other memos; the rows for the items of a basket");
    }
}
