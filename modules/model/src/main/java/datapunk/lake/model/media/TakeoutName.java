package datapunk.lake.model.media;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a media file, split into the parts that Google Takeout adds: {@code IMG_1-edited(2).jpg}.
 *
 * @param stem the name without the other parts, cut as in the name of a sidecar
 * @param number such as {@code (2)}, which marks another photo with the same name; or empty
 * @param extension in lower case, without the dot; or empty
 * @param isEdited whether it is an edited copy
 */
public record TakeoutName(String stem, String number, String extension, boolean isEdited) {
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
        Matcher dot = EXTENSION.matcher(rest);
        String extension = dot.find() ? dot.group(1) : "";
        rest = extension.isEmpty() ? rest : rest.substring(0, dot.start());
        String number = numberOf(rest);
        rest = rest.substring(0, rest.length() - number.length());
        int suffix = startOfSuffix(rest, anySuffix);
        if (suffix > 0) {
            rest = rest.substring(0, suffix);
        }
        // The original may have had a number before Takeout added the suffix or another number.
        String inner = numberOf(rest);
        rest = rest.substring(0, Math.min(rest.length() - inner.length(), LONGEST_STEM));
        return new TakeoutName(rest, inner + number, extension.toLowerCase(Locale.ROOT), suffix > 0);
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
