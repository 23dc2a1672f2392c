package datapunk.lake.mcp.ask;

/**
 * Estimates the tokens of a text without the model's tokenizer, and rather too many than too few.
 *
 * <p>Many tokenizers spend one token on each digit and on the space before it. Beyond that, a token is counted for four
 * letters of a word or two punctuation marks in a row, and for each two bytes of any other character. For example,
 * {@code "nights": 12} has 1 + 2 + 1 + 1 + 2 = 7 tokens.
 */
final class TokenEstimate {
    private TokenEstimate() {}

    static int count(String text) {
        int tokens = 0;
        int letters = 0;
        int marks = 0;
        char previous = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean isAscii = next < 0x80;
            letters = isAscii && Character.isLetter(next) ? letters + 1 : 0;
            marks = isAscii && next != ' ' && !Character.isLetterOrDigit(next) ? marks + 1 : 0;
            if (!isAscii) {
                tokens += next < 0x800 ? 1 : 2;
            } else if (Character.isDigit(next)) {
                tokens += previous == ' ' ? 2 : 1;
            } else if (letters % 4 == 1 || marks % 2 == 1 || (next == ' ' && previous == ' ')) {
                tokens++;
            }
            previous = next;
        }
        return tokens;
    }
}
