package datapunk.lake.formats.photos;

import datapunk.lake.formats.Content;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises an album's metadata file by its path. Takeout translates the names of the product and of the file. */
final class AlbumPaths {
    private static final Pattern PATH = Pattern.compile("(?:^|/)([^/]*Google[^/]*)/[^/]+/([^/.]+)\\.json$");
    private static final Pattern PHOTOS = Pattern.compile("(?iu)photo|fot[oó]|фото|снимки|zdjęcia|kuvat|フォト|포토|相册|相簿");
    private static final Pattern METADATA = Pattern.compile("(?iu)m[eé]ta|мета|μετα");

    private AlbumPaths() {}

    /** Whether the file is in a subfolder of Google Photos. One of the two translations must be known. */
    static boolean isMetadata(String path) {
        Matcher parts = PATH.matcher(Content.alike(path));
        return parts.find()
                && !parts.group(1).contains("Drive")
                && (PHOTOS.matcher(parts.group(1)).find()
                        || METADATA.matcher(parts.group(2)).lookingAt());
    }
}
