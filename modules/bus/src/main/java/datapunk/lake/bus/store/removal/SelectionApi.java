package datapunk.lake.bus.store.removal;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Calls of {@code store} about selections. A selection is a fixed list of items, so an action applies to exactly what
 * its preview has counted.
 */
public final class SelectionApi {
    /** The most items in one selection. */
    public static final int MAX_ITEMS = 250_000;

    /** The response for an ID that the account does not have. */
    public static final Fault UNKNOWN = Fault.missing(
            "selection-unknown", "Selection not found. An unused one expires, so select the items again.");

    /** The response to an action on, or an export of, a selection whose preview has {@code indexing}. */
    public static final Fault INCOMPLETE = Fault.user(
            "selection-incomplete",
            "This selection may lack some items, because data was still being indexed or documents were still being read."
                    + " Nothing was changed. Select the items again when indexing has finished, or select other kinds.");

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(10);

    /** Stores a selection, and completes its preview. It changes no item. */
    public static final Call<Create, Selection> CREATE = new Call<>("store.selection.create", LONG);

    /** Returns a selection with the progress of its action. */
    public static final Call<Target, Selection> READ = new Call<>("store.selection.read", SHORT);

    /** Lists the selections that have had an action, the latest first. */
    public static final Call<ListSelections, Selections> LIST = new Call<>("store.selection.list", SHORT);

    /** Commits an action, which then runs in the background until it is done, also after a restart; fault {@link #INCOMPLETE}. */
    public static final Call<Start, Selection> START = new Call<>("store.selection.start", LONG);

    /** Ends a running action. What it has done so far stays. */
    public static final Call<Target, Selection> STOP = new Call<>("store.selection.stop", LONG);

    /** Lists the imported files that contain the items, also after their deletion. */
    public static final Call<Target, SourceFiles> LIST_FILES = new Call<>("store.selection.files", LONG);

    /** Lists the stored items that the entries consist of, for an export; fault {@link #INCOMPLETE}. */
    public static final Call<Target, Contents> LIST_CONTENTS = new Call<>("store.selection.contents", LONG);

    private SelectionApi() {}

    /** What is done with the items. */
    public enum Action {
        HIDE,
        DELETE,
        /** Shows the items that the selection has hidden. */
        RESTORE
    }

    /** How far the latest action is. */
    public enum Status {
        /** There has been none. */
        READY,
        RUNNING,
        DONE,
        STOPPED,
        FAILED
    }

    /** An item, with its stored time. */
    public record SelectedItem(ItemId id, ObservationKind kind) {}

    /**
     * What a selection has and lacks. The maps have no zeros.
     *
     * @param kinds the number of items of each kind that go
     * @param includes how many of them deserve a second look, by the name of the reason
     * @param stays how many related records are not selected, by the name of the reason
     * @param indexing whether the search index lacked changes or texts that could have altered the selection
     */
    public record Preview(
            Map<String, Integer> kinds, Map<String, Integer> includes, Map<String, Integer> stays, boolean indexing) {}

    /**
     * Requests a selection.
     *
     * @param preview of these items alone. The store adds what they take along.
     * @param person whom it is about. It then gets the notices of chats that would have nothing else left.
     */
    public record Create(
            Owner owner,
            ZoneId zone,
            List<SelectedItem> items,
            Preview preview,
            Spared spared,
            Optional<Subject> person)
            implements BusMessage {}

    /** A selected person. The links to {@code aliases} are deleted with the items. */
    public record Subject(String name, List<String> aliases) {}

    /** Names a selection. */
    public record Target(Owner owner, UUID id) implements BusMessage {}

    /** Requests an action. The choices about uploads and attachments apply to a deletion. */
    public record Start(Target target, Action action, OriginalsPolicy originals, boolean attachments)
            implements BusMessage {}

    /**
     * A selection.
     *
     * @param name that of its person, until something is deleted and it hides nothing
     * @param total how many items go, with those that the selected ones take along
     * @param done how many items the action has dealt with
     * @param hidden how many items {@link Action#RESTORE} would show again
     * @param missing how many items the lake no longer had when the action reached them
     */
    public record Selection(
            UUID id,
            @JsonField(omitEmpty = true) String name,
            @JsonField(time = true) Instant updated,
            int total,
            @JsonField(inline = true) Preview preview,
            Optional<Action> action,
            Status status,
            int done,
            int hidden,
            int missing,
            @JsonField(omitEmpty = true) String error)
            implements BusMessage {}

    /** Requests the list. */
    public record ListSelections(Owner owner) implements BusMessage {}

    /** The list. */
    public record Selections(List<Selection> selections) implements BusMessage {}

    /** Uploads that the lake keeps, and the user's own files. */
    public record SourceFiles(List<AffectedFile> files) implements BusMessage {}

    /** The kinds that were selected, the items by their stored times, and the IDs of the files that are attached to the messages among them. */
    public record Contents(Set<ObservationKind> kinds, Set<ItemId> items, Set<UUID> attachments)
            implements BusMessage {}
}
