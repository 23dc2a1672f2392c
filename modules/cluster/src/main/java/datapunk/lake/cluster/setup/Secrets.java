package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;

/**
 * The {@code secrets} folder beside a cluster file: passwords, the CA certificate, and a certificate with its key.
 * The CA's own key exists only where {@code cluster init} ran.
 */
public record Secrets(Path folder) {
    /** What a password is for. Each is in a file of its own. */
    public enum Password {
        SUPERUSER,
        REPLICATION,
        REWIND,
        LAKE,
        PATRONI,
        REDIS,
        ARCHIVE;

        /** What a host without a database needs. */
        static final Set<Password> OF_CLIENTS = Set.of(LAKE, PATRONI, REDIS);

        String fileName() {
            return name().toLowerCase(Locale.ROOT) + ".password";
        }
    }

    /** The secrets beside the cluster file in this folder. */
    public static Secrets in(Path configuration) {
        return new Secrets(configuration.resolve("secrets"));
    }

    /** The certificate that all others are signed with. */
    public Path authority() {
        return folder.resolve("ca.pem");
    }

    /** This machine's certificate and key, in one file so that both change at once. */
    public Path identity() {
        return folder.resolve("host.pem");
    }

    /** The key that signs certificates. */
    public Path authorityKey() {
        return folder.resolve("ca.key");
    }

    /** Returns a secret that every host has, and that never reaches the database or a backup. */
    public Path findSharedSecret() {
        return folder.resolve(Password.PATRONI.fileName());
    }

    /** Reads a password. */
    public String password(Password which) {
        Path file = folder.resolve(which.fileName());
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new ClusterException(
                    "Cannot read " + file + ". Run the command where cluster init ran, or with sudo on a cluster host.",
                    e);
        }
    }

    /** Generates all secrets into this folder, which must be empty. */
    void generate(String cluster) throws IOException {
        var random = new SecureRandom();
        for (Password password : Password.values()) {
            byte[] bytes = new byte[24];
            random.nextBytes(bytes);
            SecretFile.writePrivately(
                    folder.resolve(password.fileName()), HexFormat.of().formatHex(bytes) + "\n");
        }
        CertificateAuthority.create(cluster, this);
    }
}
