package datapunk.lake.formats.polarsteps;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the files of a trip in Polarsteps: {@code locations.json} with positions, {@code trip.json} with the trip and its
 * steps, and lists of stays that others make of them.
 */
public final class PolarstepsReader implements FormatReader {
    static final Feed FEED = Feed.measured("polarsteps");
    private static final String LOCATIONS = "locations";
    private static final String STEPS = "all_steps";
    private static final String STAYS = "";

    @Override
    public String format() {
        return "polarsteps";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Polarsteps",
                "the Polarsteps data export",
                "points; trips; steps with text, place and weather",
                "the profile and other people's comments");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() == JsonOutline.Root.ARRAY) {
            return outline.names().containsAll(List.of("arrived", "departed", "lat")) ? 90 : 0;
        }
        if (outline.hasAny(STEPS, "step_count", "travel_tracker_device")) {
            return 95;
        }
        JsonOutline locations = JsonOutline.ofArray(head, LOCATIONS);
        return locations.names().containsAll(List.of("lat", "lon", "time")) ? 90 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), TripParser.WANTED, Set.of());
        var points = new PointParser(sink);
        var trip = new TripParser(sink);
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            if (element.rejectReason().isPresent()) {
                sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
            } else {
                switch (element.name()) {
                    case LOCATIONS -> points.fix(element);
                    case STAYS -> points.stay(element);
                    case STEPS -> trip.step(element);
                    default -> trip.add(element);
                }
            }
        }
        trip.finish();
        elements.skippedNames().forEach(sink::count);
        elements.damage().ifPresent(sink::partial);
    }
}
