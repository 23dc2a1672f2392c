package datapunk.lake.formats.chat;

import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The conversations that nothing but a name identifies, so that renaming a contact changes their IDs. */
public final class ConversationNames {
    private static final Map<String, String> FEEDS =
            Map.of("whatsapp", "whatsapp", "telegram", "telegram", "meta-messages", "meta");
    private static final List<String> TELEGRAM_TYPES = List.of(
            "personal_chat",
            "bot_chat",
            "private_group",
            "private_supergroup",
            "public_supergroup",
            "private_channel",
            "public_channel");

    private ConversationNames() {}

    /** The feed of a format that can have such conversations. */
    public static Optional<Feed> findFeed(String format) {
        return Optional.ofNullable(FEEDS.get(format)).map(Feed::measured);
    }

    /** Whether a {@link Conversation#key} depends on names. */
    public static boolean isNamed(String key) {
        return !key.startsWith("id:") && !key.startsWith("thread:");
    }

    /** The key of the stored conversation with this ID, if it follows from its title. */
    public static Optional<String> findKey(Feed feed, UUID conversation, String title) {
        return Stream.concat(
                        Stream.of(
                                "name:" + title,
                                "name:" + PhoneNumbers.international(title),
                                "senders:"
                                        + new Sha256()
                                                .add(title.replace(", ", "\n"))
                                                .id()),
                        TELEGRAM_TYPES.stream().map(type -> ItemRecord.key(type, title)))
                .filter(key -> ItemRecord.id(feed, key).equals(conversation))
                .findFirst();
    }

    /** The ID that a message would have in the conversation with this key. */
    public static UUID computeId(ItemRecord message, String conversation) {
        String prefix = ItemRecord.key(message.parent().orElse(""));
        return message.key().startsWith(prefix)
                ? ItemRecord.id(
                        message.feed(),
                        ItemRecord.key(conversation) + message.key().substring(prefix.length()))
                : message.id();
    }
}
