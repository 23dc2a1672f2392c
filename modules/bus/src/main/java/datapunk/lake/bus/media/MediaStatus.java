package datapunk.lake.bus.media;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.util.Optional;

/**
 * The background work of {@code media} for one account.
 *
 * @param locating whether imported files are still being scanned
 * @param uncopiedFiles files that were imported by path or URL, and that the lake is about to copy
 * @param unsavedUploads uploads that will be deleted once their media are saved
 * @param problem why the work has stopped for now
 */
public record MediaStatus(
        boolean locating,
        long thumbnailsPending,
        Copy copy,
        long uncopiedFiles,
        long unsavedUploads,
        @JsonField("tools.vips") boolean hasVips,
        @JsonField("tools.ffmpeg") boolean hasFfmpeg,
        @JsonField(omitEmpty = true) Optional<String> problem)
        implements BusMessage {

    /** The files that must be copied out of their archives before they can be shown. */
    public record Copy(@JsonField(hyphens = true) CopyState state, long files, long bytes, long freeBytes) {}

    /** What the copy waits for. */
    public enum CopyState {
        /** There is nothing to copy. */
        NONE,
        /** It is in progress, or waits for an archive that is not available. */
        RUNNING,
        /** The disk is too full. */
        NO_SPACE
    }
}
