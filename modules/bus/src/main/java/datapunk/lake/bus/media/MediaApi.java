package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import java.nio.file.Path;
import java.time.Duration;

/** Calls of {@code media}. A fault whose code starts with {@code media-} says why a file cannot be shown. */
public final class MediaApi {
    /** Returns the bytes of a photo, video or sound, or those of an email without its mbox separator line. */
    public static final Call<Item, MediaFile> OPEN = new Call<>("media.file.open", Duration.ofMinutes(10));

    private MediaApi() {}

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
