package datapunk.lake.model;

import java.util.ArrayList;
import java.util.List;

/** Marks where a word in the text of a document was divided at the end of a line. Its hyphen may have been a real one. */
public final class DividedWord {
    /** The word joiner of Unicode, which is invisible and does not end a word. */
    public static final String JOINT = "\u2060";

    private static final int NEIGHBOURS = 2;
    private static final int MAX_REACH = 100;

    private DividedWord() {}

    /** Lists each divided word as two words, between its neighbours: "she is self employed since May". */
    public static List<String> listPassages(String text) {
        List<String> passages = new ArrayList<>();
        int at = text.indexOf(JOINT);
        while (at >= 0) {
            int start = findGap(text, at, -1) + 1;
            int end;
            // Passages that would overlap are one, so that no text can multiply its size.
            do {
                end = findGap(text, at, 1);
                at = text.indexOf(JOINT, at + 1);
            } while (at >= 0 && at < end);
            passages.add(text.substring(start, end).replace(JOINT, " "));
        }
        return passages;
    }

    private static int findGap(String text, int joint, int step) {
        int at = joint;
        for (int gaps = 0; gaps <= NEIGHBOURS && Math.abs(at - joint) < MAX_REACH; ) {
            at += step;
            if (at < 0 || at == text.length()) {
                break;
            }
            gaps += Character.isWhitespace(text.charAt(at)) ? 1 : 0;
        }
        return at;
    }

    /** Returns a text without the marks, for programs that read it. */
    public static String removeJoints(String text) {
        return text.replace(JOINT, "");
    }
}
