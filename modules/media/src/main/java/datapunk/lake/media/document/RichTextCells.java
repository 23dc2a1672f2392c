package datapunk.lake.media.document;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** Turns the cells and rows of RTF into tabs and lines. catdoc would join them into one word, and so hide a header. */
final class RichTextCells {
    private static final Map<String, String> REPLACEMENTS =
            Map.of("\\cell", "\\tab", "\\nestcell", "\\tab", "\\row", "\\par", "\\nestrow", "\\par");
    private static final int MAX_WORD_LENGTH = 32;

    private RichTextCells() {}

    /** Replaces a temporary copy of a file. */
    static void separate(Path file) throws IOException {
        Path changed = file.resolveSibling("cells.rtf");
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1);
                BufferedWriter out = Files.newBufferedWriter(changed, StandardCharsets.ISO_8859_1)) {
            int next = in.read();
            while (next >= 0) {
                if (next == '\\') {
                    next = copyControlWord(in, out);
                } else {
                    out.write(next);
                    next = in.read();
                }
            }
        }
        Files.move(changed, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Copies the word or escaped character after a backslash, and returns the character that follows it. */
    private static int copyControlWord(BufferedReader in, BufferedWriter out) throws IOException {
        var word = new StringBuilder("\\");
        int next = in.read();
        if (next == '\\') {
            out.write("\\\\");
            return in.read();
        }
        while (Character.isLetter(next) && word.length() < MAX_WORD_LENGTH) {
            word.append((char) next);
            next = in.read();
        }
        out.write(REPLACEMENTS.getOrDefault(word.toString(), word.toString()));
        return next;
    }
}
