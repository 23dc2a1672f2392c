package datapunk.lake.bus.store.photos;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** A photo can consist of a sidecar, a file, an edited copy and a short video. These calls lead to its files. */
public final class PhotoFilesApi {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Returns the files of the photo that has this item, the best one first. */
    public static final Call<FindFiles, PhotoFiles> FIND = new Call<>("store.photos.files", DEADLINE);

    /** Returns the files whose position the user has deleted, in the file itself or in its sidecar. */
    public static final Call<FindRedacted, Redacted> REDACTED = new Call<>("store.photos.redacted", DEADLINE);

    private PhotoFilesApi() {}

    /** Requests the files of a photo. */
    public record FindFiles(Owner owner, ItemId id) implements BusMessage {}

    /** Item IDs of files. */
    public record PhotoFiles(List<UUID> items) implements BusMessage {}

    /** Requests the files without a position. */
    public record FindRedacted(Owner owner) implements BusMessage {}

    /** Item IDs of files. */
    public record Redacted(Set<UUID> items) implements BusMessage {}
}
