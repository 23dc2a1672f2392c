package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.Repository;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The archive of a cluster, which is always encrypted because it is stored outside the hosts. */
public final class ClusterArchive {
    /** The name of pgBackRest's configuration in a host's folder. */
    public static final String FILE = "pgbackrest.conf";

    private ClusterArchive() {}

    /** A host's configuration; empty if the cluster has no archive. */
    public static Optional<ArchiveConfig> of(ClusterSpec spec, Host host, Layout layout, Secrets secrets) {
        Map<String, String> settings = spec.settings(host);
        String days = settings.getOrDefault("lake.recovery.days", "14");
        if (!days.matches("[1-9][0-9]{0,3}")) {
            throw new ClusterException("Invalid lake.recovery.days \"" + days + "\". Use a number of days.");
        }
        return spec.archive()
                .map(location -> new ArchiveConfig(
                        layout.configuration().resolve(FILE),
                        layout.postgresData(),
                        location.startsWith("/")
                                ? new Repository.Folder(Path.of(location))
                                : bucket(location, settings),
                        Optional.of(secrets.password(Password.ARCHIVE)),
                        Integer.parseInt(days)));
    }

    /** Refuses an archive that pgBackRest could never write to, because the WAL would fill the primary's disk. */
    static void check(ClusterSpec spec) {
        String url = spec.archive().orElse("");
        if (!url.startsWith("s3://")) {
            return;
        }
        String name = url.split("/", -1)[2];
        if (name.contains(".")) {
            throw new ClusterException("The archive's bucket \"" + name + "\" has a dot in its name. pgBackRest"
                    + " rejects such names, because TLS certificates do not cover them, so nothing would be archived."
                    + " Use a bucket without dots.");
        }
        if (!name.matches("[a-z0-9-]{2,62}[a-z0-9]")) {
            throw new ClusterException("Invalid bucket name \"" + name + "\" in the archive. Use 3 to 63 lower-case"
                    + " letters, digits and hyphens, ending in a letter or digit.");
        }
        try {
            spec.hosts(Role.DATABASE).forEach(host -> bucket(url, spec.settings(host)));
        } catch (IllegalArgumentException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Repository bucket(String url, Map<String, String> settings) {
        String accessKey = settings.get("lake.s3.access.key");
        String secretKey = settings.get("lake.s3.secret.key");
        if (accessKey == null || secretKey == null) {
            throw new ClusterException("The archive " + url
                    + " needs credentials. Add lake.s3.access.key and lake.s3.secret.key to \"settings\".");
        }
        return new Repository.Bucket(
                URI.create(url),
                Optional.ofNullable(settings.get("lake.s3.endpoint")).map(URI::create),
                settings.getOrDefault("lake.s3.region", "us-east-1"),
                accessKey,
                secretKey,
                Optional.ofNullable(settings.get("lake.s3.ca")).map(Path::of));
    }
}
