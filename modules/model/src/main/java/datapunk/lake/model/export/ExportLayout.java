package datapunk.lake.model.export;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names in exports; see {@code docs/using/export.md}. Every later release must read every earlier version. */
public final class ExportLayout {
    /** The format version. Raise it for any change that an earlier reader would misread. */
    public static final int VERSION = 1;

    /** The format of exported records in an import report. */
    public static final String FORMAT = "lake-export";

    /** The only field of the first and the last line of each file. */
    public static final String FRAME = "lake_export";

    /** The last file, which lists the others. */
    public static final String MANIFEST = "manifest.ndjson";

    /** The file of the geofences. */
    public static final String GEOFENCES = "geofences.ndjson";

    /** The file of the privacy zones. */
    public static final String PRIVACY_ZONES = "privacy-zones.ndjson";

    /** The folder of the originals, which is also the format of their line in an import report. */
    public static final String ORIGINALS = "lake-originals";

    /** The file in that folder with the checksums of the others, as {@code sha256sum} writes them. */
    public static final String CHECKSUMS = "SHA256SUMS";

    /** The first columns in the CSV of points, whose positions programs rely on. */
    public static final List<String> POINT_COLUMNS = List.of(
            "time",
            "lon",
            "lat",
            "accuracy",
            "altitude",
            "speed",
            "course",
            "method",
            "device",
            "source",
            "device_name");

    /** Ends the name of the records that have taken the place of a file with deleted data. */
    public static final String REMAINDER = ".lake.ndjson";

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}\\\\:*?\"<>|]");
    private static final Pattern ESCAPED = Pattern.compile("%([01][0-9A-F]|2[2A]|3[ACEF]|5C|7[CF])");

    private ExportLayout() {}

    /** What to append to the name of a file that is replaced by its remaining records. */
    public static String chooseSuffix(String name) {
        return name.endsWith(".ndjson") ? "" : REMAINDER;
    }

    /** The name of the file whose place these remaining records have taken. */
    public static String withoutSuffix(String name) {
        return name.endsWith(REMAINDER) ? name.substring(0, name.length() - REMAINDER.length()) : name;
    }

    /** Escapes what some systems forbid in a file name. It can be undone, because a document's ID depends on its name. */
    public static String escapeName(String name) {
        return UNSAFE.matcher(name)
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    /** Undoes {@link #escapeName}. */
    public static String unescapeName(String name) {
        return ESCAPED.matcher(name)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
    }
}
