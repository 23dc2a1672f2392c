package datapunk.lake.formats.mail;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * A file inside a {@code winmail.dat}.
 *
 * @param wrapper the part of the email that is the {@code winmail.dat}
 * @param name empty if it has none
 */
record PackedFile(MailPart wrapper, String name, String type, long size, Content content) {
    /** Gets the bytes of a file from the decoded bytes of its wrapper, which the caller closes. */
    interface Content {
        InputStream open(InputStream wrapper) throws IOException;
    }

    static PackedFile ofRange(MailPart wrapper, String name, String type, long offset, long size) {
        return new PackedFile(wrapper, name, type, size, in -> {
            in.skipNBytes(offset);
            return BoundedInputStream.builder()
                    .setInputStream(in)
                    .setMaxCount(size)
                    .get();
        });
    }

    static PackedFile ofBytes(MailPart wrapper, String name, String type, byte[] bytes) {
        return new PackedFile(wrapper, name, type, bytes.length, _ -> new ByteArrayInputStream(bytes));
    }
}
