package datapunk.lake.mail.render;

/** Joins the lines of {@code format=flowed} text (RFC 3676) into paragraphs. */
final class FlowedText {
    private FlowedText() {}

    /** @param deleteSpace whether the space that marks a flowed line is not part of the text */
    static String unwrap(String text, boolean deleteSpace) {
        var out = new StringBuilder(text.length());
        int openDepth = -1;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            int depth = 0;
            while (line.startsWith(">", depth)) {
                depth++;
            }
            String content = line.substring(line.startsWith(" ", depth) ? depth + 1 : depth);
            boolean isSignature = content.equals("-- ");
            if (depth != openDepth || isSignature) {
                out.append('\n').repeat('>', depth).append(depth > 0 ? " " : "");
            }
            boolean flows = content.endsWith(" ") && !isSignature;
            out.append(content, 0, content.length() - (flows && deleteSpace ? 1 : 0));
            openDepth = flows ? depth : -1;
        }
        return out.isEmpty() ? "" : out.substring(1);
    }
}
