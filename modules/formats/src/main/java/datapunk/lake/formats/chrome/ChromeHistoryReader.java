package datapunk.lake.formats.chrome;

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
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the history of Chrome in a Takeout: every visit to a web page. A visit is known by its time in microseconds and
 * its address. Newer files also list typed addresses with the times of their visits, and the open tabs of all devices
 * ({@link OtherVisits}). Any other list in the file is counted but not read.
 */
public final class ChromeHistoryReader implements FormatReader {
    /** Visits of the history and of typed addresses. */
    static final Feed FEED = Feed.measured("google.chrome");

    private static final String VISITS = "Browser History";
    private static final String TIME = "time_usec";
    private static final Set<String> TEXTS = Set.of("title", "url");

    @Override
    public String format() {
        return "google-chrome-history";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Chrome history",
                "Google Takeout, “Chrome”",
                "all page visits and open tabs",
                "tab groups (only counted)");
    }

    @Override
    public int version() {
        return 2;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT) {
            return 0;
        }
        return outline.hasAny(VISITS)
                ? 95
                : outline.hasAny(OtherVisits.TYPED, OtherVisits.TABS, "Shared Tab Group") ? 50 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements =
                new JsonElementReader(content.bytes(), Set.of(VISITS, OtherVisits.TYPED, OtherVisits.TABS), Set.of());
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            if (element.name().equals(VISITS)) {
                sink.count("visits");
                visit(element, sink);
            } else {
                sink.count(element.name());
                OtherVisits.read(element, sink);
            }
        }
        elements.skippedNames().forEach(sink::count);
        elements.damage().ifPresent(sink::partial);
    }

    private static void visit(JsonElement element, Sink sink) {
        JsonTree visit = element.tree();
        OptionalLong time = visit.get(TIME).wholeNumber();
        Optional<String> url = visit.get("url").nonBlankText();
        if (element.rejectReason().isPresent()) {
            sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
        } else if (time.isEmpty()) {
            String reason = visit.get(TIME).isPresent() ? "time-invalid" : "time-missing";
            sink.reject(reason, TIME, element.position(), element.fragment());
        } else if (url.isEmpty()) {
            sink.reject("url-missing", "url", element.position(), element.fragment());
        } else {
            sink.record(new ItemRecord(
                    FEED,
                    ObservationKind.WEB_VISIT,
                    Span.at(Math.floorDiv(time.getAsLong(), 1000L)),
                    Optional.empty(),
                    ItemRecord.key(time, url.get()),
                    new Texts(visit.get("title").text().orElse(""), "", List.of(), List.of(url.get()), List.of()),
                    JsonTreeWriter.toText(visit, TEXTS),
                    Optional.empty(),
                    element.position()));
        }
    }
}
