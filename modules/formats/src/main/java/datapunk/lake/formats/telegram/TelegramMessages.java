package datapunk.lake.formats.telegram;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatTimes;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.chat.UnixTimes;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes the messages of one export, chat by chat. */
final class TelegramMessages {
    private static final Feed FEED = Feed.measured("telegram");
    private static final int MAX_WAITING_BYTES = 1 << 20;
    private static final Set<String> READ = Set.of(
            "type",
            "date",
            "date_unixtime",
            "from",
            "actor",
            "text",
            "text_entities",
            "information_text",
            "photo",
            "photo_file_size",
            "file",
            "file_name",
            "file_size",
            "thumbnail",
            "thumbnail_file_size",
            "mime_type",
            "reactions",
            "reply_to_message_id",
            "forwarded_from",
            "edited",
            "location_information",
            "place_name",
            "address");

    private final Content content;
    private final Sink sink;
    private final Account account;
    private final ChatWriter writer;
    private final ChatTimes times;
    private final TimestampParser parser = new TimestampParser();
    private final List<JsonElement> waiting = new ArrayList<>();
    private @Nullable Chat current;
    private Conversation conversation = new Conversation("", "", List.of(), List.of());

    TelegramMessages(Content content, Sink sink, Account account) {
        this.content = content;
        this.sink = sink;
        this.account = account;
        this.writer = new ChatWriter(FEED, sink, false);
        this.times = new ChatTimes(content.options(), sink);
    }

    /** Adds a message. The first ones of a chat wait for one that names the other person. */
    void add(Chat chat, JsonElement element) {
        if (!chat.equals(current)) {
            flush();
            current = chat;
            conversation = chat.conversation(account, element.tree());
            times.restart();
            sink.count("chats");
        }
        if (chat.lacksFullName()) {
            chat.learnFullName(element.tree());
            conversation = chat.conversation(account, element.tree());
        }
        waiting.add(element);
        if (!chat.lacksFullName() || element.position() - waiting.getFirst().position() > MAX_WAITING_BYTES) {
            flush();
        }
    }

    /** Writes the messages that are waiting. */
    void flush() {
        waiting.forEach(element -> write(Objects.requireNonNull(current), element));
        waiting.clear();
    }

    private void write(Chat chat, JsonElement element) {
        JsonTree source = element.tree();
        if (source.get("type").text().orElse("").equals("unsupported")
                && !source.firstOf("date_unixtime", "date").isPresent()) {
            sink.count("unsupported");
            sink.assumed(
                    "Telegram exported some messages as empty placeholders, which were left out. Update Telegram Desktop and export again to get them.");
            return;
        }
        sink.count("messages");
        ChatMessage message = writer.message(element.position());
        if (!setTime(source, message)) {
            element.rejectTime(sink, "date");
            return;
        }
        long sender = Account.id(source.firstOf("from_id", "actor_id"));
        Direction direction = chat.direction(sender, account);
        message.from(source.firstOf("from", "actor").text().orElse(""), account.number(sender), direction);
        String text = MessageText.of(source);
        message.text(text);
        if (source.get("type").text().orElse("").equals("service")) {
            addAction(source, message, direction, text);
        }
        addFiles(source, message);
        addDetails(source, message);
        message.putOthers(source, READ, UnaryOperator.identity());
        OptionalLong id = source.get("id").wholeNumber();
        if (id.isPresent()) {
            writer.write(conversation, message, ItemRecord.key(conversation.key(), id));
        } else {
            writer.writeNumbered(conversation, message, ItemRecord.key(conversation.key(), "", text));
        }
    }

    /** Before 2022, exports have only the local time of the computer that made them. */
    private boolean setTime(JsonTree source, ChatMessage message) {
        OptionalLong time =
                UnixTimes.millis(source.get("date_unixtime").number().orElse(0));
        if (time.isPresent()) {
            message.at(time.getAsLong());
        } else if (!parser.parse(source.get("date").text().orElse(""))) {
            return false;
        } else if (parser.hasZone()) {
            message.at(parser.millis());
        } else {
            times.set(message, parser.millis());
        }
        return true;
    }

    private static void addAction(JsonTree source, ChatMessage message, Direction direction, String text) {
        String action = source.get("action").text().orElse("");
        String reason = source.get("is_missed").booleanValue().orElse(false)
                ? "missed"
                : source.get("discard_reason").text().orElse("");
        if (!action.equals("phone_call") && !action.equals("group_call") && !action.equals("conference_call")) {
            message.system();
            message.text(text.isEmpty() ? MessageText.ofAction(source) : text);
        } else if (direction != Direction.OUT && (reason.equals("missed") || reason.equals("busy"))) {
            message.call(reason.equals("busy") ? "rejected" : "missed", 0);
        } else {
            message.call(
                    source.firstOf("duration_seconds", "duration").wholeNumber().orElse(0));
        }
    }

    private void addFiles(JsonTree source, ChatMessage message) {
        source.get("photo")
                .text()
                .ifPresent(path -> message.attach(file(path, "", "image", source.get("photo_file_size"))));
        source.get("file")
                .text()
                .ifPresent(path -> message.attach(file(
                        path, source.get("file_name").text().orElse(""), type(source, path), source.get("file_size"))));
    }

    private static String type(JsonTree source, String path) {
        return switch (source.get("media_type").text().orElse("")) {
            case "sticker" -> "sticker";
            case "voice_message", "audio_file" -> source.get("mime_type").text().orElse("audio");
            case "video_message", "video_file", "animation" ->
                source.get("mime_type").text().orElse("video");
            default -> source.get("mime_type").text().orElse(Attachment.typeOf(path));
        };
    }

    /** A sentence in parentheses stands for a file that was not exported. */
    private Attachment file(String path, String name, String type, JsonTree size) {
        long bytes = size.wholeNumber().orElse(-1);
        return path.isEmpty() || path.startsWith("(")
                ? Attachment.absent(name, type, bytes)
                : Attachment.at(path, content, type, bytes);
    }

    private static void addDetails(JsonTree source, ChatMessage message) {
        source.get("text").items().forEach(piece -> piece.get("href").text().ifPresent(message::link));
        JsonTree place = source.get("location_information");
        if (place.isPresent()) {
            message.location(
                    place.get("longitude").number().orElse(Double.NaN),
                    place.get("latitude").number().orElse(Double.NaN));
        }
        message.put("replyTo", source.get("reply_to_message_id").text().orElse(""));
        message.put("forwardedFrom", source.get("forwarded_from").text().orElse(""));
        List<JsonTree> reactions = source.get("reactions").items();
        for (JsonTree reaction : reactions) {
            long count = reaction.get("count").wholeNumber().orElse(0);
            List<JsonTree> recent = reaction.get("recent").items();
            String name = count == 1 && recent.size() == 1
                    ? recent.getFirst().get("from").text().orElse("")
                    : "";
            // Custom and paid reactions have no emoji.
            message.react(reaction.get("emoji").text().orElse("⭐"), name, count);
        }
        // A reaction sets the time of the last edit too, and old exports give 1970 for none.
        if (reactions.isEmpty() && source.get("edited").text().orElse("").startsWith("2")) {
            message.attributes().putJson("edited", "true");
        }
    }
}
