package datapunk.lake.formats.outlook;

import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.calendar.CalendarWalk;
import datapunk.lake.formats.contacts.VcardReader;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.mail.ConvertedEmails;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.formats.outlook.convert.CalendarText;
import datapunk.lake.formats.outlook.convert.ContactText;
import datapunk.lake.formats.outlook.convert.ItemBody;
import datapunk.lake.formats.outlook.convert.MimeEmail;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.pst.PstFolders;
import datapunk.lake.formats.vobject.RepeatedKeys;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SourceRecord;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.io.function.IOConsumer;

/** Makes the records of the items in one file, and reports what it leaves out. */
final class OutlookItems {
    /** The most characters that describe a rejected item. */
    static final int MAX_FRAGMENT = 150;

    private static final Feed NOTES = new Feed("outlook", Feed.Precision.SECOND, false);
    private static final int MAX_NAMED_CLASSES = 20;

    private final Sink sink;
    private final ConvertedSink converted = new ConvertedSink();
    private final ConvertedEmails emails = new ConvertedEmails(converted);
    private final CalendarWalk calendar = new CalendarWalk(ReadOptions.NONE, converted);
    private final IOConsumer<InputStream> cards = VcardReader.openSeries(converted);
    private final Set<String> otherClasses = new TreeSet<>();
    private final RepeatedKeys noteKeys = new RepeatedKeys();
    private long position;
    private int damagedAttachments;

    OutlookItems(Sink sink) {
        this.sink = sink;
    }

    /**
     * Adds the records of an item at this byte offset.
     *
     * @throws DamageException before any record of it
     * @throws LimitException likewise
     */
    void add(MapiProperties item, PstFolders.Folder folder, long position) throws IOException {
        this.position = position;
        sink.count(convert(item, folder));
    }

    /** Returns the name under which the report counts the item. */
    private String convert(MapiProperties item, PstFolders.Folder folder) throws IOException {
        ItemClass kind = ItemClass.find(item);
        if (kind != ItemClass.EMAIL && EmailLabels.isDeleted(folder)) {
            sink.assumed("Deleted items were left out, except for emails, which have the label Trash.");
            return "deleted_items";
        }
        String folderName = folder.path().isEmpty() ? "" : folder.path().getLast();
        switch (kind) {
            case EMAIL -> addEmail(item, folder);
            case APPOINTMENT -> addToCalendar(CalendarText.writeAppointment(item, folderName));
            case TASK -> addToCalendar(CalendarText.writeTask(item, folderName));
            case CONTACT -> cards.accept(ContactText.write(item));
            case NOTE -> addNote(item);
            case OTHER -> noteOtherClass(item.readText(MapiProperty.MESSAGE_CLASS));
        }
        return kind.getCountName();
    }

    private void addEmail(MapiProperties item, PstFolders.Folder folder) throws IOException {
        String subject = shorten(item.readSubject(), MAX_FRAGMENT);
        var email = new MimeEmail(item, EmailLabels.list(item, folder));
        emails.add(email.open(), position, item.getBudget());
        email.getOversizedAttachments()
                .forEach(attachment -> OversizedItems.reject(
                        sink,
                        attachment.limit(),
                        position,
                        shorten(attachment.name() + " (" + subject + ")", MAX_FRAGMENT)));
        for (String attachment : email.getDamagedAttachments()) {
            damagedAttachments++;
            sink.reject("file-damaged", "", position, shorten(attachment + " (" + subject + ")", MAX_FRAGMENT));
        }
        if (email.countAttachmentsWithoutFile() > 0) {
            sink.count("attachments_without_file", email.countAttachmentsWithoutFile());
            sink.assumed("Attachments that are links or embedded objects, and not files, were left out.");
        }
    }

    private void addToCalendar(CalendarText text) throws IOException {
        calendar.read(text.open());
        if (text.isRuleLost()) {
            sink.count("recurrences_not_converted");
            sink.assumed(
                    "Some appointments or tasks repeat in a way that could not be converted, and appear only once.");
        }
        if (text.countAttachments() > 0) {
            sink.count("attachments_only_named", text.countAttachments());
            sink.assumed("Of the files attached to appointments and tasks, only the names were kept.");
        }
    }

    /** The search key stays the same when a note is edited or copied into another mailbox. */
    private void addNote(MapiProperties item) throws IOException {
        var note = new NoteBuilder();
        item.readCategories().forEach(note::addTag);
        item.readTime(MapiProperty.MODIFICATION_TIME).ifPresent(time -> {
            note.getAttributes().put("modified", time.toString());
            sink.noteExportTime(time.toEpochMilli());
        });
        Optional<Instant> created = item.readTime(MapiProperty.CREATION_TIME, MapiProperty.SUBMIT_TIME);
        String title = item.readSubject();
        String text = ItemBody.readPlain(item);
        String searchKey = item.readHex(MapiProperty.SEARCH_KEY);
        var record = ItemRecord.of(NOTES, ObservationKind.NOTE, position)
                .key(
                        searchKey,
                        searchKey.isEmpty() ? text : noteKeys.addition(ItemRecord.key(searchKey, created), text))
                .at(created.stream().mapToLong(Instant::toEpochMilli).findFirst());
        sink.record(note.build(record, title, NoteBuilder.removeTitle(title, text), sink));
    }

    private void noteOtherClass(String name) {
        if (otherClasses.size() < MAX_NAMED_CLASSES) {
            otherClasses.add(shorten(name, 60));
        }
    }

    static String shorten(String text, int max) {
        return text.codePoints()
                .limit(max)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Reports the classes that were left out, and returns a sentence if attachments were. */
    Optional<String> finish() {
        if (!otherClasses.isEmpty()) {
            sink.assumed("Items of these classes were left out: " + String.join(", ", otherClasses) + ".");
        }
        return Optional.of(damagedAttachments)
                .filter(count -> count > 0)
                .map(count -> String.format(
                        Locale.ROOT,
                        "Attachments that are truncated or damaged, and are missing from their emails: %,d.",
                        count));
    }

    /** Gives records their place in the Outlook file, and drops the counts of a format that the user never had. */
    private final class ConvertedSink implements Sink {
        @Override
        public void record(SourceRecord record) {
            if (record instanceof ItemRecord item) {
                sink.record(item.withPosition(position));
            }
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long convertedPosition, String fragment) {
            sink.reject(reason, field, position, fragment);
        }

        @Override
        public void partial(String why) {
            sink.partial(why);
        }

        /** Outlook's readers have no options, so the advice to use one is left out. */
        @Override
        public void assumed(String sentence) {
            sink.assumed(sentence.replaceFirst(" Use --.*", ""));
        }
    }
}
