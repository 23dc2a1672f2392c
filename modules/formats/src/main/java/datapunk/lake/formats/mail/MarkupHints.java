package datapunk.lake.formats.mail;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells from the encoded bytes of an HTML part whether it may have schema.org markup, so that the others are never
 * decoded. A word has three forms in base64, depending on where it starts within a group of three bytes.
 */
final class MarkupHints {
    /** The type of a script, without the plus sign that templates escape, and the vocabulary of microdata. */
    private static final List<String> WORDS = List.of("ication/ld", "schema.org");

    private static final List<String> IN_BASE64 = WORDS.stream()
            .flatMap(word -> IntStream.range(0, 3).mapToObj(skipped -> encodeWholeGroups(word.substring(skipped))))
            .toList();

    private MarkupHints() {}

    /** @param lines one character for each byte, with a line feed after each line */
    static boolean existIn(String lines, String encoding) {
        boolean isBase64 = encoding.equals("base64");
        String joined = lines.replace(isBase64 ? "\n" : "=\n", "");
        return (isBase64 ? IN_BASE64 : WORDS).stream().anyMatch(joined::contains)
                || (encoding.equals("quoted-printable") && joined.contains("schema=2E"));
    }

    private static String encodeWholeGroups(String word) {
        return Base64.getEncoder()
                .encodeToString(word.substring(0, word.length() / 3 * 3).getBytes(StandardCharsets.US_ASCII));
    }
}
