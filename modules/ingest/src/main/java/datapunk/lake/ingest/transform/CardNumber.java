package datapunk.lake.ingest.transform;

/** Recognises the numbers of payment cards by their first digits, their length, their groups and their check digit. */
final class CardNumber {
    private static final int SHORTEST = 14;
    private static final int LONGEST = 16;
    /** Fewest digits of a group; the last may have one less. */
    private static final int GROUP = 4;
    /** Signs between groups: blanks, dashes and dots. */
    private static final String GAPS = " \u00a0\u202f-\u2010\u2011\u2013.\u00b7/";

    private CardNumber() {}

    /**
     * The end of the number of a card that begins here, or the begin if there is none.
     *
     * @param from where a digit stands that no other one precedes
     */
    static int end(String text, int from) {
        if (text.length() < from + SHORTEST || text.charAt(from) < '2' || text.charAt(from) > '6') {
            return from;
        }
        int first = 0;
        int count = 0;
        int group = 0;
        int gap = 0;
        int to = from;
        while (to < text.length() && count <= LONGEST) {
            if (isDigit(text, to)) {
                first = count < GROUP ? first * 10 + text.charAt(to) - '0' : first;
                to++;
                count++;
                group++;
                continue;
            }
            int next = endOfGap(text, to);
            boolean same = gap == 0 || gap == text.charAt(to);
            if (next == to || group < GROUP || !same || count >= SHORTEST) {
                break;
            }
            gap = text.charAt(to);
            group = 0;
            to = next;
        }
        boolean alone = to == text.length() || !Character.isLetterOrDigit(text.charAt(to)) && !goesOn(text, to, gap);
        return alone && group >= GROUP - 1 && isCard(first, count) && hasCheckDigit(text, from, to) ? to : from;
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    /** The end of one or two equal signs between digits, or their begin. */
    private static int endOfGap(String text, int from) {
        char c = text.charAt(from);
        if (GAPS.indexOf(c) < 0) {
            return from;
        }
        int to = from + 1 < text.length() && text.charAt(from + 1) == c ? from + 2 : from + 1;
        return isDigit(text, to) ? to : from;
    }

    /** Whether digits follow that belong to the number: not the month until which a card is valid. */
    private static boolean goesOn(String text, int to, int gap) {
        int next = endOfGap(text, to);
        if (next == to || gap == 0) {
            return next > to && text.charAt(to) != ' ';
        }
        return text.charAt(to) == gap && isDigit(text, next + 1) && isDigit(text, next + 2);
    }

    /** Whether cards have numbers of this length that begin with these four digits. */
    private static boolean isCard(int four, int count) {
        return switch (count) {
            case 14 -> four >= 3000 && four < 3060 || four / 100 == 36 || four / 100 == 38;
            case 15 -> four / 100 == 34 || four / 100 == 37;
            case 16 ->
                four / 1000 == 4
                        || four >= 5100 && four < 5600
                        || four >= 2221 && four <= 2720
                        || four == 6011
                        || four >= 6440 && four < 6600
                        || four / 100 == 62
                        || four >= 3528 && four < 3590;
            default -> false;
        };
    }

    /** The formula of Luhn. */
    private static boolean hasCheckDigit(String text, int from, int to) {
        int sum = 0;
        int factor = 1;
        for (int i = to - 1; i >= from; i--) {
            if (isDigit(text, i)) {
                int digit = (text.charAt(i) - '0') * factor;
                sum += digit > 9 ? digit - 9 : digit;
                factor = 3 - factor;
            }
        }
        return sum % 10 == 0;
    }
}
