package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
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
