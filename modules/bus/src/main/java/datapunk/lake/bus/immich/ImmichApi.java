package datapunk.lake.bus.immich;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.model.media.FaceRegions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.Pipe;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code immich}. Faults: {@code immich-disconnected}, {@code immich-missing} and {@code immich-failed}. */
public final class ImmichApi {
    private static final Duration SHORT = Duration.ofMinutes(2);

    /** Checks a URL and an API key with the server, stores them and starts a sync. */
    public static final Call<Connect, Done> CONNECT = new Call<>("immich.server.connect", SHORT);

    /** Forgets the server and its key. */
    public static final Call<Disconnect, Done> DISCONNECT = new Call<>("immich.server.disconnect", SHORT);

    /** Returns the server and the state of its sync. */
    public static final Call<ReadStatus, Status> STATUS = new Call<>("immich.status.read", SHORT);

    /** Starts a sync. */
    public static final Call<Sync, Done> SYNC = new Call<>("immich.sync.start", SHORT);

    /** Returns the asset that an item stands for, if it is from Immich. Makes no request to the server. */
    public static final Call<FindAsset, Found> FIND = new Call<>("immich.asset.find", SHORT);

    /** Returns Immich's thumbnail or preview of an asset, which is a JPEG or a WebP. */
    public static final Call<ReadImage, Image> IMAGE = new Call<>("immich.image.read", SHORT);

    /** Returns the named faces of an asset; none if the key may not read them. It never fails. */
    public static final Call<ReadFaces, Faces> FACES = new Call<>("immich.faces.read", SHORT);

    /** Writes the original of an asset to a new file. */
    public static final Call<Download, Done> DOWNLOAD = new Call<>("immich.original.download", Duration.ofMinutes(10));

    /** Starts to read a video in the form that Immich has prepared for browsers. */
    public static final Call<Play, Video> PLAY = new Call<>("immich.video.play", SHORT);

    /** Returns the ID of an asset whose time has changed, or that of the primary asset of its stack. */
    public static final Call<FindAsset, Current> FIND_CURRENT = new Call<>("immich.current.find", SHORT);

    /** Allows or forbids {@link #SEARCH}. Connecting another address forbids it again. */
    public static final Call<SetSearch, Done> SET_SEARCH = new Call<>("immich.search.set", SHORT);

    /** Sends a subject to Immich's smart search, and returns the closest photos; none unless that is allowed. */
    public static final Call<SearchPhotos, RankedPhotos> SEARCH = new Call<>("immich.photos.search", SHORT);

    private ImmichApi() {}

    /** Sets the switch for smart search. */
    public record SetSearch(Owner owner, boolean enabled) implements BusMessage {}

    /**
     * Requests the photos that show a subject.
     *
     * @param language of the subject, such as {@code de}
     * @param size how many assets Immich lists, at most 1,000
     */
    public record SearchPhotos(Owner owner, String subject, Optional<String> language, Period taken, int size)
            implements BusMessage {}

    /** The IDs of the lake's photos, at their stored times. The best match is first. */
    public record RankedPhotos(List<ItemId> photos) implements BusMessage {}

    /** Requests a connection. */
    public record Connect(Owner owner, String url, String apiKey, Seen seen) implements BusMessage {
        @Override
        public String toString() {
            return "Connect[" + url + "]";
        }
    }

    /** Requests the end of a connection, and perhaps the removal of its photos. */
    public record Disconnect(Owner owner, boolean removeAssets) implements BusMessage {}

    /** Requests the status. */
    public record ReadStatus(Owner owner) implements BusMessage {}

    /** Requests a sync. A full one compares all assets, instead of those that have changed. */
    public record Sync(Owner owner, boolean full) implements BusMessage {}

    /** What the connection is doing. */
    public enum State {
        /** There is no server. */
        DISCONNECTED,
        /** A sync is running or due. */
        SYNCING,
        /** The last sync succeeded. */
        SYNCED,
        /** The last sync failed. */
        FAILED,
        /** The assets of a disconnected server are being removed. */
        REMOVING
    }

    /** The connection, how many of its photos and videos the lake has, and which optional permissions its key lacks. */
    public record Status(
            State state,
            Optional<String> url,
            long assets,
            Optional<Instant> synced,
            Optional<String> problem,
            List<String> missingPermissions,
            boolean smartSearch)
            implements BusMessage {}

    /** A photo or video in Immich. Its size is 0 if it is unknown. */
    public record Asset(Owner owner, UUID id, String name, String type, long bytes, boolean positionDeleted) {}

    /** Requests the asset of an item. */
    public record FindAsset(Owner owner, ItemId id) implements BusMessage {}

    /** A picture and its media type. */
    public record Image(Body bytes, String type) implements BusMessage {}

    /** The result of a search. */
    public record Found(Optional<Asset> asset) implements BusMessage {}

    /** Requests the thumbnail, or the larger preview. */
    public record ReadImage(Asset asset, boolean preview) implements BusMessage {}

    /** Requests the faces of an asset. */
    public record ReadFaces(Asset asset) implements BusMessage {}

    /** The faces in the picture as Immich shows it. They are unknown if the server fails, or does not answer soon. */
    public record Faces(Optional<FaceRegions> regions) implements BusMessage {}

    /** The ID that replaces an earlier one. */
    public record Current(Optional<ItemId> id) implements BusMessage {}

    /** Requests a video, with the value of a {@code Range} header. */
    public record Play(Asset asset, Optional<String> range) implements BusMessage {}

    /**
     * A video or a range of it, with the values of Immich's headers.
     *
     * @param cancel must be run unless all the bytes are read
     */
    public record Video(
            String type, Optional<String> length, Optional<String> range, Pipe<Buffer> bytes, Runnable cancel)
            implements BusMessage {}

    /** Requests an original. */
    public record Download(Asset asset, Path target) implements BusMessage {}
}
