package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.Decoder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was read from a file.
 *
 * @param text with a form feed between pages; null if there is none to store
 * @param pages how many the file has, or 0 if it is not divided into pages
 */
record Extraction(
        TextState state,
        @Nullable String text,
        int pages,
        boolean truncated,
        @Nullable Instant created) {
    /** Scanner apps add a line of their own to an image. */
    private static final int MIN_LETTERS = 40;

    static Extraction withoutText(TextState state) {
        return new Extraction(state, null, 0, false, null);
    }

    /** Says why a program has failed. */
    static TextState explain(Decoder.Exit exit) {
        if (exit.errors().contains("password") || exit.errors().contains("encrypted")) {
            return TextState.ENCRYPTED;
        }
        if (exit.timedOut()) {
            return TextState.TIMEOUT;
        }
        return exit.fault().equals(MediaFaults.TOO_LARGE) ? TextState.TOO_LARGE : TextState.DAMAGED;
    }

    /** Whether a page has so little text that it may be a scan. */
    static boolean isSparse(String page) {
        return page.chars()
                        .filter(Character::isLetterOrDigit)
                        .limit(MIN_LETTERS)
                        .count()
                < MIN_LETTERS;
    }

    List<String> splitPages() {
        return text == null ? List.of() : List.of(text.split("\f", -1));
    }

    Extraction withPages(TextState newState, List<String> texts, boolean isCut) {
        return new Extraction(newState, String.join("\f", texts), pages, truncated || isCut, created);
    }
}
