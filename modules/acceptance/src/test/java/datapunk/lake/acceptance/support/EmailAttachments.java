package datapunk.lake.acceptance.support;

import java.util.Base64;

/** Writes emails that have attachments. */
public final class EmailAttachments {
    private EmailAttachments() {}

    /** Returns the end of an email's header, and a body with a picture and then a PDF. */
    public static String attach(String text, byte[] pdf) {
        return """
    Content-Type: multipart/mixed; boundary=b

    --b

    %s
    --b
    Content-Type: image/gif; name=logo.gif

    GIF89a
    --b
    Content-Type: application/octet-stream; name=bill.pdf
    Content-Transfer-Encoding: base64

    %s
    --b--
    """.formatted(text, Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(pdf));
    }
}
