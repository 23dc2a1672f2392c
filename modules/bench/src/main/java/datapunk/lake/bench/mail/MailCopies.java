package datapunk.lake.bench.mail;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies of emails that count as different ones, as a maildir and as an mbox. Each copy has its own threads. */
public record MailCopies(Path maildir, Path mbox, int count) {
    private static final Pattern ID_HEADER =
            Pattern.compile("(?imd)^(?:message-id|in-reply-to|references):.*(?:\n[ \t].*)*");

    /** Writes both into a folder. The emails have one character for each byte. */
    public static MailCopies write(List<String> emails, int copies, Path folder) throws IOException {
        var written =
                new MailCopies(folder.resolve("maildir"), folder.resolve("All mail.mbox"), emails.size() * copies);
        for (String part : List.of("cur", "new", "tmp")) {
            Files.createDirectories(written.maildir.resolve(part));
        }
        try (Writer mbox = Files.newBufferedWriter(written.mbox, StandardCharsets.ISO_8859_1)) {
            for (int i = 0; i < written.count; i++) {
                String email = prefixIds(emails.get(i % emails.size()), "copy" + i / emails.size() + ".");
                Files.writeString(
                        written.maildir.resolve("cur/" + i + ".bench:2,S"), email, StandardCharsets.ISO_8859_1);
                mbox.write("From 1@xxx Thu Aug 22 00:00:00 +0000 2002\n");
                mbox.write(email.replaceAll("(?md)^(>*From )", ">$1"));
                mbox.write(email.endsWith("\n") ? "\n" : "\n\n");
            }
        }
        return written;
    }

    private static String prefixIds(String email, String prefix) {
        int body = email.indexOf("\n\n") + 1;
        String headers = ID_HEADER
                .matcher(email.substring(0, body))
                .replaceAll(header -> Matcher.quoteReplacement(header.group().replace("<", "<" + prefix)));
        return headers + email.substring(body);
    }
}
