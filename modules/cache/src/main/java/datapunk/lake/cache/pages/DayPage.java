package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.view.Viewport;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The queries that the Day page makes for one day of a diary. {@code WarmingPageIT} compares them with those of the
 * real page.
 *
 * @param json the day as {@code /api/diary} has it
 */
record DayPage(Owner owner, JsonObject json) {
    /** The limit of a list whose request has none. */
    private static final int LIMIT = 1_000;

    private static final int TILE_PIXELS = 512;

    /**
     * The map of the Day page in a window of some size, in pixels.
     *
     * @param paddingX the part of the width that the day does not fill
     * @param share of the users with such a window
     */
    private record Screen(int width, int height, int paddingX, int paddingY, double share) {}

    /** A laptop, a phone and a large monitor. The warmer learns which of them a user has. */
    private static final List<Screen> SCREENS = List.of(
            new Screen(1000, 664, 220, 104, .8),
            new Screen(390, 790, 128, 510, .15),
            new Screen(1480, 780, 220, 104, .15));

    /** The query for the timeline of a day, counted from 1970. */
    static Question diary(Owner owner, int day) {
        return new Question.Life(owner, LifePart.DIARY, Period.days(day, day + 1), LIMIT, Optional.empty());
    }

    /** The days of a result of {@code /api/diary}. */
    static List<DayPage> of(Owner owner, Answer diary) {
        return CachedJson.parse(diary).stream()
                .flatMap(result -> objects(result.getJsonArray("diary")))
                .map(day -> new DayPage(owner, day))
                .toList();
    }

    private static Stream<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast);
    }

    /** Everything but the map. The page also loads the timelines of both adjacent days. */
    Stream<Prediction> predictContent(PageRule rule) {
        int day = (int) LocalDate.parse(json.getString("date")).toEpochDay();
        var span = new Period(
                json.getInstant("start").toEpochMilli(), json.getInstant("end").toEpochMilli());
        String zone = json.getString("zone");
        return Stream.of(
                        diary(owner, day),
                        new EntryQuestions.Entries(owner, span, zone),
                        new VitalQuestions.Values(
                                owner, Optional.empty(), Period.days(day, day + 1), VitalQuestions.Interval.DAY, zone),
                        new Question.Life(owner, LifePart.OUTLIERS, span, LIMIT, Optional.empty()),
                        diary(owner, day - 1),
                        diary(owner, day + 1))
                .map(question -> new Prediction(question, rule));
    }

    /** The tiles of a map that is fitted to the stays and moves. */
    Stream<Prediction> predictMap(PageRule rule) {
        var columns = new DoubleSummaryStatistics();
        var rows = new DoubleSummaryStatistics();
        Stream.concat(
                        objects(json.getJsonArray("stays"))
                                .map(s -> JsonArray.of(s.getValue("lon"), s.getValue("lat"))),
                        objects(json.getJsonArray("moves")).flatMap(move -> move.getJsonArray("path").stream()))
                .map(JsonArray.class::cast)
                .forEach(position -> {
                    columns.accept(RouteLayer.column(position.getDouble(0)));
                    rows.accept(RouteLayer.row(position.getDouble(1)));
                });
        var layer = new RouteLayer(owner, Period.ALWAYS, Optional.empty());
        return IntStream.range(0, columns.getCount() == 0 ? 0 : SCREENS.size())
                .boxed()
                .flatMap(i -> layer.tiles(fit(columns, rows, SCREENS.get(i)))
                        .map(tile ->
                                new Prediction(tile, rule, 1 + i, SCREENS.get(i).share())));
    }

    /** The view that shows an area, whose coordinates are shares of the world's width. */
    private static Viewport fit(DoubleSummaryStatistics columns, DoubleSummaryStatistics rows, Screen screen) {
        double worldPixels = Math.clamp(
                Math.min(
                        (screen.width() - screen.paddingX()) / (columns.getMax() - columns.getMin()),
                        (screen.height() - screen.paddingY()) / (rows.getMax() - rows.getMin())),
                TILE_PIXELS,
                TILE_PIXELS << RouteLayer.MAX_ZOOM);
        int z = Math.getExponent(worldPixels / TILE_PIXELS);
        double x = (columns.getMin() + columns.getMax()) / 2;
        double y = (rows.getMin() + rows.getMax()) / 2;
        return RouteLayer.cover(z, x, y, screen.width() / worldPixels / 2, screen.height() / worldPixels / 2);
    }
}
