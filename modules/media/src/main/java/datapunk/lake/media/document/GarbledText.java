package datapunk.lake.media.document;

import java.lang.Character.UnicodeScript;

/**
 * Recognises the text of a font that maps its shapes to the wrong characters. The page shows "Dear Robin", but its text
 * is {@code 'HDU 5RELQ}, {@code ĞĂƌZŽďŝŶ} or {@code !"#$%&'()*}.
 *
 * <p>No dictionary is used, so that the language does not matter. Each character adds evidence for or against: rare
 * letters, runs of consonants or accented letters, changes of case or script within a word, and unassigned characters
 * count for it, and common letters and alternating vowels against it. A page is garbled if the evidence of one stretch is
 * strong, or if that stretch is most of a short page. So a single code or formula does not count, and a readable header
 * does not outweigh a garbled paragraph.
 */
final class GarbledText {
    /** For a to z, about ten times the logarithm of how much rarer than average they are in European languages. */
    private static final int[] RARITY = {
        -9, 8, 1, -1, -12, 10, 5, 3, -8, 14, 6, -3, 2, -7, -6, 3, 24, -6, -6, -7, 0, 9, 10, 20, 8, 10
    };

    private static final int STRONG = 800;
    private static final int ENOUGH_FOR_SHORT_PAGE = 150;
    private static final int ODD = 20;

    /** Longer runs of letters and digits are keys, checksums and the like. */
    private static final int MAX_WORD_LENGTH = 24;

    /** So few letters may be a symbol in a formula. Their evidence is held back until a further letter follows. */
    private static final int MAX_SYMBOL_LENGTH = 2;

    private int previous = ' ';
    private int runLength;
    private int held;
    private int consonants;
    private int accented;
    private int wordLength;

    private GarbledText() {}

    /** Whether the text of a page, with all of its control characters, is garbled. */
    static boolean isGarbled(String page) {
        var text = new GarbledText();
        int evidence = 0;
        int stretch = 0;
        int visible = 0;
        int longest = 0;
        for (int at = 0; at < page.length() && evidence < STRONG; at++) {
            char c = page.charAt(at);
            evidence = Math.max(0, evidence + text.weigh(c));
            if (c != ' ' && c != '\n') {
                visible++;
                stretch = evidence == 0 ? 0 : stretch + 1;
                longest = evidence >= ENOUGH_FOR_SHORT_PAGE ? Math.max(longest, stretch) : longest;
            }
        }
        return evidence >= STRONG || 2 * longest > visible;
    }

    private int weigh(char c) {
        boolean isLetter = Character.isLetter(c);
        boolean isPlainLetter = isLetter && c < 128;
        boolean isAccented = isLetter && !isPlainLetter && c < 0x250;
        wordLength = isPlainLetter || Character.isDigit(c) || c == '+' || c == '/' ? wordLength + 1 : 0;
        accented = isAccented ? accented + 1 : 0;
        int weight = isPlainLetter ? weighPlainLetter(c) : isLetter ? weighOtherLetter(c) : weighSymbol(c);
        if (isLetter && Character.isUpperCase(c) && Character.isLowerCase(previous)) {
            weight += ODD / 2;
        }
        consonants = isPlainLetter && !isVowel(c) ? consonants + 1 : 0;
        previous = c;
        runLength = isLetter ? runLength + 1 : 0;
        held = runLength == 1 ? 0 : held;
        if (isLetter && runLength <= MAX_SYMBOL_LENGTH) {
            held += weight + 1;
            return -1;
        }
        weight += runLength == MAX_SYMBOL_LENGTH + 1 ? held : 0;
        return wordLength > MAX_WORD_LENGTH ? -ODD / 2 : weight;
    }

    private int weighPlainLetter(char c) {
        int rarity = RARITY[Character.toLowerCase(c) - 'a'] - 1;
        if (c == previous) {
            return -1;
        }
        if (isVowel(c)) {
            return consonants == 1 || consonants == 2 ? rarity - 4 : rarity;
        }
        return consonants >= 2 ? rarity + 6 : isVowel(previous) ? rarity - 4 : rarity;
    }

    private int weighOtherLetter(char c) {
        if (accented > 0) {
            return accented > 2 && c != previous ? ODD : -2;
        }
        UnicodeScript script = UnicodeScript.of(c);
        boolean isMixed = Character.isLetter(previous)
                && UnicodeScript.of(previous) != script
                && isAlphabet(c)
                && isAlphabet(previous);
        return isMixed ? ODD : -5;
    }

    /** Chinese, Japanese and Korean mix scripts without spaces. */
    private static boolean isAlphabet(int c) {
        return c < 0x2e80;
    }

    private int weighSymbol(char c) {
        if (c == ' ' || c == '\n') {
            return 0;
        }
        if (c == previous || Character.isDigit(c) || Character.isSurrogate(c)) {
            return -2;
        }
        int type = Character.getType(c);
        boolean isUnreadable = c == '\ufffd'
                || type == Character.PRIVATE_USE
                || type == Character.CONTROL
                || type == Character.UNASSIGNED;
        if (previous == ' ' || previous == '\n') {
            return 0;
        }
        if (isUnreadable) {
            return ODD;
        }
        return c < 128 && !Character.isLetterOrDigit(previous) ? ODD / 3 : 0;
    }

    private static boolean isVowel(int c) {
        return "aeiouyAEIOUY".indexOf(c) >= 0;
    }
}
