package datapunk.lake.objects.bucket;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How to reach the buckets of one provider.
 *
 * @param endpoint empty for the provider's own servers
 * @param region empty for the provider's default
 * @param authority PEM file of the certificate authority; empty for those that Java trusts
 * @param isFromSettings whether the settings have these values, and not a form; errors say where to correct them
 */
public record BucketAccess(
        Optional<URI> endpoint, Optional<String> region, Keys keys, Optional<Path> authority, boolean isFromSettings) {

    /** Access as the settings have it. */
    public BucketAccess(Optional<URI> endpoint, Optional<String> region, Keys keys, Optional<Path> authority) {
        this(endpoint, region, keys, authority, true);
    }

    /**
     * Reads the address of a server. {@code name} is that of its setting or field.
     *
     * @throws IllegalArgumentException with a message for the user, like the other methods that read a value
     */
    public static URI parseEndpoint(String name, String text) {
        String message = "Invalid " + name + (text.matches("[\\w:/.\\[\\]-]*") ? " \"" + text + "\"" : "")
                + ". Use the address of the server without credentials or bucket, such as https://s3.example.org:9000.";
        try {
            var uri = new URI(text);
            if (!text.matches("https?://[^/@?#]+(/[^?#]*)?") || uri.getHost() == null || uri.getPort() > 65_535) {
                throw new IllegalArgumentException(message);
            }
            return uri;
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Reads a region. */
    public static String parseRegion(String name, String text) {
        if (!text.matches("[A-Za-z0-9-]{1,63}")) {
            throw new IllegalArgumentException(
                    "Invalid " + name + " \"" + text + "\". Use a region such as eu-central-1.");
        }
        return text;
    }

    /** Reads an access key or a secret key. */
    public static String parseKey(String name, String text) {
        if (!text.matches("[ -~]+")) {
            throw new IllegalArgumentException(name
                    + (text.isEmpty()
                            ? " is missing."
                            : " contains a control or non-ASCII character. Copy the key again."));
        }
        return text;
    }

    /**
     * Credentials.
     *
     * @param sessionToken only of temporary ones
     */
    public record Keys(String access, String secret, Optional<String> sessionToken) {
        /** None of the values. */
        @Override
        public String toString() {
            return "Keys[…]";
        }
    }
}
