package datapunk.lake.bus.ingest;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls of the module ingest about folders whose new files are imported by themselves. */
public final class FolderApi {
    private static final Duration SHORT = Duration.ofSeconds(30);

    /** Watches a folder from now on, also after a restart. Fault {@code file-missing}. */
    public static final Call<WatchFolder, Done> WATCH = new Call<>("ingest.folder.watch", SHORT);

    /** Watches a folder no more; what came from it stays. Fault {@code folder-unknown}. */
    public static final Call<LeaveFolder, Done> LEAVE = new Call<>("ingest.folder.leave", SHORT);

    /** The folders that are watched, with what was done lately. */
    public static final Call<ListWatched, WatchedFolders> LIST = new Call<>("ingest.folders.list", SHORT);

    private FolderApi() {}

    /**
     * Asks to watch a folder of this machine.
     *
     * @param without what imports from it leave out
     * @param keep whether the lake copies its files; if empty, the setting decides
     */
    public record WatchFolder(Owner owner, String path, List<String> without, Optional<Boolean> keep)
            implements BusMessage {
        public WatchFolder {
            without = List.copyOf(without);
        }
    }

    /** Asks to leave a folder alone. @param path as it is listed */
    public record LeaveFolder(Owner owner, String path) implements BusMessage {}

    /** Asks for the watched folders. */
    public record ListWatched(Owner owner) implements BusMessage {}

    /** The watched folders. */
    public record WatchedFolders(List<WatchedFolder> folders) implements BusMessage {
        public WatchedFolders {
            folders = List.copyOf(folders);
        }
    }

    /**
     * A watched folder.
     *
     * @param path absolute
     * @param without what imports from it leave out
     * @param keep whether the lake copies its files
     * @param files what happened to its new files, the latest first; empty in processes that do not watch it themselves
     */
    public record WatchedFolder(String path, List<String> without, boolean keep, List<NewFile> files) {
        public WatchedFolder {
            without = List.copyOf(without);
            files = List.copyOf(files);
        }
    }

    /** A file that appeared. @param path within its folder @param at UTC milliseconds */
    public record NewFile(
            String path,
            State state,
            @JsonField(time = true) long at) {}

    /** What becomes of a file that appeared. */
    public enum State {
        /** It still grows, or was changed a moment ago. */
        GROWING,
        /** Its end is missing. If it does not grow any more, it has to be downloaded again. */
        INCOMPLETE,
        /** Only its name is on this machine. */
        IN_CLOUD,
        /** The lake reads no such files. */
        NOT_READ,
        /** An import of it was started. */
        IMPORTED
    }
}
