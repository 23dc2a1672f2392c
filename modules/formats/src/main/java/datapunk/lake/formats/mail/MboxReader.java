package datapunk.lake.formats.mail;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;

/** Reads mailboxes (mbox) of any size, such as that of Gmail in a Takeout, message by message. */
public final class MboxReader implements FormatReader {
    private static final int LONGEST_SEPARATOR = 1000;

    @Override
    public String format() {
        return "mbox";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Mail (mbox)",
                "Google Takeout, “Mail”; Thunderbird, Apple Mail and most other mail programs",
                "all emails with sender, recipients, labels, up to 100,000 characters of text, and"
                        + " attachment names; bookings and orders in their markup and Wallet passes",
                "transport headers; attachments stay in their files");
    }

    /**
     * Version 4 replaces a date in the future, and keeps different emails with the same ID and time apart. Version 5
     * reads nested comments in addresses. Version 6 adds checksums, and version 7 the files in winmail.dat.
     * Version 8 adds bookings and orders.
     */
    @Override
    public int version() {
        return 8;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('F')) {
            return 0;
        }
        String start = head.text().substring(0, Math.min(head.text().length(), LONGEST_SEPARATOR));
        int end = start.indexOf('\n');
        return end > 0
                        && start.startsWith("From ")
                        && MailDate.isSeparator(start.substring(0, end).stripTrailing())
                ? CERTAIN
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var lines = new MailLines(content.bytes(), true);
        var mails = new Mails(content.options(), sink);
        while (lines.nextMessage()) {
            OptionalLong separated = MailDate.ofSeparator(lines.text());
            long position = lines.position();
            sink.readPart(position, () -> mails.add(mails.read(lines), separated), () -> mails.skip(lines, position));
        }
        sink.count("lines_starting_From", lines.linesStartingFrom());
        mails.finish();
    }
}
