package datapunk.lake.formats.photos;

import datapunk.lake.model.media.TakeoutName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the files that a description of Google Photos belongs to.
 *
 * <p>Takeout names a description after its photo and cuts the name to 46 characters: {@code IMG_1.jpg.json}, newer ones
 * {@code IMG_1.jpg.supplemental-metadata.json}, {@code ….jpg.supple.json} or {@code ….jp.json}. The name of the photo is cut
 * to 51 characters with its extension. Of photos with the same name all but the first have a number, which stands elsewhere
 * in the two names: {@code IMG_1(2).jpg}, {@code IMG_1.jpg(2).json}. Edited copies and the short film of a live photo have no
 * description of their own.
 */
final class DescribedFiles {
    private static final String SUFFIX = ".supplemental-metadata";
    private static final String EXTENSION = ".json";
    private static final int LONGEST = 51;
    /** A name without {@link #EXTENSION} that is shorter was not cut, wherever its number counts. */
    private static final int CUT = 42;

    private static final int LONGEST_EXTENSION = 5;

    private static final List<String> PHOTOS = List.of(".jpg", ".jpeg", ".heic", ".png", ".webp", ".gif", ".dng");
    private static final List<String> FILMS = List.of(".MP4", ".mp4", ".MOV", ".mov", ".MP");

    private final Predicate<String> siblings;
    private final String title;
    private final String number;
    private final String stem;

    /**
     * The files of one description.
     *
     * @param name of the description's own file, or empty when it is unknown
     * @param title name of the photo when it was uploaded, as the description states it
     * @param siblings whether a file of this name lies beside the description
     */
    DescribedFiles(String name, String title, Predicate<String> siblings) {
        this.siblings = siblings;
        this.title = title;
        String whole = name.isEmpty()
                ? title
                : name.endsWith(EXTENSION) ? name.substring(0, name.length() - EXTENSION.length()) : name;
        int begin = beginOfNumber(whole);
        this.number = whole.substring(begin);
        this.stem = whole.substring(0, begin);
    }

    /** Where a number in brackets begins that ends the text, or its length if there is none. */
    private static int beginOfNumber(String text) {
        int at = text.length() - 1;
        if (at < 0 || text.charAt(at) != ')') {
            return text.length();
        }
        do {
            at--;
        } while (at > 0 && text.charAt(at) >= '0' && text.charAt(at) <= '9');
        return at > 0 && at < text.length() - 2 && text.charAt(at) == '(' ? at : text.length();
    }

    /**
     * The names of the photo or film, of its edited copy and of the film of a live photo. If none of them lies beside the
     * description, as when they are in another part of the export, it is the name that the photo should have there.
     */
    List<String> find() {
        List<String> candidates = candidates();
        String photo = candidates.stream().filter(siblings).findFirst().orElse(candidates.getFirst());
        var found = new ArrayList<>(List.of(photo));
        int dot = beginOfExtension(photo);
        String extension = photo.substring(dot);
        String plain =
                photo.substring(0, dot - (photo.startsWith(number, dot - number.length()) ? number.length() : 0));
        TakeoutName.EDITED.stream()
                .map(edited -> named(plain + edited, extension))
                .filter(edited -> !edited.equals(photo) && siblings.test(edited))
                .findFirst()
                .ifPresent(found::add);
        if (FILMS.stream().noneMatch(extension::equalsIgnoreCase)) {
            FILMS.stream()
                    .map(film -> photo.substring(0, dot) + film)
                    .filter(film -> siblings.test(film) && !isDescribed(film))
                    .findFirst()
                    .ifPresent(found::add);
        }
        return found;
    }

    private boolean isDescribed(String film) {
        return siblings.test(film + EXTENSION) || siblings.test(film + SUFFIX + EXTENSION);
    }

    /** The names that the photo may have, the likeliest first. */
    private List<String> candidates() {
        var candidates = new ArrayList<String>();
        int dot = stem.lastIndexOf('.');
        if (dot > 0 && SUFFIX.startsWith(stem.substring(dot))) {
            add(stem.substring(0, dot), candidates);
        }
        add(stem, candidates);
        return candidates;
    }

    private void add(String begin, List<String> candidates) {
        boolean lacksExtension = title.startsWith(begin) && beginOfExtension(title) <= begin.length();
        String whole = stem.length() >= CUT || lacksExtension ? completed(begin) : begin;
        int dot = beginOfExtension(whole);
        candidates.add(named(whole.substring(0, dot), whole.substring(dot)));
        // Some exports cut only the name of the description.
        candidates.add(whole.substring(0, dot) + number + whole.substring(dot));
        if (dot == whole.length()) {
            PHOTOS.forEach(extension -> candidates.add(named(whole, extension)));
            FILMS.forEach(extension -> candidates.add(named(whole, extension)));
        }
    }

    /** What was cut off the name of the description, taken from the title; both are equally long character by character. */
    private String completed(String begin) {
        if (begin.length() >= title.length()) {
            return begin;
        }
        var whole = new StringBuilder(begin);
        for (int i = begin.length(); i < title.length(); i++) {
            whole.append("<>:\"/\\|?*&%'".indexOf(title.charAt(i)) < 0 ? title.charAt(i) : '_');
        }
        return whole.toString();
    }

    /** Cuts a name as Takeout does and adds the number. */
    private String named(String name, String extension) {
        return name.substring(0, Math.min(name.length(), LONGEST - extension.length())) + number + extension;
    }

    private static int beginOfExtension(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 && name.length() - dot <= LONGEST_EXTENSION && name.indexOf(' ', dot) < 0 ? dot : name.length();
    }
}
