package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.pgclient.SslMode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms and options of a database URL. */
class ConnectionOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "postgres://me:p%40ss@dawarich_db:5433/life, dawarich_db, 5433, p@ss",
        "jdbc:postgresql://my_db/life?user=me&password=a+b%26c, my_db, 5432, a b&c",
        "postgresql://db/life?user=me&password=a+b, db, 5432, a+b",
        "postgresql:///?host=db&port=6432&dbname=life&user=me, db, 6432, ''",
        "postgresql://me:x@[::1]:5433/life, [::1], 5433, x"
    })
    void readsTheFormsOfLibpqAndJdbc(String url, String host, int port, String password) {
        assertEquals(new DatabaseAddress(host, port, "life", "me", password), DatabaseAddress.parse(url));
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql://db, PREFER",
        "postgresql://db?ssl=true, REQUIRE",
        "jdbc:postgresql://db/life?ssl=true, VERIFY_FULL",
        "jdbc:postgresql://db/life?ssl=true&sslmode=require, REQUIRE",
        "postgresql://db?sslrootcert=system, VERIFY_FULL",
        "postgresql://db?sslmode=require&sslrootcert=ca.pem, VERIFY_CA"
    })
    void choosesTheModeAsTheOtherClientsDo(String url, SslMode mode) {
        assertEquals(mode, DatabaseAddress.parse(url).options().tls().mode());
    }

    @ParameterizedTest
    @CsvSource({
        "sslmode=verify_full, must be one of",
        "SSLMODE=require, security option",
        "ssmode=verify-full, security option",
        "application_name=x?sslmode=require, security option",
        "sslcrl=list.pem, sslcrl",
        "sslpassword=secret, sslpassword",
        "gssencmode=require, gssencmode",
        "require_auth=scram-sha-256, require_auth",
        "sslcert=me.crt, both sslcert and sslkey",
        "sslmode=require&sslmode=disable, two different values",
        "ssl=true&sslmode=disable, contradicts",
        "sslmode=require&sslrootcert=system, verify-full",
        "password=other, two different values",
        "'host=one,two', one TCP host"
    })
    void refusesWhatItCannotHonour(String query, String advice) {
        String said = assertThrows(
                        IllegalArgumentException.class,
                        () -> DatabaseAddress.parse("postgresql://me:secret@db/life?" + query))
                .getMessage();
        assertTrue(said.contains(advice), said);
        assertFalse(said.contains("secret"), said);
    }

    @Test
    void reportsOptionsWithoutEffect() {
        ConnectionOptions options = DatabaseAddress.parse(
                        "postgresql://db?connect_timeout=20&gssencmode=disable&sslrootcert=ca.pem&currentSchema=x")
                .options();
        assertEquals(20, options.connectSeconds());
        assertEquals(
                List.of(
                        "sslrootcert in lake.database.url has no effect with sslmode=prefer."
                                + " Use sslmode=verify-full to verify the server.",
                        "The option \"currentSchema\" in lake.database.url is not supported and has no effect."),
                options.notices());
    }
}
