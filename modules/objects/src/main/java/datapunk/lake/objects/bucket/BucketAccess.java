package datapunk.lake.objects.bucket;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How to reach the buckets of one provider.
 *
 * @param endpoint empty for the provider's own servers
 * @param region empty for the provider's default
 * @param authority PEM file of the certificate authority; empty for those that Java trusts
 */
public record BucketAccess(Optional<URI> endpoint, Optional<String> region, Keys keys, Optional<Path> authority) {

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
