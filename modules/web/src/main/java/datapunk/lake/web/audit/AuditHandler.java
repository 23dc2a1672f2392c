package datapunk.lake.web.audit;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.openapi.RouteNames;
import datapunk.lake.web.request.Params;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Records the successful requests that {@link AuditRules} lists, and downloads of lists. It follows the sign-in. */
public final class AuditHandler implements Handler<RoutingContext> {
    private static final Map<String, List<AuditRule>> RULES =
            AuditRules.ALL.stream().collect(Collectors.groupingBy(AuditRule::operation));

    private final Bus bus;

    /** Records over this bus. */
    public AuditHandler(Bus bus) {
        this.bus = bus;
    }

    @Override
    public void handle(RoutingContext ctx) {
        for (AuditRule rule : findRules(ctx)) {
            ctx.addHeadersEndHandler(_ -> record(ctx, rule));
        }
        ctx.next();
    }

    /** The path is normalised as the router does it, so that no other spelling of it goes unrecorded. */
    private static List<AuditRule> findRules(RoutingContext ctx) {
        HttpMethod method = ctx.request().method();
        if (!method.equals(HttpMethod.GET)) {
            return RULES.getOrDefault(RouteNames.of(method, ctx.normalizedPath()), List.of());
        }
        return new Params(ctx.queryParams())
                .text("format")
                .map(format -> format.toLowerCase(Locale.ROOT))
                .filter(format -> !format.equals("json"))
                .map(format -> describeDownload(RouteNames.of(method, ctx.normalizedPath()), format))
                .orElse(List.of());
    }

    /** {@code /api/export} records itself, because it is also reached by a link. */
    private static List<AuditRule> describeDownload(String operation, String format) {
        String file = operation.substring(operation.lastIndexOf('/') + 1) + "." + format;
        return operation.equals("GET /api/export")
                ? List.of()
                : List.of(AuditRule.on(operation, AuditAction.DATA_EXPORTED).withSubject(_ -> file));
    }

    private void record(RoutingContext ctx, AuditRule rule) {
        if (ctx.response().getStatusCode() / 100 != 2 || !rule.condition().test(ctx)) {
            return;
        }
        String subject = rule.subject().apply(ctx);
        Optional<Owner> member = rule.member().apply(ctx);
        if (member.isPresent()) {
            Audit.recordAbout(bus, ctx, member.get(), rule.action(), subject);
        } else {
            Audit.record(bus, ctx, Caller.of(ctx).owner(), rule.action(), subject);
        }
    }
}
