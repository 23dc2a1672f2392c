package datapunk.lake.formats.owntracks;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads messages of OwnTracks in JSON: a list of them, one for each line, a single one, or an answer of the Recorder,
 * which has the list in {@code data}. Its tool ocat writes {@code locations}, and its web interface a list for each
 * user and device.
 */
public final class OwnTracksJsonReader implements FormatReader {
    static final String READ =
            "points with accuracy, altitude and speed; battery; steps; places with enter and leave events";
    static final String UNREAD = "encrypted messages, which need their key; settings and commands; images";

    private static final String DATA = "data";
    private static final String LOCATIONS = "locations";

    @Override
    public String format() {
        return "owntracks-json";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "OwnTracks",
                "the Recorder, its ocat tool or web interface, or an app that received the messages",
                READ,
                UNREAD);
    }

    @Override
    public int version() {
        return 3;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() == JsonOutline.Root.OTHER) {
            return 0;
        }
        return isGrouped(head)
                ? 80
                : Math.max(certainty(outline), certainty(JsonOutline.ofArray(head, findList(head))));
    }

    private static String findList(ContentHead head) {
        return JsonOutline.ofArray(head, DATA).names().isEmpty() ? LOCATIONS : DATA;
    }

    private static boolean isGrouped(ContentHead head) {
        if (!head.startsWith('{')
                || certainty(JsonOutline.of(head)) > 0
                || !head.text().contains("\"tst\"")) {
            return false;
        }
        Set<String> types = new HashSet<>();
        new JsonElementReader(head.stream(), Set.of(JsonElementReader.GROUPED), Set.of())
                .survey(element -> element.tree().get("_type").text().ifPresent(types::add));
        return types.contains("location");
    }

    private static int certainty(JsonOutline messages) {
        if (messages.names().containsAll(List.of("_type", "tst"))) {
            return 95;
        }
        return messages.names().containsAll(List.of("tst", "lat", "lon"))
                        || messages.hasAny("_type") && messages.hasAny("waypoints", DATA, "tid")
                ? 80
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(ContentHead.LENGTH);
        var head = new ContentHead(start);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        var messages = new MessageParser(sink, "points", DeviceName.ofPath(content.path()));
        String list = findList(head);
        boolean answer = !JsonOutline.ofArray(head, list).names().isEmpty();
        if (isGrouped(head)) {
            readGroups(whole, sink);
        } else if (answer || !head.startsWith('{')) {
            list(whole, answer ? list : "", messages, sink);
        } else if (hasMessageInFirstLine(head)) {
            lines(whole, messages);
        } else {
            messages.message(new JsonDocument().read(whole), 0);
        }
    }

    private static void readGroups(InputStream in, Sink sink) throws IOException {
        var elements = new JsonElementReader(in, Set.of(JsonElementReader.GROUPED), Set.of());
        elements.forEach(sink, element -> {
            List<String> names = elements.groupNames();
            new MessageParser(sink, "points", DeviceName.name(names.getFirst(), names.getLast()))
                    .message(element, element.position());
        });
        if (!elements.skippedNames().isEmpty()) {
            sink.assumed("Values that are not grouped by user and device were left out.");
        }
    }

    private static boolean hasMessageInFirstLine(ContentHead head) {
        String text = head.text();
        int end = text.indexOf('\n');
        return end > 0 && text.substring(0, end).strip().endsWith("}");
    }

    private static void list(InputStream in, String name, MessageParser messages, Sink sink) throws IOException {
        var elements = new JsonElementReader(in, Set.of(name), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            messages.message(next.get(), next.get().position());
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void lines(InputStream in, MessageParser messages) throws IOException {
        var lines = new LineReader(in);
        var document = new JsonDocument();
        while (lines.next()) {
            messages.message(document.read(lines.from(0)), lines.position());
        }
    }
}
