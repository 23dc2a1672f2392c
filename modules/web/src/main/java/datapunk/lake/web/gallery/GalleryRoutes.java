package datapunk.lake.web.gallery;

import datapunk.lake.bus.Bus;
import datapunk.lake.web.api.AnswerSender;
import io.vertx.ext.web.Router;

/** Routes for lists of photos and videos. */
public final class GalleryRoutes {
    private GalleryRoutes() {}

    /** Adds the routes, which need sign-in. */
    public static void add(Router router, Bus bus, AnswerSender answers) {}
}
