package datapunk.lake.media.catalogue;

import datapunk.lake.bus.Fault;
import java.util.List;
import java.util.Optional;

/** Why a file cannot be shown. */
public final class MediaFaults {
    /** The item does not exist, or has no file. */
    public static final Fault UNKNOWN = Fault.missing(
            "media-unknown",
            "There is no file for this item. It was not part of the import, or the upload was not kept, or the import"
                    + " must be re-read.");

    /** Its import has not been scanned yet. */
    public static final Fault PENDING =
            Fault.missing("media-pending", "This file is still being located. Try again in a moment.");

    /** It is packed and has no copy yet. */
    public static final Fault NOT_COPIED = Fault.missing(
            "media-not-copied",
            "This file is in an archive that cannot be read in place, and has not been copied out of it yet.");

    /** The original is not where it was. */
    public static final Fault MOVED = Fault.missing(
            "media-moved",
            "The original has been moved or changed, or its disk is not connected. Put it back, or import it from its"
                    + " new location.");

    /** The lake's own copy is gone. A recovery brings back the items of an undone import, but not its files. */
    public static final Fault DELETED = Fault.missing(
            "media-deleted",
            "The uploaded file was deleted, for example before a recovery, or it is on another host. Upload it again."
                    + " If it was copied from an archive, import that archive again.");

    /** Only a preview was kept. */
    public static final Fault DROPPED =
            Fault.missing("media-dropped", "The upload was not kept, so there is only a preview of this file.");

    /** It is truncated or invalid. */
    public static final Fault DAMAGED = Fault.user("media-damaged", "This file is damaged or truncated.");

    /** It exceeds the limits of the decoder. */
    public static final Fault TOO_LARGE =
            Fault.user("media-too-large", "This image has too many pixels, or needs too much memory, to be shown.");

    /** The decoder did not finish. */
    public static final Fault TIMEOUT = Fault.user("media-timeout", "Decoding this file took too long.");

    /** No decoder knows it. */
    public static final Fault UNSUPPORTED =
            Fault.user("media-unsupported", "This format cannot be shown. You can still download the file.");

    /** The code of the faults that name a missing decoder. */
    public static final String TOOL_MISSING = "media-tool-missing";
    /** The decoder of photos is not installed. */
    public static final Fault VIPS_MISSING =
            Fault.user(TOOL_MISSING, "Showing this file needs libvips. Install it on the server and restart the lake.");
    /** The decoder of videos is not installed. */
    public static final Fault FFMPEG_MISSING =
            Fault.user(TOOL_MISSING, "Showing this file needs ffmpeg. Install it on the server and restart the lake.");
    /** It is a still without a video. */
    public static final Fault NO_VIDEO =
            Fault.missing("media-no-video", "This file is neither a video nor a live or motion photo.");
    /** Its conversion exceeds the limit of time or size. */
    public static final Fault TOO_LONG =
            Fault.user("media-too-long", "This video is too long to be converted. You can still download the file.");
    /** The queue of conversions is full. */
    public static final Fault BUSY =
            Fault.user("media-busy", "Too many videos are being converted. Try again in a moment.");
    /** It is from a deleted period, and its metadata cannot be removed. */
    public static final Fault NOT_ERASED = Fault.user(
            "media-position-kept",
            "This file is from a deleted period, and its location cannot be removed, so it is not served.");

    /** The client has gone before its turn. */
    public static final Fault ABANDONED = Fault.user("media-abandoned", "The request was abandoned.");

    private static final List<Fault> OF_DECODERS = List.of(DAMAGED, TOO_LARGE, TIMEOUT, UNSUPPORTED);

    private MediaFaults() {}

    /** The fault with this code, if decoding the same file again would give it again. */
    public static Optional<Fault> ofDecoder(String code) {
        return OF_DECODERS.stream().filter(fault -> fault.code().equals(code)).findFirst();
    }
}
