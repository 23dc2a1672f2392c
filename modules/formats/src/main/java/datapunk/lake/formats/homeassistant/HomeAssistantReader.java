package datapunk.lake.formats.homeassistant;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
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
 * Reads the history of Home Assistant: the answer of its interface, which is a list of states for each entity, and the
 * table that its page “History” gives.
 */
public final class HomeAssistantReader implements FormatReader {
    private static final int BEGINNING = 4096;

    @Override
    public String format() {
        return "home-assistant";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Home Assistant",
                "the “History” page or the “/api/history/period” API",
                "locations of phones and people; numeric sensor values; all other states",
                "unknown and unavailable states");
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('[')) {
            return CsvHead.of(head).belowTitle().has("entity_id", "state", "last_changed") ? 95 : 0;
        }
        String beginning = head.latin1(BEGINNING);
        return beginning.contains("\"entity_id\"")
                        && beginning.contains("\"state\"")
                        && (beginning.contains("\"last_changed\"") || beginning.contains("\"last_updated\""))
                        && !JsonOutline.of(head).hasAny("header")
                ? 90
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(BEGINNING);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        var states = new StateParser(sink);
        if (!new ContentHead(start).startsWith('[')) {
            table(CsvTable.of(whole, content.options(), sink), states, sink);
            return;
        }
        var elements = new JsonElementReader(whole, Set.of("[]"), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            if (element.rejectReason().isPresent()) {
                sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
            } else {
                states.state(element.tree(), element.position());
            }
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void table(CsvTable table, StateParser states, Sink sink) throws IOException {
        table.nextAsColumnsBelowTitle();
        sink.count("columns", table.columns().size());
        while (table.next()) {
            JsonTree state = JsonTree.emptyObject();
            for (String name : List.of("entity_id", "state", "last_changed")) {
                String cell = table.get(table.column(name));
                state = cell.isEmpty() ? state : state.with(name, new JsonTree.TextNode(cell));
            }
            states.state(state, table.position());
        }
    }
}
