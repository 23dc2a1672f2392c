package datapunk.lake.formats.mail;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.ItemBudget;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/** Reads emails that the lake itself has written as MIME, from a format that does not keep their original bytes. */
public final class ConvertedEmails {
    /** Names that format. It makes such an email the same record as its original; see {@link MessageKeys}. */
    public static final String HEADER = "X-Lake-Converted-From";

    private final Mails mails;

    /** The emails of one file. */
    public ConvertedEmails(Sink sink) {
        this.mails = new Mails(ReadOptions.NONE, sink);
    }

    /** Adds the item of an email that was found at this byte offset. */
    public void add(InputStream email, long position, ItemBudget budget) throws IOException {
        mails.add(mails.read(new MailLines(email, false, position), budget), OptionalLong.empty());
    }

    /** Whether the value of a {@code Date} header states a time with its zone. */
    public static boolean isCompleteDate(String value) {
        MailDate date = MailDate.of(value);
        return date.hasZone() && date.instant().isPresent();
    }
}
