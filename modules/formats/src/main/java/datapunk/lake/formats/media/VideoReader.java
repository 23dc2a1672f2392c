package datapunk.lake.formats.media;

import datapunk.lake.formats.FormatDescription;

/** Reads films. */
public final class VideoReader extends MediaReader {
    /** A reader. */
    public VideoReader() {
        super(MediaType.Kind.VIDEO);
    }

    @Override
    public String format() {
        return "video";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Videos",
                "phones, cameras, and any archive or folder with videos",
                "time, location, device, duration and size of MP4, QuickTime and 3GP files; only the names"
                        + " of other formats",
                "the videos themselves");
    }
}
