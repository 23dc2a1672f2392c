package datapunk.lake.web.backup;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.backup.BackupStatus;
import datapunk.lake.bus.backup.BackupStatus.Job;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OpenAccess;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.password.PasswordBody;
import datapunk.lake.web.password.PasswordConfirmation;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.function.Function;

/**
 * {@code /api/backups}, for the administrator only. The key and the place together give away the whole lake, so a stolen
 * session alone can neither see the one nor change the other for long.
 */
public record BackupRoutes(Bus bus, PasswordConfirmation passwords, OpenAccess access) {
    private static final String CURRENT = PasswordConfirmation.CURRENT;
    private static final BackupApi.Query QUERY = new BackupApi.Query();
    private static final Map<String, Job> JOBS = Map.of("backup", Job.BACKUP, "verify", Job.VERIFY);
    private static final Fault OPEN = Fault.user(
            "lake-open",
            "An open lake (lake.open, --open or the demo) has no sign-in, so it does not show the recovery key or"
                    + " change where backups go. Restart it without that setting.");

    /** Adds the routes, which need a sign-in. */
    public void add(Router router) {
        serve(router, HttpMethod.GET, "", _ -> bus.ask(BackupApi.READ_STATUS, QUERY));
        serve(router, HttpMethod.GET, "/disks", _ -> bus.ask(BackupApi.LIST_DISKS, QUERY));
        serve(router, HttpMethod.GET, "/folders", _ -> bus.ask(BackupApi.LIST_FOLDERS, QUERY));
        serve(router, HttpMethod.PATCH, "/folders", this::exclude);
        serve(router, HttpMethod.PUT, "/disk", this::chooseDisk);
        serve(router, HttpMethod.PUT, "/bucket", this::chooseBucket);
        serve(router, HttpMethod.POST, "/decline", this::decline);
        serve(router, HttpMethod.POST, "/key", this::showKey);
        serve(router, HttpMethod.POST, "/key/confirm", this::confirmKey);
        serve(router, HttpMethod.POST, "/jobs", this::start);
    }

    private static void serve(
            Router router, HttpMethod method, String path, Function<RoutingContext, Future<? extends Record>> action) {
        Route route = router.route(method, "/api/backups" + path);
        if (!method.equals(HttpMethod.GET)) {
            route.handler(PasswordBody.receiver());
        }
        route.handler(new OwnerOnly(Owner.ADMINISTRATOR))
                .handler(ctx -> Responses.reply(ctx, action.apply(ctx).map(RecordJson::write)));
    }

    private Future<BackupApi.Folders> exclude(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx).allow("path", "excluded");
        return bus.ask(
                BackupApi.EXCLUDE,
                new BackupApi.Exclusion(body.require("path", String.class), body.require("excluded", Boolean.class)));
    }

    private Future<BackupStatus> chooseDisk(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        var disk = new BackupApi.DiskId(body.allow("id", CURRENT).require("id", String.class), seen);
        return requireAdministrator(ctx, body).compose(_ -> bus.ask(BackupApi.CHOOSE_DISK, disk));
    }

    private Future<BackupStatus> chooseBucket(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        BackupApi.Bucket bucket =
                BucketFields.read(body.allow("url", "accessKey", "secretKey", "endpoint", "region", CURRENT));
        return requireAdministrator(ctx, body)
                .compose(_ -> ctx.vertx().executeBlocking(() -> BucketFields.requireAllowed(bucket), false))
                .compose(_ -> bus.ask(BackupApi.CHOOSE_BUCKET, new BackupApi.BucketChoice(bucket, seen)));
    }

    /** It gives nothing away, so an open lake allows it. */
    private Future<BackupStatus> decline(RoutingContext ctx) {
        BodyFields body = BodyFields.readOptional(ctx);
        var decline = new BackupApi.Decline(Seen.takeFrom(body.json()));
        return passwords
                .requireUnlessRecent(ctx, body.allow(CURRENT))
                .compose(_ -> bus.ask(BackupApi.DECLINE, decline));
    }

    private Future<BackupApi.Key> showKey(RoutingContext ctx) {
        return requireAdministrator(ctx, PasswordBody.read(ctx, CURRENT))
                .compose(_ -> bus.ask(BackupApi.SHOW_KEY, QUERY));
    }

    private Future<BackupStatus> confirmKey(RoutingContext ctx) {
        return bus.ask(
                BackupApi.CONFIRM_KEY,
                new BackupApi.Key(PasswordBody.read(ctx, "key").require("key", String.class)));
    }

    private Future<BackupStatus> start(RoutingContext ctx) {
        Job job = BodyFields.read(ctx)
                .allow("job")
                .find("job", String.class)
                .map(JOBS::get)
                .orElseThrow(() -> BodyFields.invalid("job", "\"backup\" or \"verify\""));
        return bus.ask(BackupApi.START, new BackupApi.Start(job));
    }

    /** A backup has secrets that no visitor of an open lake can read, such as the passwords of connections. */
    private Future<Done> requireAdministrator(RoutingContext ctx, BodyFields body) {
        if (Caller.of(ctx).local()) {
            return Future.succeededFuture(Done.DONE);
        }
        if (access.isOpen()) {
            throw OPEN.exception();
        }
        return passwords.requireUnlessRecent(ctx, body);
    }
}
