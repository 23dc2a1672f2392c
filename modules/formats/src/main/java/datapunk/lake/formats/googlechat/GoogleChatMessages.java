package datapunk.lake.formats.googlechat;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.activity.WrittenTime;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.ChatWriter;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MapLinks;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the messages of one {@code messages.json}. */
final class GoogleChatMessages {
    private static final Feed FEED = Feed.measured("google.chat");
    private static final String CREATED = "created_date";
    private static final String VERSIONS = "previous_message_versions";
    private static final String QUOTED = "quoted_message_metadata";
    private static final Set<String> READ = Set.of(
            "creator",
            CREATED,
            "updated_date",
            "deleted_date",
            "text",
            "attached_files",
            "annotations",
            "reactions",
            "message_id",
            VERSIONS,
            QUOTED);
    private static final Pattern UNSAFE = Pattern.compile("[%?<>\"|*/\\\\:]");
    /** Takeout shortens a file's name to this many characters before its extension. */
    private static final int MAX_STEM = 47;

    private final Content content;
    private final Sink sink;
    private final ChatGroup group;
    private final Set<String> owners;
    private final ChatWriter writer;
    private final Map<String, Integer> fileNames = new HashMap<>();
    private @Nullable Conversation conversation;

    GoogleChatMessages(Content content, Sink sink, ChatGroup group, Set<String> owners) {
        this.content = content;
        this.sink = sink;
        this.group = group;
        this.owners = owners;
        this.writer = new ChatWriter(FEED, sink, false);
    }

    void write(JsonElement element) {
        sink.count("messages");
        JsonTree source = element.tree();
        List<Attachment> files =
                source.get("attached_files").items().stream().map(this::locate).toList();
        Optional<Long> time = findTime(source);
        if (time.isEmpty()) {
            element.rejectTime(sink, CREATED);
            return;
        }
        // The ID names the group, the topic and the message. Older exports have only the topic, which its first message
        // repeats.
        String id = source.firstOf("message_id", "topic_id").text().orElse("");
        if (conversation == null) {
            conversation = beginConversation(id);
        }
        ChatMessage message = writer.message(element.position());
        message.at(time.get());
        ChatGroup.Member sender = ChatGroup.Member.of(source.get("creator"));
        message.from(
                sender.name(),
                sender.email(),
                owners.isEmpty() || sender.name().isEmpty()
                        ? Direction.UNKNOWN
                        : Direction.of(owners.contains(sender.email())));
        message.text(source.get("text").text().orElse(""));
        files.forEach(message::attach);
        source.get("annotations").items().forEach(annotation -> annotate(message, annotation));
        addDetails(message, source);
        writer.writeNumbered(
                conversation, message, ItemRecord.key(conversation.key(), id.substring(id.lastIndexOf('/') + 1)));
    }

    private Conversation beginConversation(String messageId) {
        if (owners.isEmpty()) {
            sink.assumed(
                    "Without user_info.json, the export does not say which messages are yours. Import all parts of the Takeout together.");
        }
        String folder = content.folder();
        return group.toConversation(
                messageId.contains("/")
                        ? messageId.substring(0, messageId.indexOf('/'))
                        : folder.substring(folder.indexOf(' ') + 1),
                owners);
    }
    /** An edited message has its time in its first version. Of a deleted one, only the time of deletion is left. */
    private static Optional<Long> findTime(JsonTree source) {
        return parseTime(Stream.concat(Stream.of(source), source.get(VERSIONS).items().stream())
                .map(version -> version.get(CREATED))
                .filter(time -> time.nonBlankText().isPresent())
                .findFirst()
                .orElseGet(() -> source.firstOf("updated_date", "deleted_date")));
    }

    private static Optional<Long> parseTime(JsonTree text) {
        return text.text()
                .flatMap(WrittenTime::parse)
                .filter(time -> time.zone().equals("UTC") || time.zone().equals("GMT"))
                .map(time -> time.local() - time.offset() * 60_000L);
    }

    private static void annotate(ChatMessage message, JsonTree annotation) {
        annotation
                .at("url_metadata", "url", "private_do_not_access_or_else_safe_url_wrapped_value")
                .text()
                .ifPresent(message::share);
        annotation
                .at("video_call_metadata", "meeting_space", "meeting_url")
                .text()
                .ifPresent(message::link);
        JsonTree drive = annotation.get("drive_metadata");
        drive.get("id").text().ifPresent(id -> message.link("https://drive.google.com/open?id=" + id));
        drive.get("title").nonBlankText().ifPresent(name -> message.attach(Attachment.absent(name, "file", -1)));
    }

    private void addDetails(ChatMessage message, JsonTree source) {
        for (JsonTree reaction : source.get("reactions").items()) {
            String emoji = reaction.at("emoji", "unicode")
                    .text()
                    .or(reaction.at("emoji", "custom_emoji", "shortcode")::text)
                    .orElse("?");
            reaction.get("reactor_emails")
                    .items()
                    .forEach(email ->
                            message.react(emoji, group.nameMember(email.text().orElse("")), 0));
        }
        message.put("status", source.get("deleted_date").isPresent() ? "deleted" : "");
        parseTime(source.get("updated_date"))
                .ifPresent(
                        time -> message.put("edited", Instant.ofEpochMilli(time).toString()));
        // Deleting a period finds the map links of a message only in its own text.
        message.put(
                "quotedText", MapLinks.remove(source.at(QUOTED, "text").text().orElse("")));
        message.put(
                "earlierTexts",
                source.get(VERSIONS).items().stream()
                        .flatMap(version -> version.get("text").text().stream())
                        .map(MapLinks::remove)
                        .collect(Collectors.joining("\n")));
        List<JsonTree> cards = source.get("annotations").items().stream()
                .map(annotation -> annotation.get("gsuite_integration_metadata"))
                .filter(JsonTree::isPresent)
                .toList();
        message.putOthers(
                cards.isEmpty() ? source : source.with("gsuite_integration_metadata", new JsonTree.ArrayNode(cards)),
                READ,
                UnaryOperator.identity());
    }
    /** Takeout changes and numbers the names of files, but not the messages that name them. */
    private Attachment locate(JsonTree file) {
        sink.count("attached_files");
        String name = UNSAFE.matcher(
                        file.firstOf("export_name", "original_name").text().orElse(""))
                .replaceAll("_");
        if (!file.get("export_name").isPresent()) {
            return Attachment.absent(name, Attachment.typeOf(name), -1);
        }
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        boolean isShortened =
                name.codePointCount(0, dot) > MAX_STEM && !content.siblings().test(name);
        String stem = name.substring(0, isShortened ? name.offsetByCodePoints(0, MAX_STEM) : dot);
        String extension = name.substring(dot);
        int earlier = fileNames.merge(stem + extension, 1, Integer::sum) - 1;
        if (earlier > 0) {
            sink.assumed("Attachments with the same name were matched to their messages in order.");
        }
        return Attachment.at(
                stem + (earlier == 0 ? "" : "(" + earlier + ")") + extension, content, Attachment.typeOf(name), -1);
    }
}
