package datapunk.lake.web.audit;

import static datapunk.lake.web.audit.AuditRule.on;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.connections.ConnectionRoutes;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.Params;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/** The operations that are recorded from their request alone. Routes that know more record their own entries. */
final class AuditRules {
    static final List<AuditRule> ALL = List.of(
            on("DELETE /api/session", AuditAction.SIGN_OUT)
                    .when(ctx -> Caller.of(ctx).secretHash().isPresent()),
            on("DELETE /api/sessions", AuditAction.ALL_SESSIONS_ENDED),
            on("DELETE /api/sessions/{id}", AuditAction.SESSION_ENDED),
            on("POST /api/session/code", AuditAction.SIGN_IN_LINK_CREATED),
            on("POST /api/live/devices", AuditAction.DEVICE_ADDED).withSubject(field("name")),
            on("POST /api/live/devices/{id}/key", AuditAction.DEVICE_KEY_REPLACED)
                    .withSubject(path("id")),
            on("DELETE /api/live/devices/{id}/key", AuditAction.DEVICE_KEY_REVOKED)
                    .withSubject(path("id")),
            on("POST /api/webhooks", AuditAction.WEBHOOK_ADDED).withSubject(AuditRules::readHost),
            on("DELETE /api/webhooks/{id}", AuditAction.WEBHOOK_REMOVED),
            on("POST /api/connections", AuditAction.CONNECTION_ADDED).withSubject(field("kind")),
            on("PUT /api/connections/{id}", AuditAction.CONNECTION_CHANGED).withSubject(path("id")),
            on("DELETE /api/connections/{id}", AuditAction.CONNECTION_REMOVED)
                    .when(ConnectionRoutes::keepsData)
                    .withSubject(path("id")),
            on("DELETE /api/connections/{id}", AuditAction.CONNECTION_DATA_REMOVED)
                    .when(Predicate.not(ConnectionRoutes::keepsData))
                    .withSubject(path("id")),
            on("PUT /api/family", AuditAction.FAMILY_JOINED).when(isTrue("sharing")),
            on("PUT /api/family", AuditAction.FAMILY_LEFT)
                    .when(isTrue("sharing").negate()),
            on("PUT /api/street-labels", AuditAction.STREET_LOOKUPS_ALLOWED)
                    .when(isEmpty("tileServer").negate())
                    .withSubject(field("tileServer")),
            on("PUT /api/street-labels", AuditAction.STREET_LOOKUPS_STOPPED).when(isEmpty("tileServer")),
            on("PUT /api/ask/consent", AuditAction.LLM_ALLOWED).withSubject(AuditRules::readHost),
            on("DELETE /api/ask/consent", AuditAction.LLM_DENIED),
            on("PUT /api/ask/model", AuditAction.LLM_SET).withSubject(AuditRules::readHost),
            on("DELETE /api/ask/model", AuditAction.LLM_REMOVED),
            on("POST /api/privacy-zones", AuditAction.PRIVACY_ZONE_ADDED),
            on("PATCH /api/privacy-zones/{id}", AuditAction.PRIVACY_ZONE_CHANGED),
            on("DELETE /api/privacy-zones/{id}", AuditAction.PRIVACY_ZONE_DELETED),
            on("POST /api/items/delete", AuditAction.ITEMS_DELETED)
                    .when(isTrue("dryRun").negate())
                    .withSubject(AuditRules::countIds),
            on("DELETE /api/imports/{id}", AuditAction.IMPORT_UNDONE).withSubject(path("id")),
            on("DELETE /api/imports/{id}/kinds/{kind}", AuditAction.KIND_REMOVED)
                    .withSubject(path("kind")),
            on("DELETE /api/kinds/{kind}", AuditAction.KIND_REMOVED).withSubject(path("kind")),
            on("DELETE /api/live/devices/{id}", AuditAction.DEVICE_REMOVED).withSubject(path("id")),
            on("DELETE /api/live/devices/{id}/journals/{day}", AuditAction.DEVICE_DAY_DELETED)
                    .withSubject(path("id")),
            on("DELETE /api/geofences/{id}", AuditAction.GEOFENCE_DELETED),
            on("POST /api/accounts/{id}/invitation", AuditAction.ACCOUNT_INVITED)
                    .withMember(path("id")),
            on("POST /api/accounts/{id}/reset", AuditAction.ACCOUNT_RESET).withMember(path("id")),
            on("POST /api/accounts/{id}/disable", AuditAction.ACCOUNT_DISABLED).withMember(path("id")),
            on("POST /api/accounts/{id}/enable", AuditAction.ACCOUNT_ENABLED).withMember(path("id")),
            on("POST /api/accounts/{id}/delete", AuditAction.ACCOUNT_DELETED).withMember(path("id")),
            on("POST /api/shards", AuditAction.SHARD_ADDED).withSubject(field("name")),
            on("DELETE /api/shards/{name}", AuditAction.SHARD_REMOVED).withSubject(path("name")),
            on("POST /api/shards/key", AuditAction.SHARD_KEY_CREATED),
            on("PUT /api/shards/strategy", AuditAction.SHARD_STRATEGY_CHANGED).withSubject(field("kind")),
            on("POST /api/shards/moves", AuditAction.MOVES_QUEUED)
                    .withSubject(field("shard"))
                    .withMember(field("account")),
            on("DELETE /api/shards/moves", AuditAction.MOVES_ABORTED),
            on("DELETE /api/shards/moves/{id}", AuditAction.MOVES_ABORTED),
            on("POST /api/indexes/jobs", AuditAction.INDEX_JOB_STARTED).withSubject(field("action")),
            on("DELETE /api/indexes/jobs/{id}", AuditAction.INDEX_JOB_CANCELLED),
            on("PUT /api/alerts/{id}/mute", AuditAction.ALERT_MUTED),
            on("DELETE /api/alerts/{id}/mute", AuditAction.ALERT_UNMUTED),
            on("PATCH /api/alerts/rules/{rule}", AuditAction.ALERT_RULE_CHANGED).withSubject(path("rule")),
            on("PATCH /api/cache/regions/{name}", AuditAction.CACHE_CHANGED).withSubject(path("name")),
            on("PATCH /api/cache/warmer", AuditAction.CACHE_CHANGED),
            on("PUT /api/search/model", AuditAction.MODEL_CHOSEN).withSubject(field("name")),
            on("DELETE /api/search/models/{name}", AuditAction.MODEL_REMOVED).withSubject(path("name")),
            on("POST /api/search/models/{name}/download", AuditAction.MODEL_DOWNLOAD_STARTED)
                    .withSubject(path("name")),
            on("DELETE /api/search/models/{name}/download", AuditAction.MODEL_DOWNLOAD_CANCELLED)
                    .withSubject(path("name")),
            on("PUT /api/log-level", AuditAction.LOG_LEVEL_CHANGED).withSubject(field("level")),
            on("POST /api/profile", AuditAction.PROFILE_RECORDED),
            on("POST /api/maps", AuditAction.MAP_ADDED),
            on("DELETE /api/maps/{name}", AuditAction.MAP_DELETED).withSubject(path("name")),
            on("PUT /api/tile-server", AuditAction.TILE_SERVER_SET).withSubject(AuditRules::readHost),
            on("DELETE /api/tile-server", AuditAction.TILE_SERVER_REMOVED),
            on("PUT /api/immich", AuditAction.IMMICH_CONNECTED).withSubject(AuditRules::readHost),
            on("DELETE /api/immich", AuditAction.IMMICH_DISCONNECTED),
            on("PATCH /api/immich", AuditAction.IMMICH_SEARCH_ENABLED).when(isTrue("smartSearch")),
            on("PATCH /api/immich", AuditAction.IMMICH_SEARCH_DISABLED)
                    .when(isTrue("smartSearch").negate()),
            on("PUT /api/backups/disk", AuditAction.BACKUP_DISK_CHOSEN),
            on("PUT /api/backups/bucket", AuditAction.BACKUP_BUCKET_CHOSEN).withSubject(AuditRules::readHost),
            on("POST /api/backups/decline", AuditAction.BACKUP_PLACE_DECLINED),
            on("PATCH /api/backups/folders", AuditAction.BACKUP_FOLDER_EXCLUDED).when(isTrue("excluded")),
            on("PATCH /api/backups/folders", AuditAction.BACKUP_FOLDER_INCLUDED)
                    .when(isTrue("excluded").negate()),
            on("POST /api/backups/jobs", AuditAction.BACKUP_JOB_STARTED).withSubject(field("job")),
            on("POST /api/backups/key", AuditAction.RECOVERY_KEY_SHOWN),
            on("POST /api/backups/key/confirm", AuditAction.RECOVERY_KEY_CONFIRMED),
            on("POST /api/folders", AuditAction.FOLDER_WATCHED),
            on("DELETE /api/folders", AuditAction.FOLDER_UNWATCHED));

    private AuditRules() {}

    private static Function<RoutingContext, String> path(String name) {
        return ctx -> Params.path(ctx, name);
    }

    private static Function<RoutingContext, String> field(String name) {
        return ctx -> Objects.toString(BodyFields.read(ctx).json().getValue(name), "");
    }

    private static Predicate<RoutingContext> isTrue(String name) {
        return ctx -> Boolean.TRUE.equals(BodyFields.read(ctx).json().getValue(name));
    }

    private static Predicate<RoutingContext> isEmpty(String name) {
        return ctx -> field(name).apply(ctx).isEmpty();
    }

    private static String countIds(RoutingContext ctx) {
        return Integer.toString(BodyFields.read(ctx).json().getJsonArray("ids").size());
    }

    /** Any other part of a URL can hold a secret. The braces are a tile server's placeholders. */
    private static String readHost(RoutingContext ctx) {
        try {
            return Objects.toString(new URI(field("url").apply(ctx).strip().replaceAll("[{}]", "")).getHost(), "");
        } catch (URISyntaxException | FaultException _) { // The route of webhooks also accepts invalid UTF-8.
            return "";
        }
    }
}
