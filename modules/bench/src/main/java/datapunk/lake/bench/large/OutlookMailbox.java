package datapunk.lake.bench.large;

import datapunk.lake.sample.text.TextGenerator;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** A PST whose emails have 2 kB of text, the same as HTML, and in every tenth case a picture of 400 kB, which is noise. */
public final class OutlookMailbox {
    private static final int ATTACHMENT = 400_000;
    private static final int EMAILS_PER_ATTACHMENT = 10;
    private static final int WORDS = 300;

    private OutlookMailbox() {}

    /** Writes a file of at least so many bytes, and returns its number of emails. */
    public static long write(Path file, long bytes) throws IOException {
        var words = new TextGenerator(1);
        int count = 0;
        try (var mailbox = new PstWriter(file)) {
            for (; Files.size(file) < bytes; count++) {
                var text = new StringBuilder();
                words.words(WORDS, text);
                String time =
                        Instant.ofEpochSecond(1_300_000_000L + (count * 3000L)).toString();
                OutlookItem email = OutlookItem.createEmail("n" + count, time, "Email " + count, text.toString())
                        .bytes(0x1013, ("<p>" + text + "</p>").getBytes(StandardCharsets.UTF_8));
                if (count % EMAILS_PER_ATTACHMENT == 0) {
                    var picture = new ByteArrayOutputStream();
                    Noise.write(count, ATTACHMENT, picture);
                    email.attach("picture.jpg", picture.toByteArray());
                }
                mailbox.add("Inbox/Project " + count % 20, email);
            }
        }
        return count;
    }
}
