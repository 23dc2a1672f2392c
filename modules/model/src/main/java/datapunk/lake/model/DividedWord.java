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
        for (int at = text.indexOf(JOINT); at >= 0; at = text.indexOf(JOINT, at + 1)) {
            passages.add(text.substring(findGap(text, at, -1) + 1, findGap(text, at, 1))
                    .replace(JOINT, " "));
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
