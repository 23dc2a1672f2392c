package datapunk.lake.app;

/** Markdown in lines of at most {@value #LINE} characters. */
public final class MarkdownText {
    /** Longest line of a document. */
    static final int LINE = 100;

    private MarkdownText() {}

    /** A paragraph. */
    public static String paragraph(String text) {
        return wrapped(text, "");
    }

    /** An item of a list. */
    public static String item(String text) {
        return "- " + wrapped(text, "  ");
    }

    private static String wrapped(String text, String indent) {
        var lines = new StringBuilder();
        int length = indent.length();
        for (String word : text.split(" ")) {
            if (length + word.length() >= LINE) {
                lines.append('\n').append(indent);
                length = indent.length();
            } else if (!lines.isEmpty()) {
                lines.append(' ');
                length++;
            }
            lines.append(word);
            length += word.length();
        }
        return lines.append('\n').toString();
    }
}
