package datapunk.lake.bus.store.removal;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Calls of {@code store} with which an import keeps items hidden or deleted although their IDs or times change. */
public final class MarkApi {
    private static final Duration DEADLINE = Duration.ofMinutes(10);

    /** Tells whether an account has removed anything. */
    public static final Call<Account, Summary> SUMMARY = new Call<>("store.marks.summary", DEADLINE);

    /** Lists the marks and deleted periods that a content may have under other options or another name. */
    public static final Call<ContentRead, Candidates> CANDIDATES = new Call<>("store.marks.candidates", DEADLINE);

    /** Tells which of some items have lost their location to a deleted period. */
    public static final Call<CheckItems, Taken> CHECK_PERIODS = new Call<>("store.marks.periods", DEADLINE);

    /** Gives marks the IDs and times that their items have now. Repeating it has no effect. */
    public static final Call<Transfer, Done> TRANSFER = new Call<>("store.marks.transfer", DEADLINE);

    /**
     * Ends an import that has stored all its files. It removes the attachments of removed messages and chats, and hides
     * what the sources have in their trash.
     */
    public static final Call<ImportEnd, Done> FINISH = new Call<>("store.marks.finish", DEADLINE);

    private MarkApi() {}

    /** Names an import, and says whether deletions have ever taken attachments along. */
    public record ImportEnd(Owner owner, UUID id, boolean tookAttachments) implements BusMessage {}

    /** Names an account. */
    public record Account(Owner owner) implements BusMessage {}

    /** Whether there is any mark or deleted period, whether any removal took attachments, and the removed documents. */
    public record Summary(boolean hasRemovals, boolean tookAttachments, Set<UUID> documents) implements BusMessage {}

    /**
     * A content that is about to be read.
     *
     * @param chatFeed the feed of its messages, if names may identify its conversations
     */
    public record ContentRead(
            Owner owner, UUID content, String format, Map<String, String> options, Optional<Feed> chatFeed)
            implements BusMessage {}

    /** What identifies a stored item. A conversation, and an item whose time may change, have {@code Long.MIN_VALUE}. */
    public record Identity(UUID id, long time) {}

    /**
     * A mark, and the options under which to look for its item.
     *
     * @param rank if marks of one entry match different records, the lowest rank is right
     * @param contexts if there are any, it applies only to one of these conversations under another name
     */
    public record Candidate(
            ItemId entry,
            Identity identity,
            boolean isConversation,
            Map<String, String> options,
            int rank,
            List<ChatContext> contexts) {}

    /**
     * A deleted period, and the options under which a file lost locations to it.
     *
     * @param isSameContent whether that file is the one that is read now
     */
    public record Period(long start, long end, Map<String, String> options, boolean isSameContent) {}

    /** What to look for. {@code entries} has all marks of the entries of the candidates. */
    public record Candidates(List<Candidate> marks, Map<Identity, Set<ItemId>> entries, List<Period> periods)
            implements BusMessage {}

    /** Items as they were read with the options of the period. */
    public record CheckItems(Owner owner, Period period, List<Item> items) implements BusMessage {}

    /** The indexes of the items. */
    public record Taken(List<Integer> indexes) implements BusMessage {}

    /** How an item that is about to be stored relates to a removed entry. */
    public enum Relation {
        /** It is an item of the entry. */
        SAME_ITEM,
        /** The entry is its conversation. */
        SAME_CONVERSATION,
        /** It is another item, which has the ID and time of one of the entry's marks. */
        OTHER_ITEM
    }

    /** An item that is about to be stored, and an entry that it relates to. */
    public record Match(ItemId entry, Relation relation, Item item) {}

    /** Matches in a content. The {@code ambiguous} entries get new IDs, because theirs now name other items. */
    public record Transfer(ContentRead read, List<Match> matches, Set<ItemId> ambiguous) implements BusMessage {}
}
