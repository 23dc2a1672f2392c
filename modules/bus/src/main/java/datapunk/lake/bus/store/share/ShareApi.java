package datapunk.lake.bus.store.share;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The calls of {@code store} about share links. Nothing is cached, so every change applies to the next request. */
public final class ShareApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** The most photos of one link. */
    public static final int MAX_PHOTOS = 1000;

    /** A link has more photos than that. */
    public static final Fault TOO_MANY_PHOTOS = Fault.user(
            "too-many-photos",
            "A link can show at most 1,000 photos. Choose some of them, or share fewer days or a smaller album.");

    /** No link has a token or an ID. */
    public static final Fault UNKNOWN = Fault.missing("share-unknown", "This link does not exist or has been revoked.");

    /**
     * Creates a link; faults {@code too-many-shares}, {@code too-many-photos}, {@code photo-not-shareable},
     * {@code album-unknown}, {@code album-empty}.
     */
    public static final Call<CreateShare, Share> CREATE = new Call<>("store.share.create", TIMEOUT);

    /** Lists an account's links, newest first. */
    public static final Call<ListShares, Shares> LIST = new Call<>("store.shares.list", TIMEOUT);

    /** Deletes a link; fault {@code share-unknown}. */
    public static final Call<ShareId, Share> REVOKE = new Call<>("store.share.revoke", TIMEOUT);

    /** Finds the link of a visitor; faults {@code share-unknown}, {@code share-expired}. */
    public static final Call<FindShare, Share> FIND = new Call<>("store.share.find", Duration.ofSeconds(10));

    /** Records that a visitor has seen a link. */
    public static final Call<ShareId, Done> MARK_USED = new Call<>("store.share.use", TIMEOUT);

    /** Builds what a link shows now. */
    public static final Call<ReadView, SharedView> VIEW = new Call<>("store.share.view", TIMEOUT);

    /** Builds the same with its owner's choices. */
    public static final Call<ReadView, SharedView> PREVIEW = new Call<>("store.share.preview", TIMEOUT);

    private ShareApi() {}

    /** Asks to create a link. All photos means those that may be shared now. */
    public record CreateShare(
            Owner owner,
            String tokenHash,
            Optional<String> passwordHash,
            String title,
            ShareContent content,
            Instant expires)
            implements BusMessage {}

    /** Asks for the links of an account. */
    public record ListShares(Owner owner) implements BusMessage {}

    /** The links of an account, how many photos and pictures of chats each still has, and the names of their albums that exist. */
    public record Shares(
            List<Share> shares, Map<UUID, Integer> photos, Map<UUID, Integer> chatPhotos, Map<UUID, String> albumNames)
            implements BusMessage {
        public Shares {
            shares = List.copyOf(shares);
            photos = Map.copyOf(photos);
            chatPhotos = Map.copyOf(chatPhotos);
            albumNames = Map.copyOf(albumNames);
        }
    }

    /** One link of an account. */
    public record ShareId(Owner owner, UUID id) implements BusMessage {}

    /** Asks for the link whose token has this SHA-256, in hex. */
    public record FindShare(String tokenHash) implements BusMessage {}

    /** Asks for a view. */
    public record ReadView(Owner owner, ShareContent content) implements BusMessage {}
}
