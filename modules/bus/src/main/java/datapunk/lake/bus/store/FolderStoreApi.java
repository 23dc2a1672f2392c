package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SelectableKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Calls of {@code store} about folders whose new files are imported by themselves. They belong to the data folder of the
 * process that asks, because other machines have other folders. Only {@code ingest} uses these calls.
 */
public final class FolderStoreApi {
    private static final Duration SHORT = Duration.ofSeconds(30);

    /** The folders that are watched from this data folder. */
    public static final Call<ListFolders, StoredFolders> LIST = new Call<>("store.folders.list", SHORT);

    /** Remembers a folder, with the files that are in it already. */
    public static final Call<AddFolder, Done> ADD = new Call<>("store.folder.add", SHORT);

    /** Forgets a folder. Fault {@code folder-unknown}. */
    public static final Call<RemoveFolder, Done> REMOVE = new Call<>("store.folder.remove", SHORT);

    /** The files of a folder that need not be imported. */
    public static final Call<ListKnown, KnownFiles> KNOWN = new Call<>("store.files.known", SHORT);

    /** Remembers that files of a folder need not be imported again, as long as they stay as they are. */
    public static final Call<AddKnown, Done> ADD_KNOWN = new Call<>("store.files.add", SHORT);

    private FolderStoreApi() {}

    /** Asks for the folders. */
    public record ListFolders() implements BusMessage {}

    /** The folders. @param fenced the accounts whose folders must not be watched for now */
    public record StoredFolders(List<StoredFolder> folders, Set<Owner> fenced) implements BusMessage {
        public StoredFolders {
            folders = List.copyOf(folders);
            fenced = Set.copyOf(fenced);
        }
    }

    /** A folder. @param path absolute @param without kinds that imports from it leave out @param keep whether its files are copied, if the user has said so */
    public record StoredFolder(Owner owner, String path, Set<SelectableKind> without, Optional<Boolean> keep) {
        public StoredFolder {
            without = Set.copyOf(without);
        }
    }

    /** A file as it was seen. @param path within its folder @param size bytes @param changed UTC milliseconds */
    public record KnownFile(String path, long size, long changed) {}

    /** Asks to remember a folder. @param present the files that are in it already */
    public record AddFolder(StoredFolder folder, List<KnownFile> present) implements BusMessage {
        public AddFolder {
            present = List.copyOf(present);
        }
    }

    /** Asks to forget a folder. */
    public record RemoveFolder(Owner owner, String path) implements BusMessage {}

    /** Asks for the known files of a folder. */
    public record ListKnown(Owner owner, String folder) implements BusMessage {}

    /** Known files. */
    public record KnownFiles(List<KnownFile> files) implements BusMessage {
        public KnownFiles {
            files = List.copyOf(files);
        }
    }

    /** Asks to remember files of a folder. */
    public record AddKnown(Owner owner, String folder, List<KnownFile> files) implements BusMessage {
        public AddKnown {
            files = List.copyOf(files);
        }
    }
}
