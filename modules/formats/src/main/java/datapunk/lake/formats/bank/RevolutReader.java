package datapunk.lake.formats.bank;

import datapunk.lake.formats.FormatDescription;

/** Reads the statements of Revolut. */
public final class RevolutReader extends StatementTableReader {
    /** The reader. */
    public RevolutReader() {
        super(StatementDialect.REVOLUT, 90);
    }

    @Override
    public String format() {
        return "revolut";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Revolut",
                "the Revolut app, as a statement in CSV",
                "completed and pending transactions, less their fees",
                "reverted and declined transactions");
    }
}
