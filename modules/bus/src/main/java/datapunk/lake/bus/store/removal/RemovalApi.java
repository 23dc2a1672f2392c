package datapunk.lake.bus.store.removal;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Calls of {@code store} that hide or delete single items. An ID stands for its whole entry, such as a photo with its
 * sidecar. A conversation is named by its ID without a time.
 * If any ID is unknown, the fault is {@code item-unknown} and nothing changes.
 */
public final class RemovalApi {
    /** The most IDs in one request. */
    public static final int MAX_IDS = 100;

    private static final Duration DEADLINE = Duration.ofMinutes(10);

    /** Hides items until they are restored. */
    public static final Call<Selection, Outcome> HIDE = new Call<>("store.items.hide", DEADLINE);

    /** Deletes items, hidden or not, and keeps them out of later imports. */
    public static final Call<Delete, Outcome> DELETE = new Call<>("store.items.delete", DEADLINE);

    /** Deletes exactly the items whose deletion a restore has left pending. */
    public static final Call<Repeat, Done> REPEAT = new Call<>("store.items.repeat", DEADLINE);

    /** Hides exactly the items whose hiding a restore has left pending. */
    public static final Call<Repeat, Done> REPEAT_HIDING = new Call<>("store.items.rehide", DEADLINE);

    /** Shows hidden items again, and lets later imports add deleted ones. */
    public static final Call<Selection, Outcome> RESTORE = new Call<>("store.items.restore", DEADLINE);

    /** Shows all entries of a kind that only the trash of their source has hidden. */
    public static final Call<RestoreTrash, Untrashed> RESTORE_TRASH = new Call<>("store.items.untrash", DEADLINE);

    /** Lists what is hidden or deleted, the latest first, and then the trash of the sources. */
    public static final Call<ListRemoved, RemovedPage> LIST = new Call<>("store.items.removed", DEADLINE);

    /** Removes all versions of items that their source has changed or deleted. Later imports can add them. */
    public static final Call<Withdraw, Done> WITHDRAW = new Call<>("store.items.withdraw", DEADLINE);

    /** Removes the files of chats that were removed. A re-read with chats adds them again. */
    public static final Call<ChatFiles, Attachments> CHAT_FILES = new Call<>("store.attachments.remove", DEADLINE);

    private RemovalApi() {}

    /** IDs of entries, photos, emails, contacts or search results, as they were listed for a viewer in this zone. */
    public record Selection(Owner owner, List<ItemId> ids, ZoneId zone, Map<ItemId, List<ItemId>> otherCards)
            implements BusMessage {
        /** A selection in which no ID stands for the other cards of its contact. */
        public Selection(Owner owner, List<ItemId> ids, ZoneId zone) {
            this(owner, ids, zone, Map.of());
        }
    }

    /** Requests a deletion. A dry run has the same outcome, but changes nothing. */
    public record Delete(Selection selection, OriginalsPolicy originals, boolean dryRun, boolean attachments)
            implements BusMessage {}

    /** Names the kind of entries to take out of the trash. */
    public record RestoreTrash(Owner owner, ObservationKind kind) implements BusMessage {}

    /** How many entries were in it. */
    public record Untrashed(int restored) implements BusMessage {}

    /** Names entries of the removal log. */
    public record Repeat(Owner owner, List<ItemId> entries, OriginalsPolicy originals) implements BusMessage {}

    /** Requests a page of the list. */
    public record ListRemoved(Owner owner, int offset, int limit) implements BusMessage {}

    /** Names items by their feed and {@link Item#id}. */
    public record Withdraw(Owner owner, Feed feed, ObservationKind kind, List<UUID> items) implements BusMessage {}

    /** A hidden or deleted entry. The lake keeps no title of a deleted one, so only its deletion returns that. */
    public record Removed(
            @JsonField(hidden = true) ItemId id,
            String kind,
            String title,
            boolean deleted,
            @JsonField(value = "removed", time = true) Instant at,
            @JsonField("conversation") boolean isConversation,
            @JsonField("trashed") boolean isTrashed) {
        /** Formats the ID of the item or the conversation. */
        @JsonField("id")
        String formatId() {
            return isConversation ? id.item().toString() : id.text();
        }

        /** Finds the time of the item. */
        @JsonField(value = "time", time = true)
        OptionalLong findTime() {
            return id.hasTime() ? OptionalLong.of(id.time()) : OptionalLong.empty();
        }
    }

    /**
     * The entries that changed, and the imported files that contain the deleted ones.
     *
     * @param along how many other items of each kind go with them, such as attachments and bookings
     */
    public record Outcome(
            List<Removed> items,
            Map<String, Integer> along,
            List<AffectedFile> files,
            Attachments attachments,
            List<Copy> copies)
            implements BusMessage {}

    /**
     * A document or an attachment with the same bytes as one that is hidden or deleted.
     *
     * @param email the subject of the email that it is attached to, if any
     * @param removed whether it goes too
     */
    public record Copy(String name, Optional<String> email, boolean removed) {}

    /**
     * What became of the attachments of deleted messages.
     *
     * @param kept how many stay because the request did not include attachments
     * @param shared how many stay because another message uses them, or because they may come from elsewhere
     * @param keptIds the first {@link #MAX_IDS} of the kept ones
     */
    public record Attachments(int deleted, int kept, int shared, List<ItemId> keptIds) implements BusMessage {
        /** There were none. */
        public static final Attachments NONE = new Attachments(0, 0, 0, List.of());
    }

    /** Names the files of the chats of one import, or of all. Unless it {@code removes} them, they are only counted. */
    public record ChatFiles(Owner owner, Optional<UUID> importId, boolean removes) implements BusMessage {}

    /** A page of the list, the length of the whole list, and how many of each kind are in the trash of their source. */
    public record RemovedPage(List<Removed> items, long total, Map<String, Integer> trash) implements BusMessage {}
}
