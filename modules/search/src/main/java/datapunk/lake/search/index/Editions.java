package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.MapLinks;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.BankStatements;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A record with {@link ForeignParts} has a document for each selection of them, and a caller sees exactly one: that
 * without the parts which it may not read. So neither a match nor a count depends on those. A file that is such a part
 * has only its whole edition. The user's own notes are stored as they were typed, so their secrets are a part too.
 *
 * <p>Parts are given as masks, with a bit for each of {@link ForeignParts#GROUPS} and one for the secrets.
 */
public final class Editions {
    /** The entry in the envelope of a note with secrets that has its text without them. */
    static final String MASKED_TEXT = "maskedtext";

    private static final int SECRETS = 1 << ForeignParts.GROUPS.size();
    private static final int MONEY = 1 << ForeignParts.GROUPS.indexOf(KindGroup.MONEY);
    private static final int PLACES = 1 << ForeignParts.GROUPS.indexOf(KindGroup.PLACES);

    /** The mask of all parts. */
    static final int ALL = MONEY | PLACES | SECRETS;

    /** The parts that a record has, and those of them that one of its documents lacks. */
    record Edition(int parts, int omitted) {}

    private static final List<Edition> PLAIN = List.of(new Edition(0, 0));

    private Editions() {}

    /** The parts that a caller may not read. */
    public static int findWithheld(Set<KindGroup> allowed) {
        return (allowed.contains(KindGroup.MONEY) ? 0 : MONEY) | (allowed.contains(KindGroup.PLACES) ? 0 : PLACES);
    }

    /** Returns the part for secrets if one of these records has any, or else no part. */
    public static int findSecrets(List<DerivedRecords.Derived> records) {
        return records.stream().anyMatch(record -> hasSecrets(record.item())) ? SECRETS : 0;
    }

    private static boolean hasSecrets(FeedItem item) {
        return item.tags().envelope().containsKey(MASKED_TEXT);
    }

    /** Lists the editions of a record, the whole one first. */
    static List<Edition> list(FeedItem item) {
        if (isStatementFile(item) || isMapPin(item)) {
            return List.of(new Edition(isMapPin(item) ? PLACES : MONEY, 0));
        }
        if (item.kind() == ObservationKind.DOCUMENT
                || (!ForeignParts.occurIn(item.kind()) && item.files().isEmpty())) {
            return PLAIN;
        }
        int parts =
                IntStream.of(MONEY, PLACES).filter(part -> has(item, part)).sum() | (hasSecrets(item) ? SECRETS : 0);
        return IntStream.rangeClosed(0, parts)
                .filter(omitted -> (omitted & ~parts) == 0)
                .mapToObj(omitted -> new Edition(parts, omitted))
                .toList();
    }

    private static boolean has(FeedItem item, int part) {
        FeedItem without = omit(item, part);
        return !without.texts().equals(item.texts())
                || !without.labels().equals(item.labels())
                || without.files().size() < item.files().size();
    }

    private static boolean isStatementFile(FeedItem item) {
        return item.kind() == ObservationKind.DOCUMENT
                && (item.mayBeStatement() || BankStatements.occurIn(item.texts().body()) || has(item, MONEY));
    }

    /** An iPhone shares a location as a contact with a map link and no email address. Its file may have been renamed. */
    private static boolean isMapPin(FeedItem item) {
        return item.kind() == ObservationKind.CONTACT
                && (item.isLocation()
                        || (item.texts().links().stream().anyMatch(MapLinks::isPlace)
                                && item.texts().people().stream()
                                        .noneMatch(name -> name.contains("@") && !name.contains(" "))));
    }

    /** Returns a record without some parts. Its version differs by their mask. */
    static FeedItem omit(FeedItem item, int parts) {
        if (parts == 0) {
            return item;
        }
        Texts texts = item.texts();
        if ((parts & SECRETS) != 0) {
            texts = texts.withBody(item.tags().envelope().getOrDefault(MASKED_TEXT, texts.body()));
        }
        for (int bit = 0; bit < ForeignParts.GROUPS.size(); bit++) {
            if ((parts & (1 << bit)) != 0) {
                texts = ForeignParts.remove(ForeignParts.GROUPS.get(bit), item.kind(), texts, item.isLocation());
            }
        }
        return new FeedItem(
                item.key(),
                item.version() ^ parts,
                item.kind(),
                item.feed(),
                item.wallClock(),
                texts,
                item.files().stream()
                        .filter(file -> (parts & MONEY) == 0 || !BankStatements.occurIn(file.text()))
                        .filter(file -> (parts & PLACES) == 0 || !MapLinks.namesPinFile(file.name()))
                        .toList(),
                // Names may have commas, so those of all attachments go.
                (parts & PLACES) == 0 ? item.labels() : MapLinks.removePinFiles(item.labels()),
                item.tags(),
                item.cell(),
                item.userCell(),
                item.isAudio());
    }
}
