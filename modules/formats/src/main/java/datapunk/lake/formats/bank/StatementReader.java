package datapunk.lake.formats.bank;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import java.io.IOException;

/** What the readers of statements have in common. */
public abstract class StatementReader implements FormatReader {
    StatementReader() {}

    /** Payments are ordered by their booking days, if at all, and not by when they were made. */
    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        readStatement(content, new MaskingSink(sink));
    }

    abstract void readStatement(Content content, Sink sink) throws IOException;

    /** Returns the account that a file states, or else the one that the user has named, or else a default. */
    static BankAccount chooseAccount(String number, String bank, String fallback, ReadOptions options, Sink sink) {
        if (!number.isEmpty()) {
            return BankAccount.parse(number, bank);
        }
        return BankAccount.named(options.statement().account().orElseGet(() -> {
            sink.assumed(
                    "The file names no account, so all files of its layout count as one. Use --account-name to tell several apart.");
            return fallback;
        }));
    }
}
