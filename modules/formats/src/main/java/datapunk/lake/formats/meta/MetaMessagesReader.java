package datapunk.lake.formats.meta;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a chat of Messenger or Instagram. It reads the file twice, because the chat's name comes after its messages. */
public final class MetaMessagesReader implements FormatReader {
    /** Class names in the pages of 2022 and later, of 2018 and later, and of the years before. */
    private static final List<List<String>> HTML_CLASSES = List.of(
            List.of("_a6-g", "_a6-h"),
            List.of("_a705", "_a706"),
            List.of("_2lej", "_2lek"),
            List.of("uiBoxWhite", "_3-9"),
            List.of("class=\"thread\"", "class=\"message_header\""));

    @Override
    public String format() {
        return "meta-messages";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Messenger and Instagram chats",
                "Meta's Accounts Center, “Export your information”, in the format JSON; for end-to-end encrypted chats,"
                        + " “Download secure storage data” in Messenger's settings",
                "messages and calls with sender and time; attached files, reactions, links and shared locations",
                "downloads in the format HTML, and the settings of a chat");
    }

    /** A download has a folder for each of thousands of chats. */
    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT || !outline.hasAny(MetaThread.MESSAGES)) {
            return 0;
        }
        JsonOutline messages = JsonOutline.ofArray(head, MetaThread.MESSAGES);
        boolean isThread = outline.hasAny("participants", "thread_path", "thread_type")
                || head.text().contains("\"Generic\"");
        boolean isUsual = messages.hasAny("sender_name")
                && (messages.hasAny("timestamp_ms") || (isThread && messages.hasAny("timestamp")));
        boolean isEncrypted = messages.hasAny("senderName")
                && messages.hasAny("timestamp")
                && (outline.hasAny("threadName") || messages.hasAny("isUnsent"));
        boolean isEmpty = outline.hasAny("participants") && outline.hasAny("thread_path", "threadName");
        return isUsual || isEncrypted || isEmpty ? CERTAIN : 0;
    }

    @Override
    public Optional<String> wrongExport(ContentHead head) {
        boolean isHtml = head.startsWith('<')
                && HTML_CLASSES.stream().anyMatch(names -> names.stream().allMatch(head.text()::contains));
        return isHtml
                ? Optional.of(
                        "This Facebook, Messenger or Instagram download is in the format HTML, from which chats and posts cannot be"
                                + " read. Request it again in Accounts Center > Your information and permissions > Export your"
                                + " information, and choose the format JSON.")
                : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var twice = new RewindableInput(content.bytes());
        try {
            var thread = new MetaThread();
            new JsonElementReader(twice, MetaThread.NAMES, Set.of()).survey(thread::add);
            twice.rewind();
            sink.count("threads");
            new JsonElementReader(twice, Set.of(MetaThread.MESSAGES), Set.of())
                    .forEach(sink, new MetaMessages(content, sink, thread)::write);
        } finally {
            twice.release();
        }
    }
}
