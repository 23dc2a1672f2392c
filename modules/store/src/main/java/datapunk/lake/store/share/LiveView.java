package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.bus.store.share.SharedView.SharedPosition;
import datapunk.lake.geo.privacy.RouteClipper;
import datapunk.lake.model.Fix;
import datapunk.lake.model.live.Position;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the view of a live link. A position in a privacy zone looks the same as none. */
final class LiveView {
    /** A phone that lies still reports rarely, so a position from this long before the link counts too. */
    private static final Duration LEAD = Duration.ofMinutes(15);

    private LiveView() {}

    static SharedView build(
            LakeSnapshot snapshot, RouteClipper clipper, ShareContent.Live live, Optional<LinkChoices> choices) {
        long latest = System.currentTimeMillis() + Position.MAX_CLOCK_LEAD;
        Optional<SharedPosition> newest = snapshot
                .rows(
                        LiveView.class,
                        "live_position",
                        live.device().orElse(null),
                        live.created().minus(LEAD).toEpochMilli(),
                        (int) (latest / Fix.DAY),
                        (int) (latest % Fix.DAY))
                .stream()
                .findAny()
                .map(row -> new SharedPosition(
                        row.getInteger("lon") / 1e7,
                        row.getInteger("lat") / 1e7,
                        row.getLong("time"),
                        Optional.ofNullable(row.getDouble("accuracy")).map(millimetres -> millimetres / 1e3)));
        newest.ifPresent(found -> choices.ifPresent(all -> all.offerSleepingPlacesAround(found.lon(), found.lat())));
        Optional<SharedPosition> position = newest.filter(found -> !clipper.hides(found.lon(), found.lat()));
        var bounds = new ViewBounds();
        position.ifPresent(shown -> bounds.add(shown.lon(), shown.lat()));
        return new SharedView(
                List.of(),
                position,
                Optional.empty(),
                bounds.toBox(),
                new SharedView.Withheld(0, 0, 0),
                choices.map(LinkChoices::build).orElse(SharedView.Choices.NONE));
    }
}
