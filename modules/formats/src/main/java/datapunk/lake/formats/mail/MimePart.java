package datapunk.lake.formats.mail;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.james.mime4j.codec.Base64InputStream;
import org.apache.james.mime4j.codec.QuotedPrintableInputStream;
import org.jspecify.annotations.Nullable;

/** A text or a file in a {@link MimeMessage}. */
public final class MimePart {
    private final MailBytes bytes;
    private final MailPart part;
    private final long end;
    private final @Nullable PackedFile packed;

    /** @param packed the file inside the part that is meant, or null for the part itself */
    MimePart(MailBytes bytes, MailPart part, long end, @Nullable PackedFile packed) {
        this.bytes = bytes;
        this.part = part;
        this.end = end;
        this.packed = packed;
    }

    /** The declared media type, in lower case. */
    public String type() {
        return packed == null ? part.type() : packed.type();
    }

    /** Whether it is plain text or HTML that belongs to the body. */
    public boolean isBody() {
        return part.isText();
    }

    /** The number of its {@code multipart/alternative} container, or 0. */
    public int alternatives() {
        return part.alternatives();
    }

    /** The declared file name, or empty. */
    public String fileName() {
        return packed == null ? part.fileName() : packed.name();
    }

    /** Its size in bytes: exact for base64, otherwise as encoded. */
    public long size() {
        return packed == null ? part.size() : packed.size();
    }

    /** A decoded header, or empty. */
    public String header(String name) {
        return packed == null ? part.headers().text(name) : "";
    }

    /** A parameter of its content type, or empty. */
    public String parameter(String name) {
        return part.headers().parameter("Content-Type", name);
    }

    /** Its content without the transfer encoding. */
    public InputStream open() throws IOException {
        InputStream encoded = encoded();
        InputStream decoded = switch (part.headers().value("Content-Transfer-Encoding")) {
            case "base64" -> new Base64InputStream(encoded);
            case "quoted-printable" -> new QuotedPrintableInputStream(encoded);
            default -> encoded;
        };
        if (packed != null) {
            try {
                decoded = packed.content().open(decoded);
            } catch (IOException e) {
                encoded.close();
                throw e;
            }
        }
        // The decoders do not close their source.
        return new FilterInputStream(decoded) {
            @Override
            public void close() throws IOException {
                encoded.close();
            }
        };
    }

    /** The text in the first {@code limit} bytes of its encoded content. */
    public String text(int limit) throws IOException {
        try (InputStream in = encoded()) {
            return part.headers().decode(in.readNBytes(limit));
        }
    }

    /** The length of its encoded content. */
    public long encodedLength() {
        return part.start() < 0 ? 0 : end - part.start();
    }

    private InputStream encoded() throws IOException {
        return part.start() < 0 ? InputStream.nullInputStream() : bytes.openUnquoted(part.start(), end);
    }
}
