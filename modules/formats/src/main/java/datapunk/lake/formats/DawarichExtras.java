package datapunk.lake.formats;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes over the files of a Dawarich archive that repeat its points or describe the server. Its earlier imports and exports
 * would add every point again, including those that the user has deleted there.
 */
final class DawarichExtras implements FormatReader {
    private static final Pattern FILE = Pattern.compile(
            "(?<=^|/)(files/(import|export|raw_data_archive)_\\d+_[^/]*|((tracks|stats|digests)/\\w+/[-\\w]+"
                    + "|settings|notifications|imports|exports|raw_data_archives|(?<table>areas|places|trips|tags|taggings))\\.jsonl)$");
    private static final Pattern UNPACKED = Pattern.compile("user_data_export_\\d{8}[^/]*/$");
    /**
     * Whether a file is one of them.
     *
     * @param path within its archive or folder
     */
    static boolean include(String path, long size, ArchiveLevel level) {
        if (!path.endsWith(".jsonl") && !path.contains("files/")) {
            return false;
        }
        Matcher file = FILE.matcher(path);
        if (!file.find() || (file.group("table") != null && size != 0)) {
            return false;
        }
        String root = path.substring(0, file.start());
        Predicate<String> atRoot = level.siblings(root);
        return UNPACKED.matcher(root).find()
                || (atRoot.test("manifest.json") && atRoot.test("areas.jsonl"))
                || (atRoot.test("data.json") && file.group().startsWith("files/"));
    }

    @Override
    public String format() {
        return "dawarich-extras";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription("Other files of Dawarich", "its account archive", "nothing", "");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public int certainty(ContentHead head) {
        return 0;
    }

    @Override
    public void read(Content content, Sink sink) {
        sink.count("files");
        sink.assumed(
                content.folder().equals("files")
                        ? "The folder “files” was left out, because it repeats the points. To read one of its files anyway, unpack it and import it separately."
                        : "Dawarich's settings, logs, statistics and tracks were left out.");
    }
}
