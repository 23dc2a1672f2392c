package datapunk.lake.formats.outlook;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.SeekableContainerReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.outlook.convert.MimeEmail;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.msg.CompoundFile;
import datapunk.lake.formats.outlook.msg.MsgObject;
import datapunk.lake.formats.outlook.pst.PstFolders;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the files in which Outlook saves one email, appointment, contact, task or note. */
public final class MsgReader implements SeekableContainerReader {
    private static final Pattern ENTRY_NAME =
            Pattern.compile("__(substg1|(properties|nameid|recip|attach)_version1)\\.0.*");

    @Override
    public String format() {
        return "outlook-msg";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Individual Outlook items (MSG)",
                "saved from Outlook, or dragged out of it",
                "an email with its attachments, or an appointment, contact, task or note",
                "the same as in a PST");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Old Office documents are compound files too. The file name decides only if the directory lies beyond the head. */
    @Override
    public int certainty(ContentHead head) {
        if (!CompoundFile.hasSignature(head)) {
            return 0;
        }
        boolean isItem = CompoundFile.findFirstName(head)
                .filter(ENTRY_NAME.asMatchPredicate())
                .isPresent();
        return isItem || head.name().toLowerCase(Locale.ROOT).endsWith(".msg") ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        LocalContent.use(content, file -> {
            var items = new OutlookItems(sink);
            sink.count("items");
            try {
                items.add(MsgObject.open(file), PstFolders.Folder.UNKNOWN, 0);
                items.finish().ifPresent(sink::assumed);
            } catch (LimitException e) {
                OversizedItems.reject(sink, e, 0, content.name());
            } catch (DamageException e) {
                sink.partial("This Outlook item is truncated or damaged: " + e.getMessage()
                        + ". Save it from Outlook again.");
            }
        });
    }

    @Override
    public void extract(Content content, Visitor visitor) throws IOException {
        LocalContent.use(content, file -> {
            Optional<MimeEmail> email = findEmail(file);
            if (email.isPresent()) {
                visitor.visit("email.eml", email.get().open());
            }
        });
    }

    @Override
    public InputStream open(SteadyFile container, String name) throws IOException {
        return findEmail(container)
                .orElseThrow(() -> new EOFException("the file no longer has an email"))
                .open();
    }

    private static Optional<MimeEmail> findEmail(SteadyFile file) throws IOException {
        try {
            MapiProperties item = MsgObject.open(file);
            return ItemClass.find(item) == ItemClass.EMAIL
                    ? Optional.of(new MimeEmail(item, EmailLabels.list(item, PstFolders.Folder.UNKNOWN)))
                    : Optional.empty();
        } catch (DamageException | LimitException _) {
            return Optional.empty();
        }
    }
}
