package datapunk.lake.web.gallery;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.AnswerSender;
import datapunk.lake.web.api.AreaParser;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.request.Params;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Optional;

/** Routes for lists of photos and videos. */
public final class GalleryRoutes {
    private static final int MAX_SKIP = 100_000_000;
    private static final int MAX_ZOOM = 22;

    private GalleryRoutes() {}

    /** Adds the routes, which need sign-in. */
    public static void add(Router router, Bus bus, AnswerSender answers) {
        router.get("/api/photos").handler(ctx -> answers.answer(ctx, GalleryRoutes::page));
        router.get("/api/photos/days").handler(ctx -> answers.answer(ctx, GalleryRoutes::days));
        router.get("/api/photos/albums").handler(ctx -> answers.answer(ctx, GalleryRoutes::albums));
        router.get("/api/photos/sample").handler(ctx -> answers.answer(ctx, GalleryRoutes::sample));
        router.get("/api/photos/clusters").handler(ctx -> answers.answer(ctx, GalleryRoutes::clusters));
        router.get("/api/photos/:id").handler(ctx -> answers.answer(ctx, GalleryRoutes::single));
    }

    static Question page(Owner owner, Params params) {
        PhotoFilter filter = filter(params, PhotoFilter.FIRST_DAY);
        if (choice(params, "undated", "false", "true")) {
            if (!PeriodParser.of(params).always()) {
                throw Params.malformed("undated", "cannot be combined with from or to.");
            }
            filter = filter.undated();
        }
        return new GalleryQuestions.Page(
                owner,
                filter,
                !choice(params, "order", "newest", "oldest"),
                params.integer("skip", 0, 0, MAX_SKIP),
                params.integer("limit", 200, 1, 1_000));
    }

    private static Question days(Owner owner, Params params) {
        return new GalleryQuestions.Days(owner, filter(params, Change.TIMELESS));
    }

    private static Question albums(Owner owner, Params params) {
        return new GalleryQuestions.Albums(owner, filter(params, Change.TIMELESS));
    }

    private static Question sample(Owner owner, Params params) {
        return new GalleryQuestions.Sample(
                owner, filter(params, PhotoFilter.FIRST_DAY), params.integer("limit", 12, 1, 200));
    }

    private static Question clusters(Owner owner, Params params) {
        return new GalleryQuestions.Clusters(
                owner, filter(params, Change.TIMELESS), params.integer("zoom", 0, 0, MAX_ZOOM));
    }

    private static Question single(Owner owner, Params params) {
        ItemId id = params.text("id")
                .flatMap(ItemId::parse)
                .orElseThrow(() -> Params.malformed("id", "must be the ID of a photo, an entry or a search result."));
        return new GalleryQuestions.Single(owner, id.text(), params.zone());
    }

    /** Reads a filter. Without a period it starts on {@code firstDay}, which decides whether undated photos pass. */
    private static PhotoFilter filter(Params params, int firstDay) {
        for (String name : List.of("from", "to")) {
            if (params.text(name).filter(text -> text.contains("T")).isPresent()) {
                throw Params.malformed(name, "must be a local date such as 2020-01-02, without a time.");
            }
        }
        if (params.text("polygon").isPresent()) {
            throw Params.malformed("polygon", "is not supported for photos. Use bbox.");
        }
        Optional<String> place = params.text("place");
        if (place.isPresent() && !place.get().matches("[0-9a-z]{1,16}")) {
            throw Params.malformed("place", "must be an ID from /api/places.");
        }
        Period period = PeriodParser.of(params);
        return new PhotoFilter(
                period.always() ? firstDay : Math.max(period.firstDay(), PhotoFilter.FIRST_DAY),
                period.endDay(),
                AreaParser.of(params).map(Area.Box.class::cast),
                place,
                params.text("album"),
                choice(params, "favourite", "false", "true"),
                params.zone());
    }

    /** Whether a parameter has the other of two values. */
    private static boolean choice(Params params, String name, String usual, String other) {
        String value = params.text(name).orElse(usual);
        if (!value.equals(usual) && !value.equals(other)) {
            throw Params.malformed(
                    name, "must be " + usual + " or " + other + ", not \"" + Params.brief(value) + "\".");
        }
        return value.equals(other);
    }
}
