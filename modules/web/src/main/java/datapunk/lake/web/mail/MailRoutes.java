package datapunk.lake.web.mail;

import datapunk.lake.bus.Bus;
import io.vertx.ext.web.Router;

/** Routes for email and contacts. */
public final class MailRoutes {
    private MailRoutes() {}

    /** Adds the routes, which need sign-in. */
    public static void add(Router router, Bus bus) {}
}
