package datapunk.lake.formats.mail;

import datapunk.lake.model.hash.Sha256;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes the checksums that tell apart emails with one {@code Message-ID} and time.
 *
 * <p>Two of them are the same email if either checksum agrees. The first covers the subject and all parts as they are
 * encoded, so it stays the same under another {@code --encoding} or a better reader. The second covers the subject, the
 * text and the file names as a person reads them, and the bytes of the attachments. It stays the same if, for example, a
 * server has converted the text from Latin-1 to UTF-8. Neither covers labels or the headers that servers add.
 *
 * <p>Deleted emails are recognised by these checksums, so the first must never change.
 */
final class MessageChecksums {
    /** Apple Mail and Thunderbird leave these headers in a part whose attachment they have taken out. */
    private static final List<String> DETACHED_HEADERS = List.of("X-Apple-Content-Length", "X-Mozilla-Altered");

    private static final Pattern TAGS_AND_BLANKS = Pattern.compile("\\[[^\\[\\]]*+]|\\s");

    private MessageChecksums() {}

    /**
     * Returns the checksums. An incomplete email has none, so that it is a version of its complete copy.
     *
     * @param wording a hash of the decoded subject, file names and text
     */
    static List<UUID> compute(Message message, String text, long wording) {
        if (message.isCut() || message.parts().stream().anyMatch(MessageChecksums::isDetached)) {
            return List.of();
        }
        var encoded = new Sha256().add(readWithoutBlanks(message.headers(), "Subject"));
        var readable = new Sha256().add(Long.toString(wording));
        for (MailPart part : message.parts()) {
            byte[] hash = part.finishHash();
            encoded.add(readWithoutBlanks(part.headers(), "Content-Type"))
                    .add(readWithoutBlanks(part.headers(), "Content-Disposition"))
                    .add(hash);
            if (!part.isText()) {
                readable.add(hash);
            }
        }
        boolean isTextShortened = text.length() >= Message.LONGEST_TEXT;
        return isTextShortened ? List.of(encoded.id()) : List.of(encoded.id(), readable.id());
    }

    /**
     * Returns the checksums of a copy from a mailing list, whose footer can differ for each subscriber. They cover only the
     * subject, encoded and decoded, without tags such as {@code [crew]}.
     */
    static List<UUID> computeForListCopy(Headers headers, String subject) {
        return Stream.of(headers.first("Subject"), subject)
                .map(form -> new Sha256()
                        .add(TAGS_AND_BLANKS.matcher(form).replaceAll(""))
                        .id())
                .distinct()
                .toList();
    }

    private static boolean isDetached(MailPart part) {
        return DETACHED_HEADERS.stream()
                .anyMatch(name -> !part.headers().first(name).isEmpty());
    }

    /** Servers fold long headers in different places. */
    private static String readWithoutBlanks(Headers headers, String name) {
        return headers.first(name).replace(" ", "").replace("\t", "") + "\n";
    }
}
