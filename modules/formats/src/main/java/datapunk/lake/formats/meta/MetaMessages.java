package datapunk.lake.formats.meta;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.chat.UnixTimes;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the messages of one file, in the shape of the usual download or in that of encrypted chats. */
final class MetaMessages {
    /** One feed for both services, because a file does not say which one it is from. */
    private static final Feed FEED = Feed.measured("meta");

    /** The fields with attachments, and their types. Without a type, the file's name tells it. */
    private static final List<Map.Entry<String, String>> ATTACHMENTS = List.of(
            Map.entry("photos", "image"),
            Map.entry("videos", "video"),
            Map.entry("audio_files", "audio"),
            Map.entry("gifs", "image"),
            Map.entry("sticker", "sticker"),
            Map.entry("files", ""),
            Map.entry("media", ""));

    private static final Set<String> READ = Set.of(
            "sender_name",
            "senderName",
            "timestamp_ms",
            "timestamp",
            "content",
            "text",
            "photos",
            "videos",
            "audio_files",
            "gifs",
            "sticker",
            "files",
            "media",
            "reactions",
            "call_duration",
            "missed",
            "is_unsent",
            "isUnsent",
            "type",
            "share",
            "sender_id_INTERNAL");
    private static final Set<String> PLAIN_TYPES =
            Set.of("Generic", "Share", "Call", "text", "media", "link", "placeholder");
    private static final Set<String> NOTICES = Set.of("Subscribe", "Unsubscribe", "admin");

    private final Content content;
    private final Sink sink;
    private final MetaThread thread;
    private final Conversation conversation;
    private final ChatWriter writer;
    private @Nullable String service;

    MetaMessages(Content content, Sink sink, MetaThread thread) {
        this.content = content;
        this.sink = sink;
        this.thread = thread;
        this.conversation = thread.conversation(content);
        this.writer = new ChatWriter(FEED, sink, thread.isNewestFirst());
    }

    static OptionalLong time(JsonTree source) {
        return UnixTimes.millis(
                source.firstOf("timestamp_ms", "timestamp").number().orElse(0));
    }

    void write(JsonElement element) {
        sink.count("messages");
        JsonTree source = element.tree();
        OptionalLong time = time(source);
        if (time.isEmpty()) {
            element.rejectTime(sink, "timestamp_ms");
            return;
        }
        ChatMessage message = writer.message(element.position());
        message.at(time.getAsLong());
        service = service == null ? thread.service(content, sink) : service;
        message.put("service", service);
        String sender = Mojibake.text(source.firstOf("sender_name", "senderName"));
        message.from(sender, "", thread.direction(sender));
        String text = Mojibake.text(source.firstOf("content", "text"));
        String shared = Mojibake.text(source.at("share", "share_text"));
        message.text(text.contains(shared) ? text : text.isEmpty() ? shared : text + "\n" + shared);
        addType(source, message, thread.direction(sender));
        addParts(source, message);
        message.putOthers(source, READ, Mojibake::repair);
        // Names and folders change between downloads, so they are left out wherever the time is exact enough.
        writer.writeNumbered(
                conversation,
                message,
                ItemRecord.key(thread.hasMilliseconds() ? "" : conversation.key(), isWordedByMeta(source) ? "" : text));
    }

    /** The text of a call or a notice has names in it, and is in the language of the download. */
    private static boolean isWordedByMeta(JsonTree source) {
        return isCall(source) || isNotice(source);
    }

    private static boolean isCall(JsonTree source) {
        return source.get("call_duration").isPresent()
                || source.get("type").text().orElse("").equals("Call");
    }

    private static boolean isNotice(JsonTree source) {
        return NOTICES.contains(source.get("type").text().orElse(""))
                || source.get("users").isPresent();
    }

    private static void addType(JsonTree source, ChatMessage message, Direction direction) {
        if (isCall(source)) {
            if (source.get("missed").booleanValue().orElse(false) && direction != Direction.OUT) {
                message.call("missed", 0);
            } else {
                message.call(source.get("call_duration").wholeNumber().orElse(0));
            }
        } else if (isNotice(source)) {
            message.system();
        }
        if (source.firstOf("is_unsent", "isUnsent").booleanValue().orElse(false)) {
            message.put("status", "unsent");
        }
        source.get("type")
                .text()
                .filter(type -> !PLAIN_TYPES.contains(type))
                .ifPresent(type -> message.put("type", type));
    }

    private void addParts(JsonTree source, ChatMessage message) {
        for (Map.Entry<String, String> field : ATTACHMENTS) {
            JsonTree value = source.get(field.getKey());
            for (JsonTree file : value.names().isEmpty() ? value.items() : List.of(value)) {
                attach(Mojibake.text(file.get("uri")), field.getValue(), message);
            }
        }
        for (JsonTree reaction : source.get("reactions").items()) {
            message.react(Mojibake.text(reaction.get("reaction")), Mojibake.text(reaction.get("actor")), 0);
        }
        JsonTree share = source.get("share");
        message.share(Mojibake.text(share.get("link")));
        message.putOthers(share, Set.of("link", "share_text"), Mojibake::repair);
    }

    private void attach(String uri, String stated, ChatMessage message) {
        message.link(uri);
        message.attach(attachment(uri, stated.isEmpty() ? Attachment.typeOf(uri) : stated, content));
    }

    static Attachment attachment(String uri, String type, Content content) {
        // Instead of a path there may be a web address, or a sentence that says that the download failed.
        boolean isPath = !uri.contains("://") && uri.lastIndexOf('.') > uri.lastIndexOf('/') && !uri.endsWith(".");
        return isPath ? Attachment.at(uri, content, type, -1) : Attachment.absent("", type, -1);
    }
}
