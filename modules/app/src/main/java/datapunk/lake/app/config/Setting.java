package datapunk.lake.app.config;

import datapunk.lake.edge.EdgeConfig.Limits;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Every setting of the lake except those of the cache, which the cache reads itself. */
public enum Setting {
    /** Folder of everything that the lake stores. */
    DATA("lake.data", "data"),
    /** Address to listen on. */
    HOST("lake.host", "127.0.0.1"),
    /** Port to listen on; 0 takes a free one. */
    PORT("lake.port", "8080"),
    /** Whether the API can be used without a token; only on a loopback address. */
    OPEN("lake.open", "false"),
    /** Address by which phones and browsers reach the lake. */
    URL("lake.url", ""),
    /** PEM file with the certificate and those of its issuers. */
    TLS_CERTIFICATE("lake.tls.certificate", ""),
    /** PEM file with the key of the certificate. */
    TLS_KEY("lake.tls.key", ""),
    /** Addresses and networks of the reverse proxies whose forwarded headers are believed. */
    PROXIES("lake.proxies", ""),
    /** Requests with one key. */
    LIMIT_KEY("lake.limit.key", Limits.KEY),
    /** Requests with valid keys from one address. */
    LIMIT_ADDRESS("lake.limit.address", Limits.ADDRESS),
    /** Wrong keys from one address. */
    LIMIT_WRONG("lake.limit.wrong", Limits.WRONG),
    /** Wrong passwords from one address. */
    LIMIT_PASSWORD_ADDRESS("lake.limit.password.address", Limits.PASSWORD_ADDRESS),
    /** Wrong passwords for one account name. */
    LIMIT_PASSWORD_NAME("lake.limit.password.name", Limits.PASSWORD_NAME),
    LIMIT_SHARE("lake.limit.share", Limits.SHARE),
    /** Issuer URL of the OpenID Connect provider; empty for none. */
    OIDC_ISSUER("lake.oidc.issuer", ""),
    /** The lake's client ID at that provider. */
    OIDC_CLIENT_ID("lake.oidc.client.id", ""),
    /** Its secret; empty for a public client. */
    OIDC_CLIENT_SECRET("lake.oidc.client.secret", ""),
    /** What the pages call the provider. */
    OIDC_NAME("lake.oidc.name", "OpenID Connect"),
    /** PEM file of an additional certificate authority for the provider. */
    OIDC_CA("lake.oidc.ca", ""),
    /** PostgreSQL to use instead of a private one. */
    DATABASE_URL("lake.database.url", ""),
    /** Number of connections for questions. */
    DATABASE_POOL("lake.database.pool", "8"),
    /** Memory for the results of requests, bytes; empty for a share of the heap. */
    RESULTS_BYTES("lake.results.bytes", ""),
    /** Redis to use instead of a private one. */
    REDIS_URL("lake.redis.url", ""),
    /** PEM file of the certificate authority of that Redis; empty for those that Java trusts. */
    REDIS_CA("lake.redis.ca", ""),
    /** PEM file of the client certificate for that Redis. */
    REDIS_CERTIFICATE("lake.redis.certificate", ""),
    /** PEM file of its key. */
    REDIS_KEY("lake.redis.key", ""),
    /** Largest upload, bytes. */
    UPLOAD_BYTES("lake.upload.bytes", "64g"),
    /** Bytes of uploaded files that each member may keep; 0 for no limit. */
    UPLOAD_QUOTA("lake.upload.quota", "0"),
    /** Whether uploaded files stay after their import, so that they can be read again. */
    KEEP_ORIGINALS("lake.originals.keep", "true"),
    /** Bucket or shared folder of uploaded files; empty for the data folder. */
    ORIGINALS_URL("lake.originals.url", ""),
    /** Server of {@code s3://} URLs; empty for Amazon's. */
    S3_ENDPOINT("lake.s3.endpoint", ""),
    /** Region of those buckets. */
    S3_REGION("lake.s3.region", ""),
    /** Access key for them. */
    S3_ACCESS_KEY("lake.s3.access.key", ""),
    /** Its secret. */
    S3_SECRET_KEY("lake.s3.secret.key", ""),
    /** PEM file of the certificate authority of that server; empty for those that Java trusts. */
    S3_CA("lake.s3.ca", ""),
    /** Server of {@code gs://} URLs; empty for Google's. */
    GS_ENDPOINT("lake.gs.endpoint", ""),
    /** HMAC access key for Google Cloud Storage. */
    GS_ACCESS_KEY("lake.gs.access.key", ""),
    /** Its secret. */
    GS_SECRET_KEY("lake.gs.secret.key", ""),
    /** Whether passwords, tokens and card numbers in imported text are masked. */
    MASK_SECRETS("lake.secrets.mask", "true"),
    /** Whether embeddings are computed and used for search. */
    SEARCH_MEANING("lake.search.meaning", "true"),
    /** Folder of the embedding model in {@code models}; empty for the built-in one. */
    SEARCH_MODEL("lake.search.model", ""),
    /** Folder or bucket URL of backups; empty for {@code backups} in the data folder. */
    BACKUP_FOLDER("lake.backup.folder", ""),
    /** Number of daily backups that are kept; 0 for no nightly backups. */
    BACKUP_KEEP("lake.backup.keep", "7"),
    /** Number of weekly backups that are kept before those. */
    BACKUP_WEEKS("lake.backup.weeks", "4"),
    /** Days between two verifications; 0 for none. */
    BACKUP_VERIFY_DAYS("lake.backup.verify.days", "30"),
    /** Folder of the archive for point-in-time recovery; empty for none. */
    RECOVERY_ARCHIVE("lake.recovery.archive", ""),
    /** Number of days that point-in-time recovery reaches back. */
    RECOVERY_DAYS("lake.recovery.days", "14"),
    /** Folder of this host's cluster configuration; empty for a single machine. */
    CLUSTER_FOLDER("lake.cluster.folder", ""),
    /** Port of the MQTT broker; empty for none. */
    MQTT_PORT("lake.mqtt.port", ""),
    /** Port of the MQTT broker with TLS; empty for none. */
    MQTT_TLS_PORT("lake.mqtt.tls.port", ""),
    /** Another broker to which the lake connects. */
    MQTT_CLIENT_URL("lake.mqtt.client.url", ""),
    /** What the lake takes in from it. */
    MQTT_CLIENT_TOPICS("lake.mqtt.client.topics", "owntracks/#"),
    /** What the lake is called there, and in Home Assistant. */
    MQTT_CLIENT_ID("lake.mqtt.client.id", "datapunk-lake"),
    /** PEM file of who has signed its certificate. */
    MQTT_CLIENT_CA("lake.mqtt.client.ca", ""),
    /** Beginning of the topics on which the lake publishes; empty for none. */
    MQTT_OUT("lake.mqtt.out", ""),
    /** Beginning of the topics at which Home Assistant looks for devices; empty for none. */
    MQTT_DISCOVERY("lake.mqtt.discovery", ""),
    /** Subscription of Google Pub/Sub that the lake pulls; empty for none. */
    PUBSUB_SUBSCRIPTION("lake.pubsub.subscription", ""),
    /** JSON key of a service account; empty for Google's default credentials. */
    PUBSUB_CREDENTIALS("lake.pubsub.credentials", ""),
    /** Server of Pub/Sub. */
    PUBSUB_ENDPOINT("lake.pubsub.endpoint", "https://pubsub.googleapis.com"),
    /** Log level: SEVERE, WARNING, INFO, FINE. */
    LOG_LEVEL("lake.log.level", "INFO"),
    /** Format of log lines: text or json. */
    LOG_FORMAT("lake.log.format", "text"),
    /** Size at which a log file is rotated. */
    LOG_FILE_BYTES("lake.log.file.bytes", "8m"),
    /** Number of log files that are kept. */
    LOG_FILES("lake.log.files", "4"),
    /** Whether HTTP routes, pools, the JVM and event loops are measured. */
    METRICS_DETAILED("lake.metrics.detailed", "true"),
    /** Whether requests and imports are traced. */
    TRACES("lake.traces", "true"),
    /** Duration from which a trace is kept for the Traces page. */
    TRACES_SLOW_MILLIS("lake.traces.slow.millis", "500"),
    /** OTLP/HTTP endpoint that traces are exported to; empty for none. */
    OTLP_URL("lake.traces.otlp.url", ""),
    /** Value of the Authorization header for that endpoint. */
    OTLP_SECRET("lake.traces.otlp.secret", ""),
    /** Percentage of traces that are exported. */
    OTLP_PERCENT("lake.traces.otlp.percent", "100"),
    /** URL that receives alerts as JSON; empty for none. */
    ALERTS_WEBHOOK_URL("lake.alerts.webhook.url", ""),
    /** Secret that signs those requests. */
    ALERTS_WEBHOOK_SECRET("lake.alerts.webhook.secret", ""),
    /** URL of the ntfy topic that receives alerts; empty for none. */
    ALERTS_NTFY_URL("lake.alerts.ntfy.url", ""),
    /** Access token for that topic. */
    ALERTS_NTFY_TOKEN("lake.alerts.ntfy.token", ""),
    /** URL of the SMTP server that sends alerts; empty for none. */
    ALERTS_EMAIL_SERVER("lake.alerts.email.server", ""),
    /** User name for that server. */
    ALERTS_EMAIL_USER("lake.alerts.email.user", ""),
    /** Its password. */
    ALERTS_EMAIL_PASSWORD("lake.alerts.email.password", ""),
    /** Recipients of alerts. */
    ALERTS_EMAIL_TO("lake.alerts.email.to", ""),
    /** Sender of alerts; empty for the first recipient. */
    ALERTS_EMAIL_FROM("lake.alerts.email.from", ""),
    /** PEM file of an additional certificate authority for the receivers of alerts. */
    ALERTS_CA("lake.alerts.ca", ""),
    /** PEM file of an additional certificate authority for other shards. */
    SHARDS_CA("lake.shards.ca", "");

    private final String key;
    private final String defaultValue;

    Setting(String key, String defaultValue) {
        this.key = key;
        this.defaultValue = defaultValue;
    }

    /** Name in configuration files. */
    public String key() {
        return key;
    }

    /** Value when the setting is absent. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Name of the environment variable. */
    public String variable() {
        return key.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** The setting with this key. */
    public static Optional<Setting> of(String key) {
        return Arrays.stream(values()).filter(s -> s.key.equals(key)).findFirst();
    }

    /** All keys. */
    public static List<String> keys() {
        return Arrays.stream(values()).map(Setting::key).toList();
    }
}
