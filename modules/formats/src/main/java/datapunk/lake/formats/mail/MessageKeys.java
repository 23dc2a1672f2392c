package datapunk.lake.formats.mail;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.model.hash.Sha256;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Gives the emails of one file their natural keys. An email is known by its time and its {@code Message-ID}, or else by
 * sender, date, subject and text. So the same email is one, whether it comes from several mailboxes or from a file of its
 * own.
 */
final class MessageKeys {
    /** Emails of the same second lie close together, so only this many are remembered. */
    private static final int REMEMBERED = 10_000;

    private static final List<String> LIST_HEADERS = List.of("List-Id", "List-Post", "Mailing-List", "X-BeenThere");

    /**
     * @param former the key that versions up to 3 of the readers gave
     * @param hashes what tells it apart from other emails with its ID and time, also in other files
     */
    record Key(String current, String former, Optional<ContentHashes> hashes) {}

    private record Slot(long key, OptionalLong time) {}

    private final SequencedMap<Slot, Long> contents = new LinkedHashMap<>();

    /** The key of the next email. */
    Key next(Message message, String subject, String text, OptionalLong time) {
        Headers headers = message.headers();
        String id = headers.first("Message-ID");
        String key = MessageIds.isPlaceholder(id)
                ? ItemRecord.key(headers.first("From"), headers.first("Date"), subject, letters(text))
                : id;
        String former = id.isEmpty() ? key : id;
        // A mailing list changes the subject and text of its copy, which is still the same email. Its copies are a
        // family of their own, so that the first of them shares its ID with the email as it was sent.
        if (LIST_HEADERS.stream().anyMatch(name -> !headers.first(name).isEmpty())) {
            UUID copies = new Sha256().add(ItemRecord.key(key, time, "list")).id();
            var hashes = new ContentHashes(copies, MessageChecksums.computeForListCopy(headers, subject));
            return new Key(key, former, Optional.of(hashes));
        }
        List<String> files = message.files().stream().map(MailPart::fileName).toList();
        long content = letters(subject + files + text);
        // The checksums of a converted email cannot agree with those of its original, so these are a family too.
        if (!headers.first(ConvertedEmails.HEADER).isEmpty()) {
            UUID converted =
                    new Sha256().add(ItemRecord.key(key, time, "converted")).id();
            UUID checksum = new Sha256().add(Long.toString(content)).id();
            return new Key(key, key, Optional.of(new ContentHashes(converted, List.of(checksum))));
        }
        Long first = contents.putIfAbsent(new Slot(Hash64.of(key), time), content);
        if (contents.size() > REMEMBERED) {
            contents.pollFirstEntry();
        }
        List<UUID> checksums = MessageChecksums.compute(message, text, content);
        UUID family = new Sha256().add(ItemRecord.key(key, time)).id();
        return new Key(
                first == null || first == content ? key : ItemRecord.key(key, content),
                former,
                checksums.isEmpty() ? Optional.empty() : Optional.of(new ContentHashes(family, checksums)));
    }

    /** A hash that ignores the line ends and quotation marks by which mailboxes differ. */
    private static long letters(String text) {
        char[] letters = text.toCharArray();
        int length = 0;
        for (char c : letters) {
            if (c > ' ' && c != '>') {
                letters[length++] = c;
            }
        }
        return Hash64.of(new String(letters, 0, length));
    }
}
