package datapunk.lake.mail.header;

import datapunk.lake.formats.mail.MessageIds;
import datapunk.lake.model.hash.Hash64;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The hashes by which emails are threaded and filtered. They are stored, so changing one needs a migration. */
public final class MailKeys {
    /** The tag of every email. */
    public static final long ALL = 0;

    private static final Pattern ID = Pattern.compile("<[^<>]+>");
    private static final String REPLY = "(?iu:re|aw|sv|vs|antw|odp|rif?|res|回复)(?:\\[\\d{1,3}])?\\s?[:：]";
    private static final String LIST = "\\[[^\\]\\d]{1,40}]";
    private static final Pattern PREFIXES =
            Pattern.compile("^(?:\\s*+(?:" + REPLY + "|(?i:fwd?|wg|tr)\\s?[:：]|" + LIST + ")){1,20}");
    private static final Pattern REPLY_PREFIX = Pattern.compile("(?:\\s*+" + LIST + "){0,20}\\s*+" + REPLY);
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private MailKeys() {}

    /** The tag of an address in lower case, which is positive and odd. A sender also has the even tag before it. */
    public static long address(String address) {
        return (Hash64.of(address) >>> 1) | 1;
    }

    /** The tag of a label, which is negative. */
    public static long label(String label) {
        return Hash64.of(label) | Long.MIN_VALUE;
    }

    /** The tags of an email. A mailing list counts as one more address. */
    public static long[] tags(StoredHeaders headers, List<String> people) {
        LongStream addresses = people.stream()
                .map(person -> Mailbox.parse(person).address())
                .filter(address -> !address.isEmpty())
                .mapToLong(MailKeys::address);
        LongStream labels = headers.labels().stream().mapToLong(MailKeys::label);
        LongStream sender = people.stream()
                .limit(headers.first("From").isEmpty() ? 0 : 1)
                .map(person -> Mailbox.parse(person).address())
                .filter(address -> !address.isEmpty())
                .mapToLong(address -> address(address) - 1);
        LongStream list = Stream.of(headers.first("List-Id"), headers.first("Mailing-List"))
                .filter(name -> !name.isEmpty())
                .limit(1)
                .mapToLong(name -> address("list " + name));
        return Stream.of(LongStream.of(ALL), addresses, sender, list, labels)
                .flatMapToLong(tags -> tags)
                .distinct()
                .toArray();
    }

    /** The key of an email's own ID, if it has one. */
    public static OptionalLong own(StoredHeaders headers) {
        return ownId(headers).mapToLong(Hash64::of).findFirst();
    }

    /** A hash of the subject without the prefixes that replies and mailing lists add. */
    public static long subject(String subject) {
        return Hash64.of(
                BLANKS.matcher(PREFIXES.matcher(subject).replaceFirst("")).replaceAll(""));
    }

    /** Whether an email may be threaded by its subject: it is a reply, and Gmail has not already decided. */
    public static boolean isReply(StoredHeaders headers, String subject) {
        return REPLY_PREFIX.matcher(subject).lookingAt()
                && !PREFIXES.matcher(subject).replaceFirst("").isBlank()
                && headers.all("X-GM-THRID").stream().noneMatch(MailKeys::isDistinct);
    }

    /** The keys that an email shares with others of its thread; at least one. */
    public static long[] thread(StoredHeaders headers, UUID item) {
        // Old programs add the address of the parent's author to In-Reply-To, before or after the ID.
        List<String> references = ids(headers.all("References")).toList();
        Stream<String> parent =
                references.isEmpty() || ids(headers.all("In-Reply-To")).count() == 1
                        ? headers.all("In-Reply-To").stream()
                                .map(MailKeys::withoutAuthor)
                                .flatMap(value -> ids(List.of(value)))
                                .limit(1)
                        : Stream.empty();
        long[] keys = Stream.of(
                        ownId(headers),
                        references.stream(),
                        parent,
                        headers.all("X-GM-THRID").stream().filter(MailKeys::isDistinct))
                .flatMap(ids -> ids)
                .mapToLong(Hash64::of)
                .distinct()
                .toArray();
        return keys.length > 0 ? keys : new long[] {item.getMostSignificantBits()};
    }

    private static Stream<String> ownId(StoredHeaders headers) {
        String own = headers.messageId();
        return ids(List.of(own.contains("<") ? own : "<" + own + ">")).limit(1);
    }

    /** Removes the author from {@code Message from Ada <ada@example.org> of "1 May" <id@example.org>}. */
    private static String withoutAuthor(String value) {
        return value.startsWith("Message from ") ? value.substring(Math.max(0, value.lastIndexOf('<'))) : value;
    }

    /** A folded header may have white space within an ID. */
    private static Stream<String> ids(List<String> values) {
        return values.stream()
                .flatMap(value -> ID.matcher(value).results())
                .map(MatchResult::group)
                .map(id -> id.replace(" ", "").replace("\t", ""))
                .filter(MailKeys::isDistinct);
    }

    /** Placeholders and masked IDs do not identify an email. */
    private static boolean isDistinct(String id) {
        return !id.contains("•••") && !MessageIds.isPlaceholder(id);
    }
}
