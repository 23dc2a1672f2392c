package datapunk.lake.ingest.transform;

import datapunk.lake.bus.ingest.IngestApi.TextRange;
import datapunk.lake.bus.ingest.IngestApi.TitledText;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.formats.documents.PasswordTables;
import datapunk.lake.model.Item;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Texts;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Takes secrets out of everything that reaches the lake; whoever needs one finds it by the position in the own file. Keys
 * stay as they are, because only their hashes are stored. So an item is the same with and without its secret, and two exports
 * that differ in nothing but a token say the same.
 */
public final class SecretFilter {
    /** Raised when the rules change, so that the lake masks what it has stored and reads the files again. */
    private static final int VERSION = 7;

    /** Earlier readers of these notes kept tables of passwords, in a text that does not show where they end. */
    private static final Set<String> FEEDS_WITH_TABLES = Set.of("evernote", "apple.notes");

    private final boolean enabled;
    private long masked;

    /** A filter for one thread. @param enabled false to leave everything as it is */
    public SecretFilter(boolean enabled) {
        this.enabled = enabled;
    }

    /** The value of {@link ReadSettings#masking} for a filter that is on or off. */
    public static int version(boolean enabled) {
        return enabled ? VERSION : ReadSettings.UNMASKED;
    }

    /** The secrets in a text. */
    public static List<TextRange> find(TitledText titled) {
        String text = titled.text();
        var masks = new Masks();
        if (SecretMask.isSecretUnder(titled.title(), text.strip())) {
            masks.add(0, text.length());
        } else if (!SecretHints.excludeSecrets(text, false)) {
            if (text.startsWith("{") || text.startsWith("[")) {
                SecretJson.mask(text, masks);
            }
            SecretMask.findAll(text, masks);
        }
        return masks.ranges();
    }

    /** Masks a text like the body of an item. */
    public static String mask(TitledText titled) {
        return SecretMask.body(titled.title(), titled.text());
    }

    /** Masks a text like the body of a note, which also loses its tables of passwords. */
    public static String maskNote(TitledText titled) {
        return SecretMask.body(titled.title(), PasswordTables.remove(titled.text()));
    }

    /** The number of values masked since the last call. */
    public long takeCount() {
        long count = masked;
        masked = 0;
        return count;
    }

    /** Counts the secrets of a record that is committed already. */
    public void count(SourceRecord record) {
        switch (record) {
            case ItemRecord item -> without(item);
            case PositionRecord position -> without(position);
            case MeasurementRecord _ -> {}
        }
    }

    private String counted(String stated, String result) {
        if (!result.equals(stated)) {
            masked += Math.max(1, Masks.countIn(result) - Masks.countIn(stated));
        }
        return result;
    }

    private String text(String stated) {
        return counted(stated, SecretMask.text(stated));
    }

    private List<String> texts(List<String> stated) {
        return switch (stated.size()) {
            case 0 -> stated;
            case 1 -> List.of(text(stated.getFirst()));
            default -> stated.stream().map(this::text).toList();
        };
    }

    /** The record without secrets; the same object when there are none. */
    ItemRecord without(ItemRecord r) {
        if (!enabled) {
            return r;
        }
        Texts texts = without(r.kind(), r.texts());
        String attributes = counted(r.attributes(), SecretMask.json(r.attributes()));
        return texts.equals(r.texts()) && attributes.equals(r.attributes())
                ? r
                : new ItemRecord(
                        r.feed(), r.kind(), r.span(), r.shape(), r.key(), texts, attributes, r.parent(), r.position());
    }

    /**
     * A stored item without its secrets, unless it has none. The original may be gone, so the text from a table of
     * passwords with an unknown end is not dropped. It becomes an attribute, which no API key reads.
     */
    public static Optional<Item> maskStored(Item item) {
        Texts texts = new SecretFilter(true).without(item.kind(), item.texts());
        String attributes = SecretMask.json(item.attributes());
        OptionalInt table = FEEDS_WITH_TABLES.contains(item.feed().name())
                ? PasswordTables.findOpenTable(texts.body())
                : OptionalInt.empty();
        if (table.isPresent()) {
            attributes = new JsonObject(attributes)
                    .put("withheldText", texts.body().substring(table.getAsInt()))
                    .encode();
            texts = texts.withBody(texts.body().substring(0, table.getAsInt()) + PasswordTables.MASK);
        }
        if (texts.equals(item.texts()) && attributes.equals(item.attributes())) {
            return Optional.empty();
        }
        return Optional.of(new Item(
                item.id(),
                new Sha256().add(item.payload() + " masked").id(),
                item.feed(),
                item.kind(),
                item.span(),
                item.shape(),
                texts,
                attributes,
                item.parent(),
                item.position()));
    }

    private Texts without(ObservationKind kind, Texts texts) {
        String title = text(texts.title());
        var stated = new TitledText(texts.title(), texts.body());
        String body = counted(texts.body(), kind == ObservationKind.NOTE ? maskNote(stated) : mask(stated));
        List<String> links = texts(texts.links());
        boolean same = title.equals(texts.title()) && body.equals(texts.body()) && links.equals(texts.links());
        return same ? texts : new Texts(title, body, texts.people(), links, texts.media());
    }

    /** The same for a position. */
    PositionRecord without(PositionRecord r) {
        String stated = r.attributes();
        String attributes = stated == null || !enabled ? null : counted(stated, SecretMask.json(stated));
        return attributes == null || attributes.equals(stated)
                ? r
                : new PositionRecord(
                        r.feed(),
                        r.time(),
                        r.lonE9(),
                        r.latE9(),
                        r.measurements(),
                        r.method(),
                        r.device(),
                        r.samples(),
                        attributes,
                        r.flags(),
                        r.position());
    }

    /** The same for rejected records, of which the lake keeps the beginning. */
    List<RejectedRecord> without(List<RejectedRecord> rejects) {
        return rejects.isEmpty() || !enabled
                ? rejects
                : rejects.stream()
                        .map(r -> new RejectedRecord(
                                r.ordinal(), r.reason(), r.field(), r.position(), SecretMask.text(r.fragment())))
                        .toList();
    }
}
