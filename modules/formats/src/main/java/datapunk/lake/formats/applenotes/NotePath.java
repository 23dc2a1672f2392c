package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.Content;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path of a note's text in the privacy export, such as {@code Notes/Work/Plan/Plan.txt}. A second note with that
 * title is {@code Plan-1.txt} in the same directory.
 *
 * @param folder the folders of Notes around it, or empty
 * @param title as far as a file name can hold it
 */
record NotePath(String folder, String title, boolean isDeleted) {
    private static final Pattern TEXT = Pattern.compile(
            "(?:^|/)(Notes|Recently Deleted)/(?:(.{0,1000})/)?([^/]{1,255}+)/\\3(?:-\\d[-\\d:_TZ]*)?\\.txt$",
            Pattern.DOTALL);
    private static final Pattern PUNCTUATION = Pattern.compile("[\\p{P}\\p{Z}\\p{C}<>|]");

    static Optional<NotePath> parse(String path) {
        if (!path.endsWith(".txt")) {
            return Optional.empty();
        }
        Matcher found = TEXT.matcher(path);
        return found.find()
                ? Optional.of(new NotePath(
                        Content.alike(Objects.requireNonNullElse(found.group(2), "")),
                        Content.alike(found.group(3)),
                        !found.group(1).equals("Notes")))
                : Optional.empty();
    }

    /** Returns what a title and its file name have in common, whichever characters the export has replaced. */
    static String simplify(String title) {
        return PUNCTUATION.matcher(Content.alike(title)).replaceAll("");
    }
}
