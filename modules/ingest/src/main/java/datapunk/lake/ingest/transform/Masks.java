package datapunk.lake.ingest.transform;

import datapunk.lake.bus.ingest.IngestApi.TextRange;
import datapunk.lake.model.MaskedNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The parts of a text that are replaced. They may be named in any order, and one may lie within another. */
final class Masks {
    private static final String MASK = "•••";

    /** @param shown where the end begins that the mask repeats */
    private record Part(int from, int shown, int to, String mask) {}

    private final List<Part> parts = new ArrayList<>(0);

    /** The number of masks in a text. */
    static int countIn(String text) {
        int count = 0;
        for (int at = text.indexOf(MASK); at >= 0; at = text.indexOf(MASK, at + MASK.length())) {
            count++;
        }
        return count;
    }

    /** Replaces a part. @return its end */
    int add(int from, int to) {
        parts.add(new Part(from, to, to, MASK));
        return to;
    }

    /** Replaces the number of an account by its {@link MaskedNumber}. @return its end */
    int addAccount(String in, int from, int to) {
        String masked = MaskedNumber.of(in.substring(from, to));
        int shown = to;
        for (int left = masked.length() - MASK.length(); left > 0; shown--) {
            left -= Character.isLetterOrDigit(in.charAt(shown - 1)) ? 1 : 0;
        }
        parts.add(new Part(from, shown, to, masked));
        return to;
    }

    /** Replaces a number in JSON, which becomes a text. */
    void addNumber(int from, int to) {
        parts.add(new Part(from, to, to, '"' + MASK + '"'));
    }

    /** What is hidden of the parts, in the order in which they were added. */
    List<TextRange> ranges() {
        return parts.stream().map(part -> new TextRange(part.from, part.shown)).toList();
    }

    /** The text with its parts replaced; the same object when there are none. */
    String applyTo(String text) {
        if (parts.isEmpty()) {
            return text;
        }
        parts.sort(Comparator.comparingInt(Part::from).thenComparing(Part::to, Comparator.reverseOrder()));
        var out = new StringBuilder(text.length());
        int copied = 0;
        for (Part part : parts) {
            if (part.from >= copied) {
                out.append(text, copied, part.from).append(part.mask);
            }
            copied = Math.max(copied, part.to);
        }
        return out.append(text, copied, text.length()).toString();
    }
}
