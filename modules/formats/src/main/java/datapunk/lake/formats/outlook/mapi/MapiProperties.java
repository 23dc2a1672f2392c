package datapunk.lake.formats.outlook.mapi;

import datapunk.lake.formats.limit.ItemBudget;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the properties of an object as texts, numbers and times. What is missing is empty or 0. */
public final class MapiProperties {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final Instant FIRST_TIME = Instant.parse("1601-01-01T00:00:00Z");
    /** Outlook writes the start of the year 4501 for "none". */
    private static final Instant NO_TIME = Instant.parse("4500-01-01T00:00:00Z");

    private static final long TICKS_PER_SECOND = 10_000_000;

    /** What a character costs the budget outside the body. It is escaped or encoded, and then parsed again. */
    private static final int SHORT_TEXT_COST = 16;

    private final MapiObject object;
    private final PropertyNames names;
    private final ItemBudget budget;
    private Charset charset;
    private @Nullable List<MapiProperties> recipients;

    private MapiProperties(MapiObject object, PropertyNames names, Charset charset, ItemBudget budget) {
        this.budget = budget;
        this.object = object;
        this.names = names;
        this.charset = charset;
    }

    /** Opens a message or a folder, and finds the charset of its 8-bit texts. */
    public static MapiProperties open(MapiObject object, PropertyNames names, ItemBudget budget) throws IOException {
        return open(object, names, WESTERN, budget);
    }

    private static MapiProperties open(MapiObject object, PropertyNames names, Charset fallback, ItemBudget budget)
            throws IOException {
        var properties = new MapiProperties(object, names, fallback, budget);
        int codePage = properties.readNumber(MapiProperty.CODE_PAGE);
        if (codePage == 0) {
            codePage = CodePages.findForInternet(properties.readNumber(MapiProperty.INTERNET_CODE_PAGE));
        }
        if (codePage == 0 && properties.has(MapiProperty.LOCALE)) {
            codePage = CodePages.findForLocale(properties.readNumber(MapiProperty.LOCALE));
        }
        properties.charset = CodePages.findCharset(codePage).orElse(fallback);
        return properties;
    }

    /** The budget that it shares with its recipients, attachments and attached messages. */
    public ItemBudget getBudget() {
        return budget;
    }

    /** Whether it has a property. */
    public boolean has(MapiProperty property) throws IOException {
        return find(property).isPresent();
    }

    /** Finds a value without reading it. */
    public Optional<MapiValue> find(MapiProperty property) throws IOException {
        return object.find(names.findId(property));
    }

    /** Reads a binary value. */
    public Bytes readBytes(MapiProperty property) throws IOException {
        Optional<MapiValue> value = find(property);
        return value.isPresent() ? value.get().read(budget) : Bytes.EMPTY;
    }

    /** Reads a binary key as hexadecimal digits in lower case. */
    public String readHex(MapiProperty property) throws IOException {
        return HexFormat.of().formatHex(readShortBytes(property).toArray());
    }

    /** Reads a binary value that is converted into text or objects. */
    public Bytes readShortBytes(MapiProperty property) throws IOException {
        Bytes bytes = readBytes(property);
        budget.spend((long) SHORT_TEXT_COST * bytes.size());
        return bytes;
    }

    /** Reads a number or a truth value of up to four bytes. */
    public int readNumber(MapiProperty property) throws IOException {
        Bytes bytes = readBytes(property);
        return (int) bytes.readNumber(0, Math.min(bytes.size(), 4));
    }

    /** Reads the first of these times that it has, cut to the second. */
    public Optional<Instant> readTime(MapiProperty... candidates) throws IOException {
        for (MapiProperty property : candidates) {
            Bytes bytes = readBytes(property);
            long ticks = bytes.size() == Long.BYTES ? bytes.readNumber(0, Long.BYTES) : 0;
            Instant time = FIRST_TIME.plusSeconds(ticks / TICKS_PER_SECOND);
            if (time.isAfter(FIRST_TIME) && time.isBefore(NO_TIME)) {
                return Optional.of(time);
            }
        }
        return Optional.empty();
    }

    /** Reads the first of these texts that is not blank, without the white space around it. */
    public String readText(MapiProperty... candidates) throws IOException {
        return payForShortText(readBody(candidates));
    }

    /** The same for the text of an item, which may be much longer. */
    public String readBody(MapiProperty... candidates) throws IOException {
        for (MapiProperty property : candidates) {
            Optional<MapiValue> value = find(property);
            String text = value.isPresent() ? decode(value.get()).strip() : "";
            if (!text.isEmpty()) {
                return text;
            }
        }
        return "";
    }

    /** Reads each of these texts. */
    public List<String> readTexts(MapiProperty... properties) throws IOException {
        List<String> texts = new ArrayList<>();
        for (MapiProperty property : properties) {
            texts.add(readText(property));
        }
        return texts;
    }

    /** Reads the subject. A PST can mark the length of its prefix, such as "Re: ", with two characters before it. */
    public String readSubject() throws IOException {
        Optional<MapiValue> value = find(MapiProperty.SUBJECT);
        String subject = payForShortText(value.isPresent() ? decode(value.get()) : "");
        return (subject.startsWith("\u0001") ? subject.substring(Math.min(2, subject.length())) : subject).strip();
    }

    /** Reads the names of its categories. */
    public List<String> readCategories() throws IOException {
        List<String> categories = new ArrayList<>();
        for (MapiValue value : object.listValues(names.findCategoriesId())) {
            categories.add(payForShortText(decode(value).strip()));
        }
        return categories;
    }

    private String payForShortText(String text) {
        budget.spend((long) SHORT_TEXT_COST * text.length());
        return text;
    }

    private String decode(MapiValue value) throws IOException {
        Bytes bytes = value.read(budget);
        budget.spend(bytes.size());
        if (value.type() == MapiValue.UNICODE) {
            return bytes.decode(StandardCharsets.UTF_16LE);
        }
        // HTML is stored as it has travelled. Other programs than Outlook write UTF-8 whatever they declare.
        Charset declared = value.type() == MapiValue.STRING
                ? charset
                : CodePages.findCharset(readNumber(MapiProperty.INTERNET_CODE_PAGE))
                        .orElse(charset);
        String utf8 = bytes.decode(StandardCharsets.UTF_8);
        boolean isUtf8 = utf8.indexOf('\ufffd') < 0 && utf8.indexOf('\u001b') < 0;
        return isUtf8 ? utf8 : bytes.decode(declared);
    }

    /** Decodes 8-bit text inside one of its binary values. */
    public String decode(Bytes text) {
        return text.decode(charset);
    }

    /** Lists the recipients of a message. */
    public List<MapiProperties> listRecipients() throws IOException {
        if (recipients == null) {
            recipients = wrap(object.listRecipients());
        }
        return recipients;
    }

    /** Lists the attachments of a message. */
    public List<MapiProperties> listAttachments() throws IOException {
        return wrap(object.listAttachments());
    }

    private List<MapiProperties> wrap(List<MapiObject> parts) {
        return parts.stream()
                .map(part -> new MapiProperties(part, names, charset, budget))
                .toList();
    }

    /** Opens the message that an attachment holds. */
    public MapiProperties openMessage() throws IOException {
        return open(object.openMessage(), names, charset, budget);
    }
}
