package datapunk.lake.formats.media;

import datapunk.lake.formats.FormatDescription;

/** Reads photos. */
public final class PhotoReader extends MediaReader {
    /** A reader. */
    public PhotoReader() {
        super(MediaType.Kind.PHOTO);
    }

    @Override
    public String format() {
        return "photo";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Photos",
                "cameras, phones, and any archive or folder with pictures",
                "time, position, camera and size of JPEG, HEIC, PNG, WebP, TIFF and raw files, from Exif, XMP and IPTC",
                "the pictures themselves, exposure, and the notes of camera makers");
    }
}
