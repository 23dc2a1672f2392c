package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.tls.CachedClientCertificate;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestHome;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TlsPostgres;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both drivers against a PostgreSQL that accepts only TLS. */
@Tag("integrity")
class DatabaseTlsIT {
    private static final String ENCRYPTED = "select ssl from pg_stat_ssl where pid = pg_backend_pid()";
    private static Vertx vertx;
    private static TlsPostgres postgres;
    private static Path folder;

    @BeforeAll
    static void start() throws IOException, SQLException {
        folder = Files.createTempDirectory(TestHome.ofThisJvm(), "tls");
        postgres = new TlsPostgres(folder);
        vertx = Vertx.vertx();
        String convert = "cd \"$0\" && openssl pkcs8 -topk8 -nocrypt -in certified.key -outform DER -out certified.pk8"
                + " && openssl ec -in certified.key -out certified.sec1";
        assertTrue(Shell.run("sh", "-c", convert, folder.toString()).ok());
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
        postgres.close();
    }

    private static Database database(String url) {
        TestDatabase lake = postgres.database("lake");
        return Database.at(url.replace("NAME", lake.url())
                .replace("ADDRESS", lake.url().replace("localhost", "127.0.0.1"))
                .replace("CERTIFIED", "postgresql://certified@localhost:" + lake.port() + "/lake")
                .replace("DIR", folder.toString()));
    }

    private static Future<Boolean> reactive(Database database) {
        return database.pool(vertx, Purpose.LIVE, 1)
                .query(ENCRYPTED)
                .execute()
                .map(rows -> rows.iterator().next().getBoolean(0))
                .eventually(database::close);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NAME",
                "NAME?sslmode=allow",
                "ADDRESS?sslmode=require",
                "ADDRESS?ssl=true",
                "NAME?sslmode=require&channel_binding=require",
                "ADDRESS?sslmode=verify-ca&sslrootcert=DIR/localhost.crt",
                "NAME?sslmode=verify-full&sslrootcert=DIR/localhost.crt",
                "CERTIFIED?sslcert=DIR/certified.crt&sslkey=DIR/certified.key",
                "CERTIFIED?sslcert=DIR/certified.crt&sslkey=DIR/certified.pk8",
                "CERTIFIED?sslcert=DIR/certified.crt&sslkey=DIR/certified.sec1"
            })
    void everyKindOfConnectionIsEncrypted(String url) throws SQLException {
        Database database = database(url);
        assertEquals(true, database.writers(1).transaction(connection -> {
            try (var statement = connection.createStatement();
                    var rows = statement.executeQuery(ENCRYPTED)) {
                return rows.next() && rows.getBoolean(1);
            }
        }));
        var session = database.session(vertx, Purpose.LOCKS).await();
        assertTrue(session.isSSL());
        session.close().await();
        var subscriber = database.subscriber(vertx);
        subscriber.connect().await();
        assertTrue(subscriber.actualConnection().isSSL());
        subscriber.close().await();
        assertTrue(reactive(database).await());
    }

    @ParameterizedTest
    @CsvSource({
        "NAME?sslmode=disable, use sslmode=require",
        "NAME?sslmode=verify-full, is not trusted",
        "NAME?sslrootcert=system, is not trusted",
        "NAME?sslmode=verify-full&sslrootcert=DIR/certified.crt, is not trusted",
        "NAME?sslmode=verify-ca&sslrootcert=DIR/certified.crt, is not trusted",
        "NAME?sslmode=require&sslrootcert=DIR/certified.crt, is not trusted",
        "ADDRESS?sslmode=verify-full&sslrootcert=DIR/localhost.crt, not valid for the host name 127.0.0.1",
        "NAME?sslmode=verify-full&sslrootcert=DIR/absent.crt, absent.crt",
        "NAME?sslmode=verify-full&sslrootcert=DIR/localhost.key, must be PEM certificates",
        "CERTIFIED?sslmode=require, client certificate"
    })
    void bothDriversRefuseAndTheStartSaysWhy(String url, String advice) {
        Database database = database(url);
        String said = assertThrows(FaultException.class, database::openChecked)
                .fault()
                .detail();
        assertTrue(said.contains(advice), said);
        assertFalse(said.contains(postgres.database("lake").password()), said);
        assertFalse(reactive(database).otherwise(false).await());
    }

    @Test
    void aClientKeyIsLoadedOnceUntilItsFilesAreRenewed() throws Exception {
        Database database = database("CERTIFIED?sslmode=require&sslcert=DIR/renewed.crt&sslkey=DIR/renewed.key");
        var files = CachedClientCertificate.fromFiles(folder + "/renewed.crt", folder + "/renewed.key");
        renewFrom("localhost");
        var first = files.getKeyManagerFactory(vertx);
        assertSame(
                first,
                database.address()
                        .options()
                        .tls()
                        .reactive()
                        .getKeyCertOptions()
                        .getKeyManagerFactory(vertx));
        assertThrows(FaultException.class, database::openChecked);

        renewFrom("certified");
        assertNotSame(first, files.getKeyManagerFactory(vertx));
        database.openChecked().close();
        assertTrue(reactive(database).await());
    }

    private static void renewFrom(String name) throws IOException {
        for (String suffix : List.of(".crt", ".key")) {
            Files.write(folder.resolve("renewed" + suffix), Files.readAllBytes(folder.resolve(name + suffix)));
        }
    }

    @Test
    void aServerWithoutTlsIsUsedOnlyIfTheModeAllowsIt() throws SQLException {
        String url = TestServers.database().url();
        Database.at(url).openChecked().close();
        assertFalse(reactive(Database.at(url)).await());

        Database required = Database.at(url + "?sslmode=require");
        String said = assertThrows(FaultException.class, required::openChecked)
                .fault()
                .detail();
        assertTrue(said.contains("sslmode=require") && said.contains("SSL"), said);
        assertEquals(
                "refused", reactive(required).map("used").otherwise("refused").await());
    }
}
