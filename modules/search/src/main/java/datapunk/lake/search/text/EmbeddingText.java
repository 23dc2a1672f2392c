package datapunk.lake.search.text;

import datapunk.lake.model.Texts;
import datapunk.lake.model.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The part of a record that is embedded. Changing it changes the hashes, so everything is embedded again. */
public final class EmbeddingText {
    /** The hash of a record that has nothing to embed. */
    public static final long NONE = 0;

    /** More than the 512 tokens that small models read. */
    private static final int MAX_CHARS = 2_500;

    /** In UTF-8, so that fewer characters are enough in Chinese or Japanese. */
    private static final int MIN_CHAT_BYTES = 30;

    private EmbeddingText() {}

    /** The beginning of a chat message; nothing of a short one, which costs much and says little. */
    public static String ofChat(String body) {
        String text = cut(body).strip();
        return text.getBytes(StandardCharsets.UTF_8).length < MIN_CHAT_BYTES ? "" : text;
    }

    /** The title and the beginning of the body; of a message without the replies that it quotes. */
    public static String of(Texts texts, boolean isMessage) {
        String body = isMessage ? withoutQuotes(texts.body()) : texts.body();
        return cut((cut(texts.title()) + "\n" + cut(body)).strip());
    }

    /** The same, followed by the beginning of a file's text. */
    public static String ofFile(Texts texts, boolean isMessage, String file) {
        return cut((of(texts, isMessage) + "\n" + cut(file).replace('\f', '\n')).strip());
    }

    /** The first eight bytes of the text's SHA-256, or {@link #NONE} if it is empty. */
    public static long hash(String text) {
        return text.isEmpty()
                ? NONE
                : ByteBuffer.wrap(new Sha256()
                                .add(text.getBytes(StandardCharsets.UTF_8))
                                .bytes())
                        .getLong();
    }

    private static String cut(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(MAX_CHARS)) ? MAX_CHARS - 1 : MAX_CHARS);
    }

    private static String withoutQuotes(String body) {
        var own = new StringBuilder();
        for (int from = 0; from < body.length() && own.length() < MAX_CHARS; ) {
            int newline = body.indexOf('\n', from);
            int end = newline < 0 ? body.length() : newline + 1;
            if (body.startsWith("-----Original Message", from)
                    || body.startsWith("-----Ursprüngliche Nachricht", from)) {
                break;
            }
            boolean isAttribution = (body.startsWith("On ", from) || body.startsWith("Am ", from))
                    && body.substring(from, end).stripTrailing().endsWith(":")
                    && body.substring(end, Math.min(body.length(), end + 5))
                            .stripLeading()
                            .startsWith(">");
            if (!isAttribution && body.charAt(from) != '>') {
                own.append(body, from, Math.min(end, from + MAX_CHARS + 1));
            }
            from = end;
        }
        String text = own.toString();
        return text.isBlank() ? body : text;
    }
}
