package datapunk.lake.media.serve;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.immich.ImmichApi.Asset;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaApi.Description;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.MetadataEraser;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.objects.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Serves the files of Immich assets. Only an original that is in use is on disk. All methods block. Thread-safe. */
public record ImmichFiles(Workspace workspace) {
    /** See {@link MediaApi#DESCRIBE}. */
    public static Description describe(Asset asset) {
        return new Description(
                name(asset), type(asset), asset.bytes(), "Immich", Optional.empty(), asset.positionDeleted(), false);
    }

    /** See {@link MediaApi#OPEN}. */
    public MediaFile open(Asset asset) throws IOException {
        var key =
                new FileCache.Key(asset.owner(), asset.id(), "immich " + asset.bytes() + " " + asset.positionDeleted());
        Path file = workspace.cache().get(key, target -> {
            try (Scratch scratch = workspace.scratch()) {
                Path original = scratch.path().resolve("file");
                Scratch.requireSpace(scratch.path(), asset.bytes(), "download " + asset.name());
                workspace.ask(ImmichApi.DOWNLOAD, new ImmichApi.Download(asset, original));
                if (asset.positionDeleted()) {
                    new MetadataEraser(workspace.renderer()).erase(original, asset.type());
                }
                Files.move(original, target);
            }
        });
        return new MediaFile(file, 0, Files.size(file), type(asset), name(asset));
    }

    /** See {@link MediaApi#OPEN_VIDEO}. The videos of live photos are not synced. */
    public MediaFile openVideo(Asset asset) throws IOException {
        if (!asset.type().startsWith("video/")) {
            throw MediaFaults.NO_VIDEO.exception();
        }
        return open(asset);
    }

    /** Immich's preview without its metadata. */
    public MediaApi.Thumbnail erased(MediaApi.Thumbnail preview) throws IOException {
        try (Scratch scratch = workspace.scratch()) {
            Path file =
                    Files.write(scratch.path().resolve("file"), preview.image().copy());
            new MetadataEraser(workspace.renderer()).erase(file, preview.type());
            return new MediaApi.Thumbnail(Body.wrap(Files.readAllBytes(file)), preview.type());
        }
    }

    /** The type becomes a header, and comes from another server. */
    private static String type(Asset asset) {
        String type = asset.type().matches("[a-z]+/[\\w.+-]+") ? asset.type() : "application/octet-stream";
        return asset.positionDeleted() ? MetadataEraser.resultType(type) : type;
    }

    private static String name(Asset asset) {
        return asset.positionDeleted() ? MetadataEraser.resultName(asset.name(), asset.type()) : asset.name();
    }
}
