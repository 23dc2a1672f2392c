package datapunk.lake.formats.documents;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import datapunk.lake.formats.ContentHead;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Tells JSON, XML and HTML from text that merely begins with a bracket.
 *
 * <p>In a file that is named like a text, the bracket is not enough: JSON must be valid as far as it is examined, and XML
 * or HTML must declare itself. So {@code [Draft] Dear Ada} and {@code <ada> hello} are text in {@code notes.txt}, but
 * markup in {@code notes.json}.
 */
final class MarkupDetector {
    /** The names of text files, which include those without an extension. */
    static final Pattern TEXT_NAME =
            Pattern.compile("(?i)(^[^.]+|\\.(te?xt|[ct]sv|md|markdown|rst|org|tex|log))(\\.gz)?$");

    private static final int EXAMINED_BYTES = 4096;
    private static final Pattern DECLARATION = Pattern.compile("(?i)<(\\?xml|!doctype|html)|<[^<>]*\\sxmlns[=:]");
    private static final Pattern TAG = Pattern.compile("<[\\p{L}?!]");
    private static final JsonFactory JSON = new JsonFactory();

    private MarkupDetector() {}

    static boolean isJson(ContentHead head) {
        boolean hasBracket = head.startsWith('{') || head.startsWith('[');
        return hasBracket && (!TEXT_NAME.matcher(head.name()).find() || beginsWithValidJson(head));
    }

    static boolean isXmlOrHtml(ContentHead head) {
        if (!head.startsWith('<')) {
            return false;
        }
        // A name without an extension says too little to outweigh a tag.
        Pattern proof = head.name().contains(".") ? DECLARATION : TAG;
        return !TEXT_NAME.matcher(head.name()).find()
                || proof.matcher(head.text()).lookingAt();
    }

    private static boolean beginsWithValidJson(ContentHead head) {
        try (JsonParser parser = JSON.createNonBlockingByteArrayParser()) {
            byte[] start = head.stream().readNBytes(EXAMINED_BYTES);
            var input = (ByteArrayFeeder) parser.getNonBlockingInputFeeder();
            input.feedInput(start, 0, start.length);
            if (start.length < EXAMINED_BYTES) {
                input.endOfInput();
            }
            JsonToken token = parser.nextToken();
            while (token != null && !(token == JsonToken.NOT_AVAILABLE && input.needMoreInput())) {
                token = parser.nextToken();
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
