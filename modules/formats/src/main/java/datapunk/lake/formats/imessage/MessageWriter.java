package datapunk.lake.formats.imessage;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.imessage.MessageTables.Message;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.Feed;
import datapunk.lake.model.FormerConversation;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MapLinks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;

/** Writes the messages of one database. What differs between devices, such as row IDs and read receipts, is left out. */
final class MessageWriter {
    private static final Feed FEED = Feed.measured("imessage");
    private static final List<String> KEPT =
            List.of("guid", "subject", "associated_message_guid", "balloon_bundle_id", "expressive_send_style_id");

    private final MessageTables tables;
    private final Content content;
    private final Sink sink;
    private final ChatWriter writer;
    private boolean isDamaged;

    MessageWriter(MessageTables tables, Content content, Sink sink) {
        this.tables = tables;
        this.content = content;
        this.sink = sink;
        this.writer = new ChatWriter(FEED, sink, false);
    }

    /**
     * Writes all readable messages, and returns whether there was no damage.
     *
     * @param known an earlier state of the database, whose messages are left out unless they have changed
     */
    boolean writeAll(Optional<MessageTables> known) {
        tables.scanMessages(
                (id, message) -> {
                    if (known.isEmpty() || !known.get().contains(id, message)) {
                        add(id, message);
                    }
                },
                id -> {
                    sink.count(MessageTables.MESSAGE);
                    rejectDamaged(id, "");
                });
        return tables.isWhole() && !isDamaged;
    }

    private void rejectDamaged(long id, String column) {
        isDamaged = true;
        sink.reject("row-unreadable", column, 0, "ROWID=" + id);
    }

    private void add(long id, Message message) {
        Row row = message.row();
        sink.count(MessageTables.MESSAGE);
        if (Tapbacks.removesSticker(row) || (Tapbacks.isTapback(row) && tables.containsGuid(Tapbacks.getTarget(row)))) {
            sink.count("reactions");
        } else if (row.getMillis("date") == 0) {
            sink.reject("time-missing", "date", 0, "ROWID=" + id);
        } else if (row.getText("guid").isEmpty()) {
            rejectDamaged(id, "guid");
        } else {
            findText(row)
                    .ifPresentOrElse(text -> write(message, clean(text)), () -> rejectDamaged(id, "attributedBody"));
        }
    }

    private static Optional<String> findText(Row row) {
        String text = row.getText("text");
        if (row.getText("attributedBody").isEmpty() || (!text.isEmpty() && row.getEditTime() == 0)) {
            return Optional.of(text);
        }
        return TypedStream.findText(row.getBytes("attributedBody"))
                .or(() -> text.isEmpty() ? Optional.empty() : Optional.of(text));
    }

    /** Removes the placeholders of attachments and of apps. */
    private static String clean(String text) {
        return text.equals("\ufffd")
                ? ""
                : StatedValues.clean(text.replace('\ufffc', '\n').strip());
    }

    private void write(Message source, String body) {
        Row row = source.row();
        ChatMessage message = writer.message(0);
        boolean isOwn = row.getNumber("is_from_me") != 0;
        message.at(row.getMillis("date"));
        message.from("", tables.getSender(row), Direction.of(isOwn));
        String text = row.getEditTime() == 0 ? body : addEdits(row, message, body);
        if (row.getNumber("item_type") != 0) {
            message.system();
            text = text.isEmpty() ? describeEvent(row) : text;
        }
        message.text(text.isEmpty() ? row.getText("subject") : text);
        if (row.getEditTime() != 0 && text.isEmpty() && source.attachments().isEmpty()) {
            message.put("status", "unsent");
        } else if (source.isDeleted()) {
            message.put("status", "deleted");
        } else if (isOwn && row.getNumber("error") != 0) {
            message.put("status", "failed");
        }
        message.put("transport", row.getText("service"));
        message.put("replyTo", row.getText("thread_originator_guid"));
        KEPT.forEach(column -> message.put(column, row.getText(column)));
        source.reactions().forEach(reaction -> message.react(reaction.emoji(), reaction.sender(), 0));
        source.attachments().forEach(file -> message.attach(toAttachment(file)));
        if (IphoneBackup.isDatabase(content.name())) {
            putTexts(
                    message, "transfer_name", source.attachments().stream().map(file -> file.getText("transfer_name")));
        }
        Chats.Chat chat = source.chat();
        if (!chat.ownKey().equals(chat.conversation().key())) {
            message.put(
                    FormerConversation.ATTRIBUTE, new FormerConversation(ItemRecord.id(FEED, chat.ownKey())).text());
        }
        writer.write(chat.conversation(), message, row.getText("guid"));
    }

    /** Returns the current text. Earlier ones lose their map links, which deleting a location would not reach. */
    private String addEdits(Row row, ChatMessage message, String text) {
        message.put("edited", Instant.ofEpochMilli(row.getEditTime()).toString());
        try {
            EditHistory.Versions versions = EditHistory.read(row.getBytes("message_summary_info"));
            putTexts(
                    message,
                    "earlierTexts",
                    versions.earlier().stream().map(earlier -> MapLinks.remove(clean(earlier))));
            return text.isEmpty() ? clean(String.join("\n", versions.current())) : text;
        } catch (DataFormatException e) {
            sink.assumed("The earlier texts of some edited messages could not be read.");
            return text;
        }
    }

    private static void putTexts(ChatMessage message, String name, Stream<String> texts) {
        String json = texts.map(text -> JsonTreeWriter.toText(new JsonTree.TextNode(text)))
                .collect(Collectors.joining(","));
        if (!json.isEmpty()) {
            message.attributes().putJson(name, "[" + json + "]");
        }
    }

    private String describeEvent(Row row) {
        boolean isFirstAction = row.getNumber("group_action_type") == 0;
        return switch (row.getText("item_type")) {
            case "1" -> (isFirstAction ? "Added " : "Removed ") + tables.getAddress(row.getNumber("other_handle"));
            case "2" -> "Named the conversation “" + row.getText("group_title") + "”";
            case "3" ->
                isFirstAction
                        ? (tables.getSender(row) + " left the conversation").strip()
                        : "Changed the conversation's picture";
            case "4" -> "Changed location sharing";
            case "5" -> "Kept an audio message";
            default -> "Notice of type " + row.getText("item_type");
        };
    }

    private Attachment toAttachment(Row file) {
        sink.count("attachments");
        String path = file.getText("filename");
        String name = file.getText("transfer_name");
        String stated = file.getNumber("is_sticker") == 0 ? file.getText("mime_type") : "sticker";
        String type = stated.isEmpty() ? Attachment.typeOf(path.isEmpty() ? name : path) : stated;
        long bytes = file.getNumber("total_bytes") > 0 ? file.getNumber("total_bytes") : -1;
        if (path.isEmpty()) {
            return Attachment.absent(name, type, bytes);
        }
        String relative = path.substring(path.indexOf("/Attachments/") + 1);
        return Attachment.at(
                IphoneBackup.isDatabase(content.name()) ? IphoneBackup.locate(path, content) : relative,
                content,
                type,
                bytes);
    }
}
