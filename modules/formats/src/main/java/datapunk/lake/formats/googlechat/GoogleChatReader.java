package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import java.io.IOException;
import java.util.Set;

/** Reads the conversations of Google Chat, which include those of Hangouts. */
public final class GoogleChatReader implements FormatReader {
    private static final String MESSAGES = "messages";

    @Override
    public String format() {
        return "google-chat";
    }

    /** Version 2 has the same records, but reading them again clears the quotations of deleted messages. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Chat",
                "Google Takeout, “Chat”; no real file has confirmed reactions, edits, deleted messages, the account's own address or other languages than English",
                "messages with sender and time; attached files, links, reactions, quoted texts and the texts before an edit",
                "formatting, link previews, unsent drafts and the members of spaces with more than 20");
    }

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
        if (outline.root() != JsonOutline.Root.OBJECT) {
            return 0;
        }
        JsonOutline messages = JsonOutline.ofArray(head, MESSAGES);
        boolean hasMessages = messages.hasAny("creator", "deletion_metadata")
                && messages.hasAny("created_date", "updated_date", "deleted_date");
        boolean hasMembers = ((head.name().equals("group_info.json") && outline.hasAny("members"))
                        || outline.hasAny("membership_info"))
                && head.text().contains("\"user_type\"");
        return hasMessages || hasMembers ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        sink.count("files");
        TakeoutSurvey survey = TakeoutSurvey.of(content, sink);
        var bytes = new RewindableInput(content.bytes());
        try {
            ChatGroup group = survey.findGroup(content).orElseGet(() -> ChatGroup.read(bytes));
            bytes.rewind();
            new JsonElementReader(bytes, Set.of(MESSAGES), Set.of())
                    .forEach(sink, new GoogleChatMessages(content, sink, group, survey.getOwners())::write);
        } finally {
            bytes.release();
        }
    }
}
