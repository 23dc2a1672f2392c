package datapunk.lake.search.text;

/**
 * A word in lower case and without accents, with its offsets in the text. Chinese, Japanese and Korean text has a token
 * for each character, followed by one for the pair that starts with it.
 */
public record Token(String text, int start, int end, Type type) {
    /** What a token stands for. */
    public enum Type {
        WORD,
        CHARACTER,
        PAIR
    }
}
