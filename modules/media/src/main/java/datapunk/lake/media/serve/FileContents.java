package datapunk.lake.media.serve;

import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaApi.Details;
import datapunk.lake.bus.media.MediaApi.Item;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.photos.PhotoFilesApi;
import datapunk.lake.formats.media.FileMetadata;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.MotionVideo;
import datapunk.lake.media.work.Workspace;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.io.input.BoundedInputStream;

/** Looks into the file of a photo for its camera details and for the video of a live or motion photo. Blocks. */
public record FileContents(Workspace workspace, MediaFiles files) {
    /** See {@link MediaApi#DETAILS}. */
    public Details readDetails(Item item) throws IOException {
        if (!files.locations(item).getFirst().isVisual()) {
            return Details.NONE;
        }
        MediaFile file = files.open(item);
        boolean hasMotion = file.type().startsWith("image/")
                && (MotionVideo.find(file).isPresent() || findCompanion(item).isPresent());
        try (var channel = FileChannel.open(file.path())) {
            FileMetadata metadata = FileMetadata.read(BoundedInputStream.builder()
                    .setInputStream(Channels.newInputStream(channel.position(file.offset())))
                    .setMaxCount(file.length())
                    .get());
            return new Details(metadata.camera(), metadata.exposure(), hasMotion);
        }
    }

    /** The ID of the file of an item, which must not be hidden. */
    public UUID findFile(Item item) {
        return files.locations(item).getFirst().item();
    }

    /** See {@link MediaApi#OPEN_VIDEO}. */
    public MediaFile openVideo(Item item) throws IOException {
        MediaFile file = files.open(item);
        if (file.type().startsWith("video/")) {
            return file;
        }
        Optional<MediaFile> embedded = MotionVideo.find(file);
        return embedded.isPresent()
                ? embedded.get()
                : files.open(findCompanion(item).orElseThrow(MediaFaults.NO_VIDEO::exception));
    }

    /** The video file that belongs to the same photo, as that of an iPhone's live photo does. */
    private Optional<Item> findCompanion(Item still) {
        return workspace
                .ask(PhotoFilesApi.FIND, new PhotoFilesApi.FindFiles(still.owner(), still.id()))
                .items()
                .stream()
                .filter(file -> workspace.catalogue().locations(still.owner(), file).stream()
                        .anyMatch(location -> location.storedType().startsWith("video/")))
                .findFirst()
                .map(file -> new Item(still.owner(), new ItemId(ItemId.NO_TIME, file)));
    }
}
