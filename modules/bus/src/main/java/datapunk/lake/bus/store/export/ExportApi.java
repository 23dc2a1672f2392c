package datapunk.lake.bus.store.export;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Calls of {@code store} that read an account for an export. Each page has a snapshot of its own, so a slow download
 * holds no connection. A record that exists during the whole export is on exactly one page.
 */
public final class ExportApi {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    /** Lists the streams that have records in the days of a period, after adding what devices have just sent. */
    public static final Call<Describe, Contents> DESCRIBE = new Call<>("store.export.describe", DEADLINE);

    /** Returns a few megabytes of one stream, in the order of its keys. The page after the last is empty. */
    public static final Call<ReadRecords, Records> READ_RECORDS = new Call<>("store.export.read", DEADLINE);

    /** Returns a few megabytes of live devices, corrections and removal marks. The page after the last is empty. */
    public static final Call<ReadEdits, EditLines> READ_EDITS = new Call<>("store.export.edits", DEADLINE);

    /** Finds what belongs to the records of a period or to some items, whatever time it has itself. */
    public static final Call<FindRelated, Related> FIND_RELATED = new Call<>("store.export.related", DEADLINE);

    /** Lists the uploaded files that the lake keeps. */
    public static final Call<ListUploads, UploadedFiles> LIST_UPLOADS =
            new Call<>("store.export.uploads", Duration.ofMinutes(10));

    /**
     * Adds the live devices and corrections that the account does not have yet. It deletes nothing, so a deleted period
     * in which the account has records is skipped.
     */
    public static final Call<ExportedEdits, ExportedEdits.Skipped> IMPORT_CORRECTIONS =
            new Call<>("store.corrections.import", Duration.ofMinutes(10));

    /** Adds the marks, and hides their items. The mark of a deleted item that the account has is skipped. */
    public static final Call<ExportedEdits, ExportedEdits.Skipped> IMPORT_MARKS =
            new Call<>("store.marks.import", Duration.ofMinutes(10));

    private ExportApi() {}

    /** Which records of a stream are wanted. */
    public enum Versions {
        /** One for each key, as the lake shows it. */
        SHOWN,
        /** Every version that is not hidden. */
        ALL,
        /** Every version of the hidden items. */
        HIDDEN
    }

    /** Requests the contents of an account. */
    public record Describe(Owner owner, Period period) implements BusMessage {}

    /** The streams by kind and feed, and the names of the devices by ID. */
    public record Contents(List<StreamSize> streams, Map<Long, String> devices) implements BusMessage {}

    /** A stream, with the number of its stored versions. */
    public record StreamSize(long id, ObservationKind kind, String feed, long records) {}

    /** Requests the records that start in a period and follow the last one of the previous page. */
    public record ReadRecords(
            Owner owner, StreamSize stream, Period period, Versions versions, Optional<Observation> after)
            implements BusMessage {}

    /** Requests the edits after a cursor, which is empty at first. */
    public record ReadEdits(Owner owner, String after) implements BusMessage {}

    /** Edits as JSON objects, and the cursor of the next page. */
    public record EditLines(List<String> lines, String next) implements BusMessage {}

    /** Names a period, or else the items of a selection. */
    public record FindRelated(Owner owner, Optional<Period> period, List<UUID> items) implements BusMessage {}

    /**
     * What belongs to them. The IDs have the times under which the items are stored.
     *
     * @param unrelated items that are stored in the period, but belong to photos of other times
     * @param fileNames the names of the photos in the lists of iCloud Photos
     * @param edits as in {@link EditLines}
     */
    public record Related(
            Map<ItemId, ObservationKind> items, Set<ItemId> unrelated, Set<String> fileNames, List<String> edits)
            implements BusMessage {}

    /** Requests the uploads of an account. */
    public record ListUploads(Owner owner) implements BusMessage {}

    /** Uploads, each once, in the order of their imports. */
    public record UploadedFiles(List<UploadedFile> files) implements BusMessage {}

    /** An original. It {@code hasDeletedData} if it may contain anything that the user has deleted or left out. */
    public record UploadedFile(String key, String name, boolean hasDeletedData) {}

    /** A page. It never ends between two versions of a record. */
    public record Records(List<Observation> records) implements BusMessage {}
}
