package datapunk.lake.formats.twitter;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes the direct messages of one file, and the notices of its groups. */
final class DirectMessages {
    private static final Feed FEED = Feed.measured("x.messages");
    private static final String TIME = "createdAt";
    private static final Set<String> READ =
            Set.of("id", TIME, "senderId", "recipientId", "text", "urls", "mediaUrls", "reactions");
    private static final Map<String, String> EMOJI = Map.of(
            "like",
            "❤️",
            "funny",
            "😂",
            "surprised",
            "😮",
            "sad",
            "😢",
            "excited",
            "🔥",
            "agree",
            "👍",
            "disagree",
            "👎");

    private final DataFile file;
    private final Content content;
    private final Sink sink;
    private final Conversations conversations;
    private final ChatWriter writer;
    private Conversation conversation;

    DirectMessages(DataFile file, Content content, Sink sink, Conversations conversations) {
        this.file = file;
        this.content = content;
        this.sink = sink;
        this.conversations = conversations;
        this.writer = new ChatWriter(FEED, sink, true);
        this.conversation = conversations.get("");
    }

    void write(JsonElement element) {
        if (element.name().equals(Conversations.ID)) {
            sink.count("dmConversation");
            conversation = conversations.get(text(element.tree()));
        } else if (element.name().equals(Conversations.MESSAGES)
                || element.rejectReason().isPresent()) {
            sink.count("messages");
            String type = element.tree().names().stream().findFirst().orElse("");
            write(type, element.within(type));
        }
    }

    private void write(String type, JsonElement element) {
        JsonTree source = element.tree();
        OptionalLong time = TimestampParser.millis(text(source.get(TIME)));
        if (time.isEmpty()) {
            element.rejectTime(sink, TIME);
            return;
        }
        ChatMessage message = writer.message(element.position());
        message.at(time.getAsLong());
        message.put("service", "x");
        String sender = text(source.firstOf("senderId", "initiatingUserId"));
        message.from(sender, "", conversations.direction(sender));
        String id = text(source.get("id"));
        if (type.equals("messageCreate") || type.equals("welcomeMessageCreate")) {
            message.text(DataFile.unescaped(source.get("text")));
            addParts(source, id, message);
        } else {
            message.system();
            message.text(notice(type, source));
        }
        message.putOthers(source, READ, UnaryOperator.identity());
        if (id.isEmpty()) {
            writer.writeNumbered(conversation, message, ItemRecord.key(conversation.key(), type));
        } else {
            writer.write(conversation, message, id);
        }
    }

    private void addParts(JsonTree source, String id, ChatMessage message) {
        source.get("urls").items().forEach(url -> message.link(text(url.get("expanded"))));
        source.get("mediaUrls").items().forEach(url -> message.attach(file.attachment(id, text(url), content)));
        for (JsonTree reaction : source.get("reactions").items()) {
            String key = text(reaction.get("reactionKey"));
            message.react(EMOJI.getOrDefault(key, key), text(reaction.get("senderId")), 0);
        }
    }

    private static String notice(String type, JsonTree source) {
        String accounts =
                source.get("userIds").items().stream().map(DirectMessages::text).collect(Collectors.joining(", "));
        return switch (type) {
            case "joinConversation" -> "You joined the group";
            case "participantsJoin" -> "Joined: " + accounts;
            case "participantsLeave" -> "Left: " + accounts;
            case "conversationNameUpdate" -> "Group name: " + text(source.get("name"));
            default -> type;
        };
    }

    private static String text(JsonTree value) {
        return value.text().orElse("");
    }
}
