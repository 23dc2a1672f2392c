package datapunk.lake.formats.tasks;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the lists of Google Tasks, one task after another. A task lies at the time for which it was planned, otherwise
 * where it was done or written.
 */
public final class TasksReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.tasks");
    private static final long DAY = 86_400_000L;
    private static final String LISTS = "items";
    private static final String TITLE = "items.title";
    private static final String TASKS = "items.items";
    private static final Set<String> TEXTS = Set.of("title", "notes");

    @Override
    public String format() {
        return "google-tasks";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Tasks", "Google Takeout, “Tasks”", "tasks with their lists, notes and status", "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() == JsonOutline.Root.OBJECT
                        && outline.hasAny("items", "kind")
                        && head.text().contains("\"tasks#task")
                ? 95
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(LISTS, TITLE, TASKS), Set.of());
        String list = "";
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            switch (next.get().name()) {
                case LISTS -> {
                    sink.count("taskLists");
                    list = "";
                }
                case TITLE -> list = next.get().tree().text().orElse("");
                default -> {
                    sink.count("tasks");
                    task(next.get(), list, sink);
                }
            }
        }
        elements.damage().ifPresent(sink::partial);
    }

    private static void task(JsonElement element, String list, Sink sink) {
        long position = element.position();
        JsonTree task = element.tree();
        String title = task.get("title").text().orElse("");
        Optional<String> id = task.get("id").nonBlankText();
        if (element.rejectReason().isPresent() || id.isEmpty() && title.isBlank()) {
            sink.reject(element.rejectReason().orElse("title-missing"), "title", position, element.fragment());
            return;
        }
        JsonTree stated = list.isEmpty() ? task : task.with("list", new JsonTree.TextNode(list));
        sink.record(ItemRecord.of(FEED, ObservationKind.TASK, position)
                .span(span(task))
                .key(id.orElse(title))
                .title(title)
                .body(task.get("notes").text().orElse(""))
                .links(links(task))
                .attributes(JsonTreeWriter.toText(stated, TEXTS))
                .build());
    }

    /** A day on which a task is due is written as its midnight in UTC; an hour of the day is stated elsewhere. */
    private static Span span(JsonTree task) {
        for (JsonTree planned : task.get("scheduled_time").items()) {
            Optional<ParsedTimestamp> start = ParsedTimestamp.of(planned.get("start"));
            if (start.isPresent() && planned.get("current").booleanValue().orElse(true)) {
                return spanFrom(start.get().millis());
            }
        }
        Optional<ParsedTimestamp> due = ParsedTimestamp.of(task.get("due"));
        return due.map(time -> spanFrom(time.millis()))
                .or(() -> ParsedTimestamp.of(task.firstOf("completed", "created", "updated"))
                        .map(time -> Span.at(time.millis())))
                .orElse(Span.TIMELESS);
    }

    private static Span spanFrom(long start) {
        return start % DAY == 0 ? Span.between(start, start + DAY) : Span.at(start);
    }

    private static List<String> links(JsonTree task) {
        var links = new ArrayList<String>();
        for (JsonTree link : task.get("links").items()) {
            link.get("link").nonBlankText().ifPresent(links::add);
        }
        return links;
    }
}
