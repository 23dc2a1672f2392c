package datapunk.lake.formats.outlook;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.SeekableContainerReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.outlook.convert.MimeEmail;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.pst.PstHeader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Outlook's mailboxes of any size, item by item. */
public final class PstReader implements SeekableContainerReader {
    private static final Pattern EMAIL_NAME = Pattern.compile("(\\d{1,10})\\.eml");

    @Override
    public String format() {
        return "outlook-pst";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Outlook mailbox (PST)",
                "Outlook for Windows, “Export to a file”; Outlook.com, “Export mailbox”",
                "emails with their attachments, and their folders and categories as labels; appointments with recurrence; contacts; tasks; notes",
                "contact groups, journal entries, deleted items other than emails, embedded objects, the files attached to other items than emails");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        return PstHeader.hasSignature(head) && PstHeader.findObstacle(head).isEmpty() ? CERTAIN : 0;
    }

    @Override
    public Optional<String> wrongExport(ContentHead head) {
        if (head.startsWith('<') && head.text().contains("<OPFMessage")) {
            return Optional.of(
                    "Emails in an archive of Outlook for Mac (OLM) cannot be read. Connect the account, or export a PST.");
        }
        return PstHeader.hasSignature(head) ? PstHeader.findObstacle(head) : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        try {
            LocalContent.use(content, file -> new PstImport(file, content, sink).run());
        } catch (DamageException e) {
            sink.partial("This Outlook mailbox cannot be read: " + e.getMessage() + ". Copy or export it again.");
        }
    }

    @Override
    public void extract(Content content, Visitor visitor) throws IOException {
        LocalContent.use(content, file -> {
            var mailbox = new Mailbox(file);
            mailbox.visitItems(entry -> visitor.readPart(entry.position().getAsLong(), () -> {
                Optional<MimeEmail> email = mailbox.findEmail(entry.id());
                if (email.isPresent()) {
                    visitor.visit(
                            Integer.toUnsignedString(entry.id()) + ".eml",
                            email.get().open());
                }
            }));
        });
    }

    @Override
    public InputStream open(SteadyFile container, String name) throws IOException {
        Matcher id = EMAIL_NAME.matcher(name);
        Optional<MimeEmail> email =
                id.matches() ? new Mailbox(container).findEmail((int) Long.parseLong(id.group(1))) : Optional.empty();
        return email.orElseThrow(() -> new EOFException("the mailbox no longer has this email"))
                .open();
    }
}
