package datapunk.lake.formats.telegram;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.json.JsonOutline;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads {@code result.json}, message by message. */
public final class TelegramReader implements FormatReader {
    private static final Pattern CHAT_TYPE = Pattern.compile(
            "\"type\"\\s*:\\s*\"(?:(?:personal|bot)_chat|saved_messages|replies|verification_codes|(?:private|public)_(?:group|supergroup|channel))\"");

    @Override
    public String format() {
        return "telegram";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Telegram",
                "Telegram Desktop, “Export Telegram data” or “Export chat history”, in the format JSON",
                "messages, notices, polls and calls with sender and time; attached files, reactions, links and shared"
                        + " locations; the phone numbers of contacts that have a user ID",
                "exports in the format HTML, text formatting, the contact list, sessions, stories and profile data");
    }

    /** Version 2 reads Telegram's invalid JSON, full names, missed conference calls and custom notices. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ZONE);
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT
                || !outline.hasAny("messages", "about", "chats", "left_chats", Account.OWNER)) {
            return 0;
        }
        String text = head.text();
        boolean hasMessages = text.contains("\"messages\"")
                && (CHAT_TYPE.matcher(text).find()
                        || (text.contains("\"date_unixtime\"") && text.contains("\"text\"")));
        boolean isChat = outline.hasAny("messages", "chats", "left_chats") && hasMessages;
        return isChat || isAccount(outline, text) ? 95 : 0;
    }

    /** Whether it begins like a full export, in which contacts can fill the head. */
    private static boolean isAccount(JsonOutline outline, String text) {
        boolean hasOwner =
                outline.hasAny(Account.OWNER) && text.contains("\"user_id\"") && text.contains("\"first_name\"");
        boolean hasContacts = outline.hasAny("contacts") && text.contains("\"phone_number\"");
        boolean namesTelegram = outline.hasAny("contacts", "frequent_contacts", "chats") && text.contains("Telegram");
        return hasOwner || (outline.hasAny("about") && text.contains("\"list\"") && (hasContacts || namesTelegram));
    }

    @Override
    public Optional<String> wrongExport(ContentHead head) {
        boolean isHtml = head.startsWith('<')
                && head.text().contains("class=\"page_wrap\"")
                && (head.text().contains("<title>Exported Data</title>")
                        || head.text().contains("page_body chat_page"));
        return isHtml
                ? Optional.of(
                        "This Telegram export is in the format HTML, from which chats cannot be read. In Telegram Desktop,"
                                + " open Settings > Advanced > Export Telegram data, or Export chat history in a chat's menu, and choose"
                                + " the format JSON.")
                : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var export = new Export();
        var twice = new RewindableInput(content.bytes());
        var messages = new TelegramMessages(content, sink, export.account());
        try {
            survey(export, twice);
            twice.rewind();
            Optional<String> damage = export.read(twice, (chat, message) -> {
                messages.add(chat, message);
                return true;
            });
            messages.flush();
            damage.ifPresent(sink::partial);
        } catch (IOException e) {
            messages.flush();
            throw e;
        } finally {
            twice.release();
        }
    }

    /** Ends at the first message, unless another program has sorted the fields so that a chat's name comes after it. */
    private static void survey(Export export, InputStream in) {
        try {
            export.read(in, (chat, _) -> !chat.hasType());
        } catch (IOException _) {
            // The second pass reports the damage.
        }
    }
}
