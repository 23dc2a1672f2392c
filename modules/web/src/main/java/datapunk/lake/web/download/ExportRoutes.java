package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Authenticator;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.export.Export;
import datapunk.lake.web.export.ListPages;
import datapunk.lake.web.export.RecordFormat;
import datapunk.lake.web.response.EndMark;
import datapunk.lake.web.response.ResponseStream;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The routes under {@code /api/export}. If an export fails partway, its connection is reset. */
public final class ExportRoutes {
    private static final Logger LOG = Logger.getLogger(ExportRoutes.class.getName());
    private static final Fault SIGNED_OUT = Fault.user("token-unknown", "You were signed out during the export.");
    private static final Fault FAILED =
            new Fault(Fault.Category.LAKE, "internal", "The export failed. See the server log for details.");

    private interface Content {
        void write(ExportProgress progress, OutputStream out) throws IOException;
    }

    private final Bus bus;
    private final Authenticator authenticator;
    private final RecentExports recent;
    private final OriginalStore originals;
    private final String version;
    private final ExportLinks links;

    /** Routes that end an export when the authenticator no longer accepts its caller. */
    public ExportRoutes(
            Bus bus, Authenticator authenticator, RecentExports recent, OriginalStore originals, String version) {
        this.bus = bus;
        this.authenticator = authenticator;
        this.recent = recent;
        this.originals = originals;
        this.version = version;
        this.links = new ExportLinks(bus);
    }

    /** Adds the route that a link authorises. Without a link, its requests continue to the sign-in. */
    public void addPublic(Router router) {
        router.get("/api/export").handler(ctx -> {
            String link = ctx.queryParams().get("link");
            if (link == null) {
                ctx.next();
            } else {
                links.open(link)
                        .compose(permit -> requireSignedIn(permit).map(_ -> {
                            export(ctx, permit);
                            return permit;
                        }))
                        .onFailure(ctx::fail);
            }
        });
    }

    /** Adds the routes that need sign-in. */
    public void add(Router router) {
        router.get("/api/export").handler(ctx -> export(ctx, newPermit(ctx)));
        router.post("/api/export/link").handler(ctx -> {
            ExportLinks.Permit permit = newPermit(ctx);
            recent.requireRoom(permit.owner());
            links.seal(permit)
                    .onSuccess(link -> Responses.reply(
                            ctx, JsonObject.of("id", permit.id().toString(), "url", "/api/export?link=" + link)))
                    .onFailure(ctx::fail);
        });
        router.get("/api/export/progress")
                .handler(ctx -> Responses.reply(
                        ctx,
                        JsonObject.of(
                                "exports",
                                recent.list(Caller.of(ctx).owner()).stream()
                                        .map(ExportProgress::json)
                                        .toList())));
    }

    private static ExportLinks.Permit newPermit(RoutingContext ctx) {
        return new ExportLinks.Permit(Caller.of(ctx).owner(), Caller.of(ctx).secretHash(), UUID.randomUUID());
    }

    private Future<?> requireSignedIn(ExportLinks.Permit permit) {
        return authenticator
                .isSignedIn(permit.secretHash())
                .compose(valid -> valid ? Future.succeededFuture() : Future.failedFuture(SIGNED_OUT.exception()));
    }

    private void export(RoutingContext ctx, ExportLinks.Permit permit) {
        TripPeriod.resolve(bus, ctx, permit.owner())
                .map(query -> {
                    send(ctx, permit, ExportRequest.parse(query));
                    return query;
                })
                .onFailure(ctx::fail);
    }

    private void send(RoutingContext ctx, ExportLinks.Permit permit, ExportRequest request) {
        EndMark.accept(ctx);
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String file =
                "lake-" + request.name() + "-" + LocalDate.ofInstant(now, ZoneOffset.UTC) + "." + request.extension();
        HttpServerResponse response = ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        ctx.addHeadersEndHandler(_ -> {
            if (response.getStatusCode() == 200) {
                response.putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + file + "\"");
                record(ctx, permit.owner(), request);
            }
        });
        var origin = JsonObject.of("created", now.toString(), "lake_version", version);
        switch (request) {
            case ExportRequest.TimelineList list -> sendList(ctx, permit.owner(), list);
            case ExportRequest.Records records -> {
                response.putHeader(HttpHeaders.CONTENT_TYPE, records.format().mediaType());
                stream(ctx, permit, (progress, out) -> {
                    var source = new RecordSource(bus, progress, records.period(), records::includesRecord);
                    progress.expect(source.count(records::includes), 0);
                    source.write(
                            records::includes, records.kinds(), _ -> ExportApi.Versions.SHOWN, records.format(), out);
                });
            }
            case ExportRequest.Archive(boolean withOriginals, Period period) ->
                streamZip(
                        ctx,
                        permit,
                        (progress, out) -> new AccountArchive(bus, progress, new ExportZip(out, origin), period)
                                .write(Optional.of(originals).filter(_ -> withOriginals)));
            case ExportRequest.Selected(UUID id, Optional<RecordFormat> format, boolean withOriginals) -> {
                if (format.isPresent()) {
                    response.putHeader(HttpHeaders.CONTENT_TYPE, format.get().mediaType());
                    stream(
                            ctx,
                            permit,
                            (progress, out) -> new SelectionExport(bus, progress, id).write(format.get(), out));
                } else {
                    streamZip(
                            ctx,
                            permit,
                            (progress, out) -> new SelectionExport(bus, progress, id)
                                    .write(
                                            new ExportZip(out, origin),
                                            Optional.of(originals).filter(_ -> withOriginals)));
                }
            }
        }
    }

    /** The encoding keeps the server from compressing it again. */
    private void streamZip(RoutingContext ctx, ExportLinks.Permit permit, Content content) {
        ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/zip")
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY);
        stream(ctx, permit, content);
    }

    private void record(RoutingContext ctx, Owner owner, ExportRequest request) {
        if (request instanceof ExportRequest.Archive(boolean withOriginals, Period period) && period.always()) {
            Audit.record(bus, ctx, owner, AuditAction.ACCOUNT_EXPORTED, withOriginals ? "originals" : "");
        } else {
            Audit.record(bus, ctx, owner, AuditAction.DATA_EXPORTED, request.name() + "." + request.extension());
        }
    }

    private void sendList(RoutingContext ctx, Owner owner, ExportRequest.TimelineList list) {
        var pages = ListPages.fromStore(bus, list.firstPage(owner), Responses.scopeOf(ctx));
        Export export = Export.of(list.extension(), list.name()).orElseThrow();
        pages.load(Optional.empty())
                .compose(first -> export.sendAll(ctx, pages, first))
                .onFailure(ctx::fail);
    }

    private void stream(RoutingContext ctx, ExportLinks.Permit permit, Content content) {
        ExportProgress progress = recent.start(permit.owner(), permit.id());
        Context context = ctx.vertx().getOrCreateContext();
        HttpServerResponse response =
                ctx.response().putHeader("Lake-Export", progress.id().toString());
        var out = new ResponseStream(context, response, progress::addBytes, () -> requireSignedIn(permit));
        Thread.ofVirtual()
                .name("export")
                .uncaughtExceptionHandler((_, error) -> {
                    progress.end("failed", explain(error));
                    context.runOnContext(_ -> ctx.fail(error instanceof FaultException ? error : FAILED.exception()));
                })
                .start(() -> {
                    try {
                        content.write(progress, out);
                        requireAccount(permit.owner());
                        // The client may start its next export as soon as it has this one.
                        out.end(() -> progress.end("done", null));
                    } catch (ClosedChannelException _) {
                        progress.end("cancelled", null);
                        context.runOnContext(_ -> response.reset());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    /** The local key stays valid while a member is deleted, and the rest of the export would just be empty. */
    private void requireAccount(Owner owner) {
        if (bus.ask(AccountApi.LIST, new StoreApi.ListAccounts()).await().accounts().stream()
                .noneMatch(one -> one.account().owner().equals(owner) && one.state() != AccountApi.State.DELETING)) {
            throw Fault.missing("account-unknown", "The account was deleted during the export.")
                    .exception();
        }
    }

    private static String explain(Throwable error) {
        if (error instanceof FaultException known) {
            return known.fault().detail();
        }
        LOG.log(Level.SEVERE, "event=export-failed", error);
        return FAILED.detail();
    }
}
