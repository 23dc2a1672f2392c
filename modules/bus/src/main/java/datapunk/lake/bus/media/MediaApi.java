package datapunk.lake.bus.media;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.media.Exposure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Calls of {@code media}. A fault whose code starts with {@code media-} says why a file cannot be shown. */
public final class MediaApi {
    private static final Duration SHORT = Duration.ofSeconds(60);

    /** Returns the bytes of a photo, video or sound, or those of an email without its mbox separator line. */
    public static final Call<Item, MediaFile> OPEN = new Call<>("media.file.open", Duration.ofMinutes(10));

    /** The same for the lake's own files, but an email of a mailbox keeps its separator, which may give its time. */
    public static final Call<Item, MediaFile> OPEN_WHOLE = new Call<>("media.file.export", Duration.ofMinutes(10));

    /** Starts to stream a video that Immich has prepared for browsers. Other files are played from {@link #OPEN}. */
    public static final Call<Play, Playback> PLAY = new Call<>("media.video.play", Duration.ofMinutes(3));

    /** Returns a video, or that of a live or motion photo. */
    public static final Call<Item, MediaFile> OPEN_VIDEO = new Call<>("media.video.open", Duration.ofMinutes(10));
    /** Returns that video in a format for browsers, or starts or continues its conversion. */
    public static final Call<Convert, Conversion> CONVERT = new Call<>("media.video.convert", SHORT);
    /** Reads the camera details of a photo or video from its file. */
    public static final Call<Item, Details> DETAILS = new Call<>("media.details.read", Duration.ofMinutes(10));
    /** Returns an upright JPEG without metadata, of a photo or of the start of a video. */
    public static final Call<ReadThumbnail, Thumbnail> THUMBNAIL =
            new Call<>("media.thumbnail.read", Duration.ofMinutes(5));

    /** Returns what the file of an item is, and whether it can be read. */
    public static final Call<Item, Description> DESCRIBE = new Call<>("media.file.describe", SHORT);

    /** Lists the next items that have a file, hidden ones included. The page after the last is empty. */
    public static final Call<ListFiles, LocatedFiles> LIST_FILES = new Call<>("media.files.list", SHORT);

    /** Returns the progress of the background work. */
    public static final Call<ReadStatus, MediaStatus> STATUS = new Call<>("media.status.read", SHORT);

    /** Scans all imports again, and retries the copies and thumbnails that failed. */
    public static final Call<Account, Done> RESCAN = new Call<>("media.scan.restart", SHORT);

    /** Starts the background work now, after a deletion or once there is room. */
    public static final Call<Account, Done> WAKE = new Call<>("media.work.wake", SHORT);

    /** Returns the 256-bit key that seals an account's media links. It is the same in all processes. */
    public static final Call<Account, LinkKey> LINK_KEY = new Call<>("media.key.read", SHORT);

    /** The thumbnail sizes. The first is made in advance and stored. */
    public static final List<Integer> SIZES = List.of(256, 1024, 2048);

    /** Removes this process's temporary files of a deleted account. */
    public static final Call<PurgeApi.ForAccount, PurgeApi.Remains> PURGE =
            new Call<>("media.account.purge", Duration.ofMinutes(10));

    private MediaApi() {}

    /** Asks for the background work. With an import, the files that are still to be located or copied are only its own. */
    public record ReadStatus(Owner owner, Optional<UUID> importId) implements BusMessage {}

    /** An account. */
    public record Account(Owner owner) implements BusMessage {}

    /** Requests the items whose {@link ItemId#item} is greater than this one. */
    public record ListFiles(Owner owner, UUID after) implements BusMessage {}

    /** A page of items, and whether an import still has to be scanned for more. */
    public record LocatedFiles(List<LocatedFile> files, boolean locating) implements BusMessage {}

    /** An item with the path of its file, and the keys of the uploads that contain it. */
    public record LocatedFile(ItemId id, String path, boolean inMailbox, List<String> uploads) {}

    /** A key. */
    public record LinkKey(Body bytes) implements BusMessage {}

    /**
     * Requests one of the {@link #SIZES}. It is not made if the request is abandoned while it waits for its turn.
     *
     * @param shared whether it is for a visitor, so that even an image from Immich must lose its metadata
     */
    public record ReadThumbnail(Item item, int size, boolean shared, BooleanSupplier abandoned) implements BusMessage {}

    /** Requests a video, with the value of a {@code Range} header. */
    public record Play(Item item, Optional<String> range) implements BusMessage {}

    /** The stream of a video, if it has one. */
    public record Playback(Optional<ImmichApi.Video> video) implements BusMessage {}

    /** A format that browsers play. */
    public enum VideoFormat {
        /** H.264 and AAC. */
        MP4,
        /** VP8 and Opus, for browsers without H.264. */
        WEBM;

        /** Its file extension, which is also its name in the API. */
        public String extension() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Requests a converted video. */
    public record Convert(Item item, VideoFormat format) implements BusMessage {}

    /** The converted video, or else whether it still waits for its turn and how many of its seconds are done. */
    public record Conversion(Optional<MediaFile> video, boolean queued, double seconds) implements BusMessage {}

    /** The camera of a file, which may be empty, and whether it is a live or motion photo. */
    public record Details(String camera, Exposure exposure, boolean hasMotion) implements BusMessage {
        /** Nothing is known. */
        public static final Details NONE = new Details("", Exposure.UNKNOWN, false);
    }

    /** A JPEG, or a WebP from Immich. */
    public record Thumbnail(Body image, String type) implements BusMessage {
        /** A JPEG. */
        public Thumbnail(Body image) {
            this(image, "image/jpeg");
        }
    }

    /**
     * The file of an item.
     *
     * @param where the imported file, and the path inside it
     * @param problem why it cannot be read now
     * @param positionRemoved whether it is from a deleted period, and therefore served without metadata
     * @param previewOnly whether the upload was not kept
     */
    public record Description(
            String name,
            String type,
            long bytes,
            String where,
            Optional<Fault> problem,
            boolean positionRemoved,
            boolean previewOnly)
            implements BusMessage {}

    /** An item, by the ID of its entry or search result, or by the {@code media} field of an entry. */
    public record Item(Owner owner, ItemId id) implements BusMessage {}

    /**
     * A range of a local file. Open it at once, because a temporary file may be deleted after a minute.
     *
     * @param type the detected media type; {@code application/mbox} for an email that has the quoting of a mailbox,
     *     {@code message/rfc822} for one in a file of its own
     */
    public record MediaFile(Path path, long offset, long length, String type, String name) implements BusMessage {}
}
