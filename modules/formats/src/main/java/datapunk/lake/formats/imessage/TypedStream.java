package datapunk.lake.formats.imessage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Finds the text of an archived {@code NSAttributedString}, which is the first string in the stream. */
final class TypedStream {
    private static final String SIGNATURE = "\u0004\u000bstreamtyped";
    private static final String STRING_TYPE = "\u0084\u0001+";
    private static final String AFTER_TEXT = "\u0086\u0084\u0002iI";
    private static final int TWO_BYTES = 0x81;
    private static final int FOUR_BYTES = 0x82;

    private TypedStream() {}

    /** Returns the text, unless the stream has neither a possible length for it nor its end. */
    static Optional<String> findText(byte[] bytes) {
        String latin1 = new String(bytes, StandardCharsets.ISO_8859_1);
        int type = latin1.indexOf(STRING_TYPE);
        int start = type + STRING_TYPE.length();
        if (!latin1.startsWith(SIGNATURE) || type < 0 || start == bytes.length) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(start);
        int first = Byte.toUnsignedInt(in.get());
        int length = switch (first) {
            case TWO_BYTES -> in.remaining() < Character.BYTES ? -1 : in.getChar();
            case FOUR_BYTES -> in.remaining() < Integer.BYTES ? -1 : in.getInt();
            default -> first;
        };
        if (length < 0 || length > in.remaining()) {
            length = latin1.indexOf(AFTER_TEXT, in.position()) - in.position();
        }
        return length < 0
                ? Optional.empty()
                : Optional.of(new String(bytes, in.position(), length, StandardCharsets.UTF_8));
    }
}
