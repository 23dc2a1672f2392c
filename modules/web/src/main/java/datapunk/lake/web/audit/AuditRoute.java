package datapunk.lake.web.audit;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.audit.AuditAction.Category;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditApi.AuditEntries;
import datapunk.lake.bus.store.audit.AuditApi.AuditEntry;
import datapunk.lake.bus.store.audit.AuditApi.Position;
import datapunk.lake.bus.store.audit.AuditCode;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the caller's own audit log. */
public record AuditRoute(Bus bus) {
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 1000;
    private static final Pattern CURSOR =
            Pattern.compile("(\\d{1,17})\\.([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");

    /** Adds the route. */
    public void add(Router router) {
        router.get("/api/audit").handler(this::list);
    }

    private void list(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var request = new AuditApi.ListEntries(
                Caller.of(ctx).owner(),
                params.text("category").map(AuditRoute::parseCategory),
                params.text("after").map(AuditRoute::parseCursor),
                params.integer("limit", DEFAULT_PAGE, 1, MAX_PAGE));
        Responses.reply(ctx, bus.ask(AuditApi.LIST, request).map(AuditRoute::toJson));
    }

    private static Category parseCategory(String code) {
        String codes = Stream.of(Category.values()).map(Category::code).collect(Collectors.joining(", "));
        return AuditCode.find(Category.values(), code)
                .orElseThrow(() -> Params.malformed("category", "must be one of " + codes + "."));
    }

    private static Position parseCursor(String text) {
        Matcher parts = CURSOR.matcher(text);
        if (!parts.matches()) {
            throw Params.malformed("after", "must be the value of \"next\" from the previous page.");
        }
        return new Position(
                Instant.EPOCH.plus(Long.parseLong(parts.group(1)), ChronoUnit.MICROS), UUID.fromString(parts.group(2)));
    }

    private static String formatCursor(Position position) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, position.time()) + "." + position.id();
    }

    private static JsonObject toJson(AuditEntries page) {
        return new JsonObject()
                .put("entries", page.entries().stream().map(AuditRoute::toJson).toList())
                .put(
                        "next",
                        page.hasMore() ? formatCursor(page.entries().getLast().position()) : null);
    }

    private static JsonObject toJson(AuditEntry entry) {
        AuditEvent event = entry.event();
        return new JsonObject()
                .put("id", entry.position().id().toString())
                .put(
                        "time",
                        entry.position().time().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("action", event.action().code())
                .put("category", event.action().category().code())
                .put("actor", event.origin().actor().code())
                .put("address", toNullable(event.origin().address()))
                .put("browser", toNullable(event.origin().browser()))
                .put("subject", toNullable(event.subject()))
                .put(
                        "member",
                        event.member()
                                .map(member -> JsonObject.of(
                                        "id",
                                        member.shard(),
                                        "name",
                                        entry.memberName().orElse(null)))
                                .orElse(null))
                .put("count", entry.count());
    }

    private static @Nullable String toNullable(String text) {
        return text.isEmpty() ? null : text;
    }
}
