package datapunk.lake.objects.bucket;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An object or a prefix in a bucket, such as {@code s3://bucket/exports/takeout.zip}. As in the providers' own tools, the
 * key is literal: there is no percent-decoding and there are no wildcards.
 *
 * @param key empty for the whole bucket
 */
public record BucketUrl(Provider provider, String bucket, String key) {
    private static final Pattern ANY_URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+://");
    private static final Pattern BUCKET = Pattern.compile("[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]");

    /** Whether a text is meant as a URL of any scheme, and not as a path. */
    public static boolean isUrl(String text) {
        return ANY_URL.matcher(text).lookingAt();
    }

    /**
     * Reads a URL.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static BucketUrl parse(String text) {
        int colon = text.indexOf("://");
        String scheme = colon < 0 ? "" : text.substring(0, colon).toLowerCase(Locale.ROOT);
        Provider provider = switch (scheme) {
            case "s3" -> Provider.S3;
            case "gs" -> Provider.GS;
            default ->
                throw new IllegalArgumentException(
                        "Unsupported URL scheme \"" + scheme + "\". Use s3://BUCKET/KEY or gs://BUCKET/KEY.");
        };
        String[] parts = text.substring(colon + "://".length()).split("/", 2);
        if (parts[0].contains("@") || parts[0].contains(":")) {
            throw new IllegalArgumentException("A bucket URL cannot contain credentials or a port. Use " + scheme
                    + "://BUCKET/KEY, and the settings " + provider.setting("endpoint") + ", "
                    + provider.keySettings() + ".");
        }
        if (!BUCKET.matcher(parts[0]).matches()) {
            throw new IllegalArgumentException("Invalid bucket name \"" + parts[0].replaceAll("\\p{Cc}", "?")
                    + "\". Use at least 3 lower-case letters, digits, dots, hyphens or underscores.");
        }
        return new BucketUrl(provider, parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** The whole bucket. */
    public BucketUrl root() {
        return new BucketUrl(provider, bucket, "");
    }

    /** The key as a folder: empty, or ending in a slash. */
    public String prefix() {
        return key.isEmpty() || key.endsWith("/") ? key : key + "/";
    }

    /** The URL of something below this prefix. */
    public BucketUrl resolve(String below) {
        return new BucketUrl(provider, bucket, prefix() + below);
    }

    /** The URL without a final slash. */
    public BucketUrl trimmed() {
        return new BucketUrl(provider, bucket, key.endsWith("/") ? key.substring(0, key.length() - 1) : key);
    }

    /** The last part of the key, or the name of the bucket. */
    public String name() {
        String whole = trimmed().key;
        return whole.isEmpty() ? bucket : whole.substring(whole.lastIndexOf('/') + 1);
    }

    /** The prefix in which this is. */
    public BucketUrl parent() {
        String whole = trimmed().key;
        return new BucketUrl(provider, bucket, whole.substring(0, Math.max(0, whole.lastIndexOf('/'))));
    }

    @Override
    public String toString() {
        return provider.scheme() + "://" + bucket + (key.isEmpty() ? "" : "/" + key);
    }
}
