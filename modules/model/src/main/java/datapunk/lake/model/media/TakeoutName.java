package datapunk.lake.model.media;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of a media file, split into the parts that Google Takeout adds: {@code IMG_1-edited(2).jpg}. The marks of
 * phones and downloaders are removed too, as in {@code IMG_E0001.JPG}, {@code A.MP.jpg}, {@code A_HEVC.MOV}
 * and {@code A-adjusted.JPG}.
 *
 * @param stem the name without the other parts, cut as in the name of a sidecar
 * @param number such as {@code (2)}, which marks another photo with the same name; or empty
 * @param extension in lower case, without the dot; or empty
 * @param isEdited whether it is an edited copy
 * @param isMotion whether the name marks it as the video of a live or motion photo
 */
public record TakeoutName(String stem, String number, String extension, boolean isEdited, boolean isMotion) {
    /** Takeout cuts a sidecar's name to this length before {@code .json}, and a photo's to about the same. */
    public static final int LONGEST_STEM = 46;

    /** What Takeout appends to the name of an edited copy, by the language of the account. */
    public static final List<String> EDITED = List.of(
            "-edited",
            "-bearbeitet",
            "-modifié",
            "-ha editado",
            "-editado",
            "-editada",
            "-modificato",
            "-bewerkt",
            "-edytowane",
            "-editat",
            "-redigerad",
            "-redigeret",
            "-redigert",
            "-muokattu",
            "-upraveno",
            "-upravené",
            "-szerkesztve",
            "-szerkesztett",
            "-düzenlendi",
            "-измененный",
            "-изменено",
            "-змінено",
            "-編集済み",
            "-편집됨",
            "-수정됨",
            "-已修改",
            "-已編輯",
            "-编辑");

    private static final Set<String> VIDEOS = Set.of("mp4", "mov", "mp", "mv", "m4v", "3gp", "avi");
    private static final String LIVE_VIDEO = "_HEVC";
    /** The extension of a photo in the name of its XMP sidecar, as in {@code A.jpg.xmp}. */
    private static final Pattern INNER_EXTENSION = Pattern.compile(
            "(?i)(?<=.)\\.(?:jpe?g|hei[cf]|hif|png|tiff?|webp|avif"
                    + "|gif|jxl|bmp|dng|cr[23]|nef|nrw|arw|orf|raf|rw2|pef|srw|mp4|mov|m4v|avi|3gp|m2?ts|mkv|mpe?g|wmv)$");

    private static final Pattern LIVE = Pattern.compile("(?i)(?<=.)(?:" + LIVE_VIDEO + "|\\.(?:heic|heif|jpe?g))$");
    private static final Pattern MOTION = Pattern.compile("(?<=.)\\.M[PV](?=(?:~\\d)?$)");
    private static final Pattern APPLE = Pattern.compile("IMG_(E?)(\\d{4})");
    /**
     * If an iPhone has used a name twice, Apple's export appends a counter to the second file, and icloudpd its size.
     * Other names are left alone, because {@code 20190602-104552.jpg} has the same shape.
     */
    private static final Pattern RENAMED = Pattern.compile(
            "((?:IMG_E?\\d{4}|FullSizeRender|.+(?=_HEVC))(?:_HEVC)?(?:-[a-z]+)?)(-[1-9]\\d{0,10})(\\.\\w{3,4})");
    /** The versions of a photo that icloudpd saves. The rarer words count only after a name from a camera. */
    private static final Pattern VERSION = Pattern.compile(
            "(?<=.)-(?:original|adjusted)$|(?<=\\d|FullSizeRender|_HEVC)-(?:medium|thumb|alternative)$");

    private static final Pattern NUMBER = Pattern.compile("\\(\\d{1,6}\\)$");
    private static final Pattern EXTENSION = Pattern.compile("(?<=.)\\.([^. ]{1,4})$");
    /** A word or two in any script, without capitals: Takeout's own creations end in {@code -EFFECTS} and the like. */
    private static final Pattern ANY_SUFFIX = Pattern.compile("(?<=.)-(?=.*[\\p{Ll}\\p{Lo}])[\\p{L}\\p{M} ]{2,30}$");

    /** Splits a name. A copy counts as edited if it has one of the known suffixes, whole or cut off. */
    public static TakeoutName of(String name) {
        return split(name, false);
    }

    /** Splits a name as if any word after its last hyphen meant "edited", as it may in a language that is not listed. */
    public static TakeoutName withAnySuffix(String name) {
        return split(name, true);
    }

    private static TakeoutName split(String name, boolean anySuffix) {
        String rest = Normalizer.normalize(name, Normalizer.Form.NFC);
        Matcher renamed = RENAMED.matcher(rest);
        if (renamed.matches()) {
            TakeoutName first = split(renamed.group(1) + renamed.group(3), anySuffix);
            return new TakeoutName(first.stem + renamed.group(2), "", first.extension, first.isEdited, first.isMotion);
        }
        Matcher dot = EXTENSION.matcher(rest);
        String extension = dot.find() ? dot.group(1) : "";
        rest = extension.isEmpty() ? rest : rest.substring(0, dot.start());
        if (extension.equalsIgnoreCase("xmp")) {
            return split(INNER_EXTENSION.matcher(rest).find() ? rest : rest + ".jpg", anySuffix);
        }
        // The video of A.MP~2.jpg is A.MP~2.
        if (extension.startsWith("MP~")) {
            return split(name + ".mp", anySuffix);
        }
        String number = numberOf(rest);
        rest = rest.substring(0, rest.length() - number.length());
        int suffix = VERSION.matcher(rest).find() ? -1 : startOfSuffix(rest, anySuffix);
        if (suffix > 0) {
            rest = rest.substring(0, suffix);
        }
        Matcher version = VERSION.matcher(rest);
        boolean isEdited = suffix > 0;
        if (version.find()) {
            isEdited |= !version.group().equals("-original");
            rest = rest.substring(0, version.start());
        }
        String type = extension.toLowerCase(Locale.ROOT);
        String marked = rest;
        rest = MOTION.matcher(VIDEOS.contains(type) ? LIVE.matcher(rest).replaceFirst("") : rest)
                .replaceFirst("");
        boolean isMotion = VIDEOS.contains(type) && (!rest.equals(marked) || type.length() == 2);
        Matcher apple = APPLE.matcher(rest);
        boolean isAppleEdit = apple.matches() && !apple.group(1).isEmpty();
        rest = isAppleEdit ? "IMG_" + apple.group(2) : rest;
        // The original may have had a number before Takeout added the suffix or another number.
        String inner = numberOf(rest);
        rest = rest.substring(0, Math.min(rest.length() - inner.length(), LONGEST_STEM));
        return new TakeoutName(rest, inner + number, type, isEdited || isAppleEdit, isMotion);
    }

    /** The name that a file had before it was renamed to avoid a clash: {@code IMG_0861.MOV} for {@code IMG_0861-1.MOV}. */
    public static String beforeRenaming(String name) {
        Matcher renamed = RENAMED.matcher(name);
        return renamed.matches() ? renamed.group(1) + renamed.group(3) : name;
    }

    /** Whether its extension is that of a video. */
    public boolean isVideo() {
        return VIDEOS.contains(extension);
    }

    /** How the names with this stem can begin. A dot, a hyphen or a bracket follows, unless the stem was cut. */
    public Stream<String> beginnings() {
        Stream<String> stems =
                APPLE.matcher(stem).matches() ? Stream.of(stem, stem.replace("_", "_E")) : Stream.of(stem);
        // Of A~2, the names are A.MP~2 and A.MP~2.jpg.
        return stems.flatMap(start -> Stream.of(
                        start,
                        start + LIVE_VIDEO,
                        start.substring(0, start.lastIndexOf('~') > 0 ? start.lastIndexOf('~') : start.length())))
                .distinct();
    }

    private static String numberOf(String stem) {
        Matcher number = NUMBER.matcher(stem);
        return stem.endsWith(")") && number.find() ? number.group() : "";
    }

    private static int startOfSuffix(String stem, boolean anySuffix) {
        int hyphen = stem.lastIndexOf('-');
        if (hyphen <= 0) {
            return -1;
        }
        String suffix = stem.substring(hyphen).toLowerCase(Locale.ROOT);
        boolean isCut = stem.length() >= LONGEST_STEM && stem.length() <= LONGEST_STEM + 1;
        boolean isKnown = EDITED.stream().anyMatch(known -> isCut ? known.startsWith(suffix) : known.equals(suffix));
        return isKnown || (anySuffix && ANY_SUFFIX.matcher(stem).find(hyphen)) ? hyphen : -1;
    }
}
