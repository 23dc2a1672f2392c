package datapunk.lake.formats.swarm;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads check-ins, visits and tips of Foursquare and Swarm: the lists of an export, a single one, or an answer of their
 * interface, in which the list lies within {@code response.checkins}.
 */
public final class SwarmReader implements FormatReader {
    private static final String ITEMS = "items";
    private static final Set<String> AROUND = Set.of("response", "checkins");

    @Override
    public String format() {
        return "swarm";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Foursquare and Swarm",
                "the Foursquare data export or developer API",
                "check-ins with venue, text and friends; visits as stays; tips as notes",
                "venue lists, ratings and photos");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() == JsonOutline.Root.OTHER) {
            return 0;
        }
        int certainty = Math.max(certainty(outline), certainty(JsonOutline.ofArray(head, ITEMS)));
        boolean answer = outline.root() == JsonOutline.Root.OBJECT
                && outline.hasAny("response", "checkins")
                && head.text().contains("\"venue\"")
                && head.text().contains("\"createdAt\"");
        return answer ? Math.max(certainty, 80) : certainty;
    }

    private static int certainty(JsonOutline items) {
        boolean visits = items.names().containsAll(List.of("timeArrived", "timeDeparted"));
        boolean checkins = items.names().contains("createdAt")
                && items.hasAny("venue", "timeZoneOffset", "shout")
                && !items.hasAny("fullUrl", "width");
        return visits || checkins ? 90 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(ContentHead.LENGTH);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        var entries = new EntryParser(sink);
        JsonOutline outline = JsonOutline.of(new ContentHead(start));
        if (outline.root() == JsonOutline.Root.OBJECT && outline.hasAny("createdAt", "timeArrived")) {
            entries.entry(new JsonDocument().read(whole));
            return;
        }
        var elements = new JsonElementReader(whole, Set.of("", ITEMS, "response", "checkins"), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            if (AROUND.contains(element.name()) && element.rejectReason().isEmpty()) {
                inner(element).forEach(tree -> entries.entry(element, tree));
            } else {
                entries.entry(element);
            }
        }
        elements.skippedNames().forEach(sink::count);
        elements.damage().ifPresent(sink::partial);
    }

    /** The list within an answer; the element itself when it is no answer. */
    private static List<JsonTree> inner(JsonElement element) {
        JsonTree tree = element.tree();
        JsonTree checkins = tree.get("checkins").isPresent() ? tree.get("checkins") : tree;
        return checkins.get(ITEMS).isPresent() ? checkins.get(ITEMS).items() : List.of(checkins);
    }
}
