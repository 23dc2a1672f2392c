package datapunk.lake.bus.mail;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code mail} about conversations. They return JSON as {@code openapi.yaml} describes it. */
public final class ChatApi {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    /** Returns a page of conversations, latest first. Fault {@code contact-unknown}. */
    public static final Call<ListConversations, MailApi.Json> CONVERSATIONS = new Call<>("mail.chats.list", DEADLINE);

    /** Returns a conversation with its counts. Fault {@code conversation-unknown}. */
    public static final Call<ReadConversation, MailApi.Json> CONVERSATION = new Call<>("mail.chat.read", DEADLINE);

    /** Returns a page of messages. Faults {@code conversation-unknown} and {@code chat-message-unknown}. */
    public static final Call<ListMessages, MailApi.Json> MESSAGES = new Call<>("mail.chat.messages", DEADLINE);

    /** Returns the conversation of a message. Fault {@code chat-message-unknown}. */
    public static final Call<LocateMessage, MailApi.Json> LOCATE = new Call<>("mail.chat.locate", DEADLINE);

    private ChatApi() {}

    /** Requests the conversations that match. */
    public record ListConversations(Owner owner, Filter filter, int offset, int limit) implements BusMessage {}

    /** Conditions for a conversation. {@code person} has all aliases of a person. */
    public record Filter(String query, Optional<String> service, Optional<List<PersonId>> person) {}

    /** Requests a conversation. The zone decides where its months begin. */
    public record ReadConversation(Owner owner, UUID id, ZoneId zone) implements BusMessage {}

    /** Requests some consecutive messages of a conversation. */
    public record ListMessages(Owner owner, UUID conversation, Anchor anchor, int limit) implements BusMessage {}

    /** Where in a conversation a page is. */
    public sealed interface Anchor {}

    /** At the end. */
    public record Latest() implements Anchor {}

    /** Before a message, without it. */
    public record Before(ItemId message) implements Anchor {}

    /** After a message, without it. */
    public record After(ItemId message) implements Anchor {}

    /** On both sides of a message. */
    public record Around(ItemId message) implements Anchor {}

    /** On both sides of the first message on or after a day. */
    public record OnDate(LocalDate date, ZoneId zone) implements Anchor {}

    /** A message, by the ID of its entry or search result. */
    public record LocateMessage(Owner owner, ItemId id) implements BusMessage {}
}
