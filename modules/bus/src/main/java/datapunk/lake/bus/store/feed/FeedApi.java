package datapunk.lake.bus.store.feed;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The calls of {@code store} that let another module follow changes to items. The caller keeps its own watermark, with
 * its index. A day that changes while it is being read appears again in a later generation.
 */
public final class FeedApi {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /**
     * The stream that replaces those of media items. It has one item for each photo, with the texts of its files,
     * sidecars and albums. The key of any of these finds the photo.
     */
    public static final int PHOTOS = 1;

    /** Returns the current position of the feed, and how far a watermark is behind it. */
    public static final Call<ReadHead, Head> HEAD = new Call<>("store.feed.head", DEADLINE);

    /** Returns the days that changed after a watermark, in the order of their last change. */
    public static final Call<ReadChanges, Changes> CHANGES = new Call<>("store.feed.changes", DEADLINE);

    /** Returns a page of the items of some days, ordered by day, time and ID. The last page is empty. */
    public static final Call<ReadDays, Items> DAYS = new Call<>("store.feed.days", DEADLINE);

    /** Returns items by key. Keys that no longer exist are left out. */
    public static final Call<ReadItems, Items> ITEMS = new Call<>("store.feed.items", DEADLINE);

    /** Returns the next hidden items that may name people, without their bodies. The last page is empty. */
    public static final Call<ReadHidden, Items> HIDDEN = new Call<>("store.feed.hidden", DEADLINE);

    /** Returns where the user was, according to all stays and moves. */
    public static final Call<ReadTrack, Track> TRACK = new Call<>("store.feed.track", DEADLINE);

    /** Returns the items that keys read as chats: those that came only with a chat export, except for photos. */
    public static final Call<ReadChatFiles, ChatFiles> CHAT_FILES = new Call<>("store.feed.chatfiles", DEADLINE);

    /** The documents that a re-read may turn into another kind; see {@code UnreadDocuments} in {@code model}. */
    public static final Call<ListUnread, Unread> UNREAD_DOCUMENTS = new Call<>("store.feed.unread", DEADLINE);

    /** Counts the items that belong to places although their kinds do not. */
    public static final Call<CountPlaces, PlaceCounts> PLACE_COUNTS = new Call<>("store.feed.placecounts", DEADLINE);

    /** Returns whether somebody is waiting for a query of any account, or was just now. Background work then rests. */
    public static final Call<ReadDemand, Demand> DEMAND = new Call<>("store.feed.demand", DEADLINE);

    /** Updates rows of {@code document_text}, and puts the items whose text has changed into the feed again. */
    public static final Call<StoreTexts, Done> STORE_TEXTS = new Call<>("store.feed.texts", Duration.ofMinutes(5));

    /** Stores the dates in the names of documents, and puts those that have one into the feed again. */
    public static final Call<StoreNameDates, Done> STORE_NAME_DATES =
            new Call<>("store.feed.namedates", Duration.ofMinutes(5));

    /** The document is hidden, deleted or somebody else's, or has never existed. */
    public static final Fault DOCUMENT_UNKNOWN =
            Fault.missing("document-unknown", "There is no such document. It may have been hidden or deleted.");

    private FeedApi() {}

    /** Rows of {@code document_text} without a time, as a JSON array of objects with their key and {@code named}. */
    public record StoreNameDates(Owner owner, String rows) implements BusMessage {}

    /** The new values of some rows, as a JSON array of objects by column. Their text is a position in the list, from 1. */
    public record StoreTexts(Owner owner, String rows, List<String> texts) implements BusMessage {}

    /** Requests the files of an account's chats. */
    public record ReadChatFiles(Owner owner) implements BusMessage {}

    /** The code of each file's own kind, by the ID of its item. */
    public record ChatFiles(Map<UUID, String> kinds) implements BusMessage {
        public ChatFiles {
            kinds = Map.copyOf(kinds);
        }
    }

    /** Requests an account's documents of unknown kind. */
    public record ListUnread(Owner owner) implements BusMessage {}

    /** The IDs of their items. */
    public record Unread(Set<UUID> items) implements BusMessage {
        public Unread {
            items = Set.copyOf(items);
        }
    }

    /** Requests the numbers of an account's items about places. */
    public record CountPlaces(Owner owner) implements BusMessage {}

    /** Numbers of items by the code of their kind. */
    public record PlaceCounts(Map<String, Long> kinds) implements BusMessage {
        public PlaceCounts {
            kinds = Map.copyOf(kinds);
        }
    }

    /** A position in the feed. */
    public record Watermark(long generation, long stream, int day) {
        /** Before everything. */
        public static final Watermark START = new Watermark(0, 0, 0);

        /** After all changes of a generation. */
        public static Watermark after(long generation) {
            return new Watermark(generation, Long.MAX_VALUE, Integer.MAX_VALUE);
        }
    }

    /** Requests the head, for a caller that follows these kinds. */
    public record ReadHead(Owner owner, Set<ObservationKind> kinds, Watermark after) implements BusMessage {}

    /**
     * The current position.
     *
     * @param epoch watermarks are only valid within one epoch; a restore and emptying the lake start a new one
     * @param backlog the items on days that changed after the watermark; an emptied day counts as one
     * @param edits changes whenever the user adds or removes an edit
     * @param importing whether an import is running, and not paused
     * @param foreignStreams streams of other people's devices, which are not part of the user's history
     * @param skipped for each failover or recovery, the last generation before it and the first one after it
     */
    public record Head(
            String epoch,
            long generation,
            long backlog,
            String edits,
            boolean importing,
            Set<Integer> foreignStreams,
            List<Long> skipped)
            implements BusMessage {
        /** Whether this generation was discarded by a failover or recovery, so that nothing read at it is valid. */
        public boolean isDiscarded(long seen) {
            for (int i = 0; i < skipped.size(); i += 2) {
                if (seen > skipped.get(i) && seen < skipped.get(i + 1)) {
                    return true;
                }
            }
            return false;
        }

        /** Whether the database has continued without a restore, failover or recovery since an earlier head. */
        public boolean follows(Head earlier) {
            return epoch.equals(earlier.epoch) && skipped.equals(earlier.skipped);
        }

        /** Whether the user has any edits. */
        public boolean hasEdits() {
            return !edits.isEmpty();
        }
    }

    /** Requests at most {@code limit} changed days, up to and including a generation. */
    public record ReadChanges(Owner owner, Set<ObservationKind> kinds, Watermark after, long generation, int limit)
            implements BusMessage {}

    /** Changed days. */
    public record Changes(List<ChangedDay> days) implements BusMessage {}

    /** One day of one stream, with the number of items it has now. */
    public record ChangedDay(Watermark position, int items) {}

    /** Requests items. {@code days} are ascending; without {@code texts}, only keys and versions are returned. */
    public record ReadDays(Owner owner, int stream, List<Integer> days, Optional<ItemKey> after, boolean texts)
            implements BusMessage {}

    /** Requests items. If a user is waiting for them, imports are throttled and {@link FeedItem#userCell} is set. */
    public record ReadItems(Owner owner, List<ItemKey> keys, boolean interactive) implements BusMessage {}

    /** Requests the hidden items after one. */
    public record ReadHidden(Owner owner, Optional<ItemKey> after) implements BusMessage {}

    /** A few megabytes of items at most. {@code read} is how many of the requested keys they cover. */
    public record Items(List<FeedItem> items, int read) implements BusMessage {}

    /** Identifies an item. {@code start} is in UTC milliseconds, or {@link FeedItem#NO_TIME}. */
    public record ItemKey(int stream, int day, long start, UUID id) {}

    /** Requests the demand. */
    public record ReadDemand() implements BusMessage {}

    /** Whether queries need the processor. */
    public record Demand(boolean isHigh) implements BusMessage {}

    /** Requests the track. */
    public record ReadTrack(Owner owner) implements BusMessage {}

    /** Stays and the ends of moves, in order. */
    public record Track(List<Presence> presences) implements BusMessage {}

    /** The user was at a position (1e-7 degrees) from {@code start} to {@code end}, UTC milliseconds. */
    public record Presence(long start, long end, int lon, int lat) {}
}
