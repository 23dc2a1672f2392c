package datapunk.lake.objects.bucket;

import java.util.Locale;

/** The two kinds of bucket URL. Each has its own settings. */
public enum Provider {
    /** Amazon S3, or any compatible server. */
    S3("AWS"),
    /** Google Cloud Storage, through its S3-compatible XML API. */
    GS("GS");

    private final String variablePrefix;

    Provider(String variablePrefix) {
        this.variablePrefix = variablePrefix;
    }

    /** The scheme of its URLs. */
    public String scheme() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The standard environment variable of the access key. */
    public String accessKeyVariable() {
        return variablePrefix + "_ACCESS_KEY_ID";
    }

    /** The standard environment variable of the secret key. */
    public String secretKeyVariable() {
        return variablePrefix + "_SECRET_ACCESS_KEY";
    }

    /** The full name of one of its settings. */
    public String setting(String name) {
        return "lake." + scheme() + "." + name;
    }

    /** The settings of its credentials, for messages. */
    public String keySettings() {
        return setting("access.key") + " and " + setting("secret.key");
    }
}
