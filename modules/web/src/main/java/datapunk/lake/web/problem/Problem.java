package datapunk.lake.web.problem;

import datapunk.lake.bus.Fault;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * A problem document (RFC 9457).
 *
 * @param status HTTP status
 * @param code stable kebab-case code
 * @param detail a sentence that says what to do next
 * @param current see {@link Fault#current}
 */
public record Problem(int status, String code, String detail, String current) {
    /** Media type of a problem document. */
    public static final String MEDIA_TYPE = "application/problem+json";

    /** Codes whose status is not that of their category. */
    private static final Map<String, Integer> STATUS = Map.ofEntries(
            Map.entry("token-missing", 401),
            Map.entry("token-unknown", 401),
            Map.entry("key-missing", 401),
            Map.entry("key-unknown", 401),
            Map.entry("key-expired", 401),
            Map.entry("api-key-unknown", 401),
            Map.entry("api-key-expired", 401),
            Map.entry("account-disabled", 401),
            Map.entry("sign-in-failed", 401),
            Map.entry("identity-unknown", 401),
            Map.entry("share-password-needed", 401),
            Map.entry("sign-in-stale", 403),
            Map.entry("password-wrong", 403),
            Map.entry("password-needed", 409),
            Map.entry("second-factor-needed", 401),
            Map.entry("second-factor-required", 401),
            Map.entry("second-factor-wrong", 403),
            Map.entry("second-factor-used", 403),
            Map.entry("recovery-code-used", 403),
            Map.entry("second-factor-on", 409),
            Map.entry("second-factor-off", 409),
            Map.entry("second-factor-not-begun", 409),
            Map.entry("second-factor-key-missing", 409),
            Map.entry("second-factor-limited", 429),
            Map.entry("shard-key-unknown", 401),
            Map.entry("shard-key-forbidden", 403),
            Map.entry("api-key-forbidden", 403),
            Map.entry("local-key-needed", 403),
            Map.entry("owner-needed", 403),
            Map.entry("host-foreign", 403),
            Map.entry("https-needed", 403),
            Map.entry("address-forbidden", 403),
            Map.entry("origin-foreign", 403),
            Map.entry("media-link-invalid", 403),
            Map.entry("export-link-invalid", 403),
            Map.entry("method-unknown", 405),
            Map.entry("llm-not-allowed", 403),
            Map.entry("llm-not-set", 409),
            Map.entry("llm-changed", 409),
            Map.entry("llm-key-missing", 409),
            Map.entry("name-taken", 409),
            Map.entry("edit-conflict", 409),
            Map.entry("account-deleting", 409),
            Map.entry("identity-taken", 409),
            Map.entry("key-taken", 409),
            Map.entry("geofence-exists", 409),
            Map.entry("zone-is-home", 409),
            Map.entry("account-is-administrator", 409),
            Map.entry("lake-open", 409),
            Map.entry("not-sharded", 409),
            Map.entry("coordinator-needed", 409),
            Map.entry("shard-refused", 409),
            Map.entry("shard-has-accounts", 409),
            Map.entry("shard-in-strategy", 409),
            Map.entry("account-unplaced", 409),
            Map.entry("account-unavailable", 409),
            Map.entry("move-running", 409),
            Map.entry("move-switched", 409),
            Map.entry("originals-elsewhere", 409),
            Map.entry("residence-changed", 409),
            Map.entry("schema-differs", 409),
            Map.entry("server-files", 409),
            Map.entry("connection-exists", 409),
            Map.entry("connection-paused", 409),
            Map.entry("import-running", 409),
            Map.entry("import-not-running", 409),
            Map.entry("originals-missing", 409),
            Map.entry("backup-busy", 409),
            Map.entry("backup-none", 409),
            Map.entry("backup-place-configured", 409),
            Map.entry("index-busy", 409),
            Map.entry("index-required", 409),
            Map.entry("profile-running", 409),
            Map.entry("upload-offset", 409),
            Map.entry("upload-busy", 409),
            Map.entry("upload-incomplete", 409),
            Map.entry("share-expired", 410),
            Map.entry("length-missing", 411),
            Map.entry("upload-too-large", 413),
            Map.entry("upload-quota", 413),
            Map.entry("body-too-large", 413),
            Map.entry("too-many-records", 413),
            Map.entry("address-too-long", 414),
            Map.entry("media-type-unknown", 415),
            Map.entry("range-outside", 416),
            Map.entry("file-missing", 422),
            Map.entry("backup-encrypted", 422),
            Map.entry("backup-place-unusable", 422),
            Map.entry("idempotency-key-reused", 422),
            Map.entry("media-damaged", 422),
            Map.entry("media-position-kept", 422),
            Map.entry("media-timeout", 422),
            Map.entry("media-too-large", 422),
            Map.entry("media-too-long", 422),
            Map.entry("media-tool-missing", 422),
            Map.entry("media-unsupported", 422),
            Map.entry("map-unusable", 422),
            Map.entry("question-unanswered", 422),
            Map.entry("tile-server-wrong", 422),
            Map.entry("upload-damaged", 422),
            Map.entry("upload-size", 422),
            Map.entry("region-setting-wrong", 422),
            Map.entry("upgrade-needed", 426),
            Map.entry("media-busy", 429),
            Map.entry("rate-limited", 429),
            Map.entry("too-many-imports", 429),
            Map.entry("immich-failed", 502),
            Map.entry("host-unknown", 502),
            Map.entry("server-failed", 502),
            Map.entry("server-unreachable", 502),
            Map.entry("tls-failed", 502),
            Map.entry("oidc-failed", 502),
            Map.entry("tile-server-failed", 502),
            Map.entry("disk-full", 507));

    /** A problem that is no conflict. */
    public Problem(int status, String code, String detail) {
        this(status, code, detail, "");
    }

    /** The problem document of a fault. */
    public static Problem of(Fault fault) {
        Integer known = STATUS.get(fault.code());
        int status = known != null
                ? known
                : switch (fault.category()) {
                    case USER -> 400;
                    case MISSING -> 404;
                    case LAKE -> 500;
                    case CAPACITY, OUTSIDE -> 503;
                };
        return new Problem(status, fault.code(), fault.detail(), fault.current());
    }

    /** Whether the same request may succeed a little later. */
    public boolean isRetryable() {
        return status == 503;
    }

    /** The document as JSON. */
    public JsonObject json() {
        JsonObject json = new JsonObject()
                .put("type", "about:blank")
                .put("title", HttpResponseStatus.valueOf(status).reasonPhrase())
                .put("status", status)
                .put("code", code)
                .put("detail", detail);
        return current.isEmpty() ? json : json.put("current", new JsonObject(current));
    }
}
