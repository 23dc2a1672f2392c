package datapunk.lake.pg;

import io.vertx.pgclient.SslMode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.postgresql.ssl.WrappedFactory;

/**
 * Gives the JDBC driver the certificates and keys of {@link DatabaseTls}, so that both drivers accept the same files.
 * The driver creates it by name.
 */
public final class JdbcTlsFactory extends WrappedFactory {
    /** Set while the driver connects, if the server accepts TLS. The driver has no other way to tell. */
    static final ScopedValue<AtomicBoolean> IS_ACCEPTED = ScopedValue.newInstance();

    /** Called by the driver with the properties of the connection, once the server has accepted TLS. */
    public JdbcTlsFactory(Properties properties) throws Exception {
        if (IS_ACCEPTED.isBound()) {
            IS_ACCEPTED.get().set(true);
        }
        var tls = new DatabaseTls(
                SslMode.of(properties.getProperty("sslmode")),
                path(properties, "sslrootcert"),
                path(properties, "sslcert"),
                path(properties, "sslkey"));
        factory = tls.context().getSocketFactory();
    }

    /** Adds the properties that make the driver use this class. */
    static void configure(Properties properties, DatabaseTls tls) {
        properties.setProperty("sslfactory", JdbcTlsFactory.class.getName());
        tls.authorities().ifPresent(file -> properties.setProperty("sslrootcert", file.toString()));
        tls.certificate().ifPresent(file -> properties.setProperty("sslcert", file.toString()));
        tls.key().ifPresent(file -> properties.setProperty("sslkey", file.toString()));
    }

    private static Optional<Path> path(Properties properties, String name) {
        return Optional.ofNullable(properties.getProperty(name)).map(Path::of);
    }
}
