package datapunk.lake.formats.contacts;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.OversizedItems;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import datapunk.lake.formats.vobject.PropertyReader;
import datapunk.lake.model.MapLinks;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.io.function.IOConsumer;

/** Reads address books (vCard 2.1, 3.0 and 4.0), person by person. */
public final class VcardReader implements FormatReader {
    private static final String BEGIN = "BEGIN:VCARD";
    private static final String CARD = "VCARD";
    /** Most people described within each other. */
    private static final int DEEPEST = 10;

    @Override
    public String format() {
        return "vcf";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Contacts (vCard)",
                "Google Takeout, “Contacts”; phones, Apple, Outlook and most other address books",
                "contacts with phone numbers, email addresses, postal addresses, birthdays and notes",
                "contact groups, contact photos (only their size is kept), the name of the exporting program");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 3 marks a UID that the file gives to different names, and version 4 leaves out groups. */
    @Override
    public int version() {
        return 4;
    }

    /** Earlier versions took groups for people. */
    @Override
    public int oldestCorrectVersion() {
        return 4;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        boolean may = head.startsWith('B') || head.startsWith('b');
        return may && head.text().regionMatches(true, 0, BEGIN, 0, BEGIN.length()) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        read(content, new VcardPerson(MapLinks.namesPinFile(content.name())), sink);
    }

    /** Returns a reader of cards that come from one file in several streams. */
    public static IOConsumer<InputStream> openSeries(Sink sink) {
        var people = new VcardPerson(false);
        return cards -> read(Content.of(cards), people, sink);
    }

    private static void read(Content content, VcardPerson people, Sink sink) throws IOException {
        PropertyReader properties = PropertyReader.of(content.bytes(), new TextDecoder(content.options(), sink));
        Deque<Component> open = new ArrayDeque<>();
        boolean found = false;
        boolean ended = true;
        for (Optional<Property> next = properties.next(); next.isPresent(); next = properties.next()) {
            Property property = next.get();
            boolean card = property.text().equalsIgnoreCase(CARD);
            boolean agent = property.name().equals("AGENT") && property.text().equalsIgnoreCase(BEGIN);
            if (card && property.name().equals("BEGIN") || agent) {
                boolean within = !open.isEmpty() && (agent || isAgent(open.element())) && open.size() < DEEPEST;
                if (!within) {
                    closeAll(open, people, sink);
                }
                open.push(new Component(CARD, property.position()));
                sink.count("cards");
                found = true;
            } else if (card && property.name().equals("END") && !open.isEmpty()) {
                add(open.pop(), people, sink);
            } else if (!open.isEmpty()) {
                count(property, sink);
                open.element().add(property);
            }
            ended = properties.isLineEnded();
        }
        if (!found) {
            sink.partial("This looks like a vCard file but contains no contacts.");
        } else if (!ended && !open.isEmpty()) {
            sink.partial("The address book is truncated in the contact at byte "
                    + open.element().position() + ". Everything before it was kept.");
        }
        closeAll(open, people, sink);
    }

    /** Whether the last property says that its value, another person, follows as a card of its own. */
    private static boolean isAgent(Component card) {
        return !card.properties().isEmpty()
                && card.properties().getLast().name().equals("AGENT")
                && card.properties().getLast().value().isBlank();
    }

    private static void count(Property property, Sink sink) {
        if (property.name().equals("TEL")) {
            sink.count("tel");
        } else if (property.name().equals("EMAIL")) {
            sink.count("email");
        }
    }

    private static void closeAll(Deque<Component> open, VcardPerson people, Sink sink) {
        while (!open.isEmpty()) {
            add(open.pop(), people, sink);
        }
    }

    private static void add(Component card, VcardPerson people, Sink sink) {
        card.reportIfCut(sink);
        if (card.properties().isEmpty()) {
            sink.reject("contact-empty", "", card.position(), card.fragment());
        } else if (isGroup(card)) {
            sink.count("groups_left_out");
            sink.assumed("Cards of contact groups were left out, because they are not people.");
        } else {
            sink.readPart(card.position(), () -> addPerson(card, people, sink), card::fragment);
        }
    }

    private static void addPerson(Component card, VcardPerson people, Sink sink) {
        try {
            sink.record(people.item(card));
        } catch (LimitException e) {
            OversizedItems.reject(sink, e, card.position(), card.fragment());
        }
    }

    /** Apple has its own property for this, because vCard 3.0 has no KIND. */
    private static boolean isGroup(Component card) {
        return card.all("KIND", "X-ADDRESSBOOKSERVER-KIND").stream()
                .anyMatch(kind -> kind.text().equalsIgnoreCase("group"));
    }
}
