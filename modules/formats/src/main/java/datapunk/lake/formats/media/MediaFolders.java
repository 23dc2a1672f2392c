package datapunk.lake.formats.media;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the path of a media file says: where its relatives are, and whether it is a thumbnail or in a recycle bin. */
public final class MediaFolders {
    /** Of Synology, QNAP, Android, desktops, Lightroom, Capture One, Apple Photos and Notes, iTunes, WD and PhotoPrism. */
    private static final Pattern CACHE = Pattern.compile("(?i)(?:^|/)(?:@eaDir|\\.?@__thumb|\\.thumbnails|\\.thumbs"
            + "|\\.thumbcache[^/]*|\\.sh_thumbnails|\\.cache/thumbnails|[^/]+\\.lrdata|CaptureOne/Cache"
            + "|[^/]+\\.(?:photos|photo|ap)library/(?:resources/(?:derivatives|proxies|caches)|Thumbnails|Previews)"
            + "|Accounts/[^/]+/Previews|group\\.com\\.apple\\.notes/Thumbnails"
            + "|iPod Photo Cache|\\.wdmc|(?:\\.photoprism|storage)/cache/thumbnails)/");

    /** Of Synology, QNAP, Windows, macOS, Linux, digiKam, iCloud and Android. A folder named "Trash" may be an album. */
    private static final Pattern RECYCLE_BIN = Pattern.compile("(?i)(?:^|/)(?:(?:#recycle|@Recycle|\\$RECYCLE\\.BIN"
            + "|\\.Trash(?:es|-\\d+)?|\\.local/share/Trash|\\.dtrash|Recently Deleted)/|\\.trashed-\\d+-[^/]+$)");

    /** The folders of iCloud Photos. Apple translates the name of each part, but keeps the word "iCloud" in it. */
    private static final Pattern ICLOUD = Pattern.compile(
            "(?:(?:^|/)(?:Photos|Recently Deleted)|iCloud[^/]{0,255}+(?:/[^/]{1,255}+)?)/[^/]{1,255}+$");

    private MediaFolders() {}

    /** Whether the file is in another program's thumbnail cache. If so, that is counted and reported. */
    static boolean skip(Content content, Sink sink) {
        boolean isCached = CACHE.matcher(content.path()).find();
        if (isCached) {
            sink.count("cachedThumbnails");
            sink.assumed("Thumbnails in the caches of other programs, such as @eaDir, were left out.");
        }
        return isCached;
    }

    /** Whether an XMP sidecar is known to be beside the file. */
    static boolean hasSidecar(Content content) {
        String name = content.name();
        return Stream.of(name, name.substring(0, Math.max(0, name.lastIndexOf('.'))))
                .flatMap(base -> Stream.of(base + ".xmp", base + ".XMP"))
                .anyMatch(content.siblings());
    }

    /** Adds the name and the folder, and marks a file in a recycle bin. */
    static void addLocation(Content content, boolean withPath, AttributesBuilder attributes) {
        attributes.put("fileName", Content.alike(content.name()));
        addFolder(content, withPath, attributes);
        if (isRecycled(content)) {
            attributes.putJson("trashed", "true");
        }
    }

    /**
     * Adds the folder. The whole path tells apart folders such as {@code 2019/07} and {@code 2020/07}. The parts of an
     * iCloud export repeat the names of folders and files, so they always get their path and their archive.
     */
    public static void addFolder(Content content, boolean withPath, AttributesBuilder attributes) {
        boolean isICloud =
                ICLOUD.matcher(content.path()).find() || content.siblings().test("Photo Details.csv");
        if (!content.folder().isEmpty()) {
            attributes.put("folder", content.folder());
            if (withPath || isICloud) {
                attributes.put(
                        "folderPath",
                        Content.alike(content.path().substring(0, content.path().lastIndexOf('/'))));
            }
        }
        if (isICloud && !content.archive().isEmpty()) {
            attributes.put("archive", Content.alike(content.archive()));
        }
    }

    /** Whether the file is in a recycle bin. */
    public static boolean isRecycled(Content content) {
        return RECYCLE_BIN.matcher(content.path()).find();
    }
}
