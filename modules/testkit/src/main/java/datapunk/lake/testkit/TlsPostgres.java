package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;

/**
 * A PostgreSQL that accepts only TLS. Its certificate is for the name {@code localhost} and not for 127.0.0.1. The
 * superuser {@link #CERTIFIED} has no password and needs the client certificate.
 */
public final class TlsPostgres implements AutoCloseable {
    /** The role that signs in with {@link #client}. */
    public static final String CERTIFIED = "certified";

    private final PrivatePostgres postgres;
    private final SelfSigned server;
    private final SelfSigned client;

    /** Starts it with its files in this folder. */
    public TlsPostgres(Path folder) throws IOException, SQLException {
        server = certificate(folder, "localhost");
        client = certificate(folder, CERTIFIED);
        try (var plain = PrivatePostgres.start(folder, ServerSettings.forTests());
                var connection = database(plain, "postgres").connect();
                var statement = connection.createStatement()) {
            statement.execute("create role " + CERTIFIED + " superuser login");
            statement.execute("alter system set ssl = on");
            statement.execute("alter system set ssl_ca_file = 'root.crt'");
        }
        Path data = PrivatePostgres.folderOf(folder).resolve("data");
        install(server.certificate(), data.resolve("server.crt"));
        install(server.key(), data.resolve("server.key"));
        install(client.certificate(), data.resolve("root.crt"));
        Files.writeString(
                data.resolve("pg_hba.conf"),
                "hostssl all " + CERTIFIED + " 127.0.0.1/32 cert\nhostssl all all 127.0.0.1/32 scram-sha-256\n");
        postgres = PrivatePostgres.start(folder, ServerSettings.forTests());
    }

    /** Writes a self-signed certificate that is valid for this name only. */
    public static SelfSigned certificate(Path folder, String name) {
        var made = new SelfSigned(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
        String request = "openssl req -x509 -nodes -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256"
                + " -subj /CN=$0 -addext subjectAltName=DNS:$0 -out \"$1\" -keyout \"$2\"";
        Shell.Result result = Shell.run(List.of(
                "sh",
                "-c",
                request,
                name,
                made.certificate().toString(),
                made.key().toString()));
        assertTrue(result.ok(), result::output);
        return made;
    }

    private static void install(Path from, Path to) throws IOException {
        Files.copy(from, to);
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rw-------"));
        Files.setOwner(to, Files.getOwner(to.resolveSibling("PG_VERSION")));
    }

    private static TestDatabase database(PrivatePostgres postgres, String name) {
        return new TestDatabase("localhost", postgres.port(), name, postgres.user(), postgres.password());
    }

    /** One of its databases, for the superuser with a password; {@code lake} exists and has PostGIS. */
    public TestDatabase database(String name) {
        return database(postgres, name);
    }

    /** Its certificate. */
    public SelfSigned server() {
        return server;
    }

    /** The certificate of {@link #CERTIFIED}. */
    public SelfSigned client() {
        return client;
    }

    @Override
    public void close() {
        postgres.stop();
    }
}
