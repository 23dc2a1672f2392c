package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.Decoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What was read from a file.
 *
 * @param text with a form feed between pages; null if there is none to store
 * @param pages how many the file has, or 0 if it is not divided into pages
 * @param scans the pages, from 1, that show more than their text says
 */
record Extraction(
        TextState state,
        @Nullable String text,
        int pages,
        boolean truncated,
        @Nullable Instant created,
        Map<Integer, Scan> scans) {
    /** Scanner apps add a line of their own to an image. */
    private static final int MIN_LETTERS = 40;

    /** Whether a page is known to need recognition. */
    enum Scan {
        CERTAIN,
        POSSIBLE
    }

    Extraction(TextState state, @Nullable String text, int pages, boolean truncated, @Nullable Instant created) {
        this(state, text, pages, truncated, created, Map.of());
    }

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

    static long countLetters(String text) {
        return text.chars().filter(Character::isLetterOrDigit).count();
    }

    /** Says why there is no text if the program has failed. What it has printed before that is kept. */
    Extraction checkAgainst(Decoder.Exit exit) {
        boolean hasFailed = !exit.succeeded()
                || (pages == 0 && !exit.errors().isEmpty())
                || exit.errors().contains("encrypted");
        return hasFailed && state == TextState.EMPTY ? withoutText(explain(exit)) : this;
    }

    Extraction withScans(Map<Integer, Scan> more) {
        Map<Integer, Scan> all = new HashMap<>(more);
        all.putAll(scans);
        return new Extraction(state, text, pages, truncated, created, all);
    }

    boolean hasText() {
        return text != null && !text.isBlank();
    }

    List<String> splitPages() {
        return text == null ? List.of() : List.of(text.split("\f", -1));
    }

    Extraction withPages(TextState newState, List<String> texts, boolean isCut) {
        return new Extraction(newState, String.join("\f", texts), pages, truncated || isCut, created, scans);
    }
}
