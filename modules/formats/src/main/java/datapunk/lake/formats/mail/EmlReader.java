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

/** Reads files of one mail each (eml, emlx), as mail programs save them. */
public final class EmlReader implements FormatReader {
    @Override
    public String format() {
        return "eml";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Individual emails (eml, emlx)",
                "saved from Thunderbird, Apple Mail, Outlook or Gmail",
                "the email with sender, recipients, text and attachment names; bookings and orders in its markup"
                        + " and Wallet passes",
                "transport headers; attachments stay in their files");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 8 has the corrections of version 8 of mbox. */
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
        // Most contents are no mails, and their first line says so.
        String start = head.latin1(MailStart.LONGEST_NAME);
        int skipped = Emlx.prefixLength(start);
        if (skipped == 0 && start.startsWith("\u00ef\u00bb\u00bf")) {
            start = start.substring(3);
        }
        return MailStart.isHeader(start.substring(skipped))
                        && MailStart.isMail(head.text().substring(skipped))
                ? CERTAIN
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var file = new Emlx(content.bytes());
        var lines = new MailLines(file.message(), false, file.offset());
        var mails = new Mails(content.options(), sink);
        Message message = mails.read(lines);
        if (message.headers().all().isEmpty()) {
            sink.reject("headers-missing", "", 0, "");
            return;
        }
        mails.add(message, OptionalLong.empty());
        while (lines.nextMessage()) {
            mails.add(mails.read(lines), OptionalLong.empty());
        }
        mails.finish();
        if (!file.hasDeclaredLength()) {
            sink.partial("This Apple Mail file does not match the length declared in its first line. The email may be"
                    + " truncated.");
        }
    }
}
