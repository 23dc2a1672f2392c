package datapunk.lake.bus.store.removal;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.model.Item;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Calls of {@code store} with which {@code ingest} rewrites the kept files that contain deleted data. */
public final class RewriteApi {
    private static final Duration DEADLINE = Duration.ofMinutes(10);

    /** Returns the files of one import that are due and within reach of this process. */
    public static final Call<MarkApi.Account, Queue> NEXT = new Call<>("store.rewrites.next", DEADLINE);

    /** Tells what an import would store of some items, and changes nothing. */
    public static final Call<Screen, Screened> SCREEN = new Call<>("store.rewrites.screen", DEADLINE);

    /** Notes new files before they are stored, so that a kill leaves none behind. */
    public static final Call<Results, Done> STAGE = new Call<>("store.rewrites.stage", DEADLINE);

    /** Puts the new files in the place of the former ones in all imports, and releases those. */
    public static final Call<Results, Done> FINISH = new Call<>("store.rewrites.finish", DEADLINE);

    private RewriteApi() {}

    /** The next task, and whether other files wait for their turn. */
    public record Queue(Optional<Task> task, boolean hasWaiting) implements BusMessage {}

    /**
     * Some files of an import.
     *
     * @param inputs all files of the import
     * @param requests the number of the latest request for each file that is due, by its key
     * @param isSynced whether a connection has fetched the files
     */
    public record Task(
            List<StoreWriteApi.InputPath> inputs, Map<String, Long> requests, List<Line> lines, boolean isSynced) {}

    /**
     * A line of the import's report.
     *
     * @param isClean whether it is known to have no deleted data
     * @param isIntact whether it was read to its end, and without rejected records
     */
    public record Line(
            UUID content,
            UUID reading,
            String path,
            String format,
            Map<String, String> options,
            boolean isClean,
            boolean isIntact) {}

    /** Items of a reading, each with a position of its own. */
    public record Screen(Owner owner, UUID reading, List<Item> items) implements BusMessage {}

    /** The items that are not deleted by their positions, and the positions of those that have lost a part. */
    public record Screened(Map<Long, Item> remaining, Set<Long> redacted) implements BusMessage {}

    /** What has become of some files. */
    public record Results(Owner owner, List<Result> files) implements BusMessage {}

    /** What has become of a file, for the request with this number. */
    public record Result(String key, long request, Outcome outcome, List<Cut> cuts) {}

    /** The end of an attempt. */
    public sealed interface Outcome {
        /** A file that is already in the store: this one, if it has no deleted data, or its earlier successor. */
        record Intact(String location, long bytes) implements Outcome {}

        /** Nothing is left of the file. */
        record Emptied() implements Outcome {}

        /** A new original. If it {@code isRecords}, the whole file is replaced by its remaining records. */
        record Written(String location, long bytes, boolean isRecords) implements Outcome {}

        /** The file stays as it is until the next attempt. */
        record Failed(String problem, Duration retry) implements Outcome {}
    }

    /**
     * The records that a content has lost, by kind.
     *
     * @param replacedFrom if it is one file that is gone or replaced, the reader that has read it for the last time
     */
    public record Cut(UUID content, Map<String, Long> records, Optional<LastReader> replacedFrom) {}

    /** A reader and its version. */
    public record LastReader(String format, int version) {}
}
