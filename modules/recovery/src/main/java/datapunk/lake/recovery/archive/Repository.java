package datapunk.lake.recovery.archive;

import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Where the archive is stored. */
public sealed interface Repository {

    /** Its options in pgbackrest.conf. */
    Map<String, String> options();

    /** A folder, which all hosts of a cluster must share. */
    record Folder(Path path) implements Repository {
        @Override
        public Map<String, String> options() {
            return Map.of("repo1-path", path.toAbsolutePath().normalize().toString());
        }
    }

    /**
     * A bucket of an S3-compatible service.
     *
     * @param url {@code s3://bucket} or {@code s3://bucket/prefix}
     * @param endpoint {@code https://host} or {@code https://host:port}; empty for Amazon S3
     * @param authority a file with the CA certificate of the endpoint; empty for the system's
     */
    record Bucket(
            URI url,
            Optional<URI> endpoint,
            String region,
            String accessKey,
            String secretKey,
            Optional<Path> authority)
            implements Repository {
        public Bucket {
            if (!"s3".equals(url.getScheme()) || url.getHost() == null) {
                throw new IllegalArgumentException("Invalid archive \"" + url + "\". Use s3://BUCKET/PREFIX.");
            }
            if (endpoint.isPresent() && !endpoint.get().toString().matches("https://[^/@?#]+/?")) {
                throw new IllegalArgumentException("Invalid archive endpoint \"" + endpoint.get()
                        + "\". Use https://HOST or https://HOST:PORT; pgBackRest requires TLS.");
            }
        }

        @Override
        public Map<String, String> options() {
            String prefix = url.getPath().replaceAll("/+$", "");
            var options = new LinkedHashMap<String, String>();
            options.put("repo1-type", "s3");
            options.put("repo1-path", prefix.isEmpty() ? "/" : prefix);
            options.put("repo1-s3-bucket", url.getHost());
            options.put("repo1-s3-endpoint", endpoint.map(URI::getAuthority).orElse("s3." + region + ".amazonaws.com"));
            options.put("repo1-s3-uri-style", endpoint.isPresent() ? "path" : "host");
            options.put("repo1-s3-region", region);
            options.put("repo1-s3-key", accessKey);
            options.put("repo1-s3-key-secret", secretKey);
            authority.ifPresent(file -> options.put("repo1-storage-ca-file", file.toString()));
            return options;
        }

        /** Without the keys. */
        @Override
        public String toString() {
            return url.toString();
        }
    }
}
