package datapunk.lake.testkit;

import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;

/**
 * A real PostGIS and a real Redis for tests: those in {@link #DATABASE} and {@link #REDIS}, else private ones, which
 * are started at first use, once per JVM, and stopped when it ends. The JVMs of one run share the PostGIS if
 * {@link #HOME} is set.
 */
public final class TestServers {
    /** Environment variable with the URL of a database whose role may create databases and extensions. */
    public static final String DATABASE = "LAKE_TEST_DATABASE";

    /** Environment variable with the URL of a Redis, `redis://host:port`. */
    public static final String REDIS = "LAKE_TEST_REDIS";

    /** Environment variable with the folder of the PostGIS that all JVMs of a run share. */
    public static final String HOME = "LAKE_TEST_HOME";

    /** Value of the first two variables in a run whose tests must not need a server. */
    private static final String NONE = "none";

    private TestServers() {}

    /** A fresh database with PostGIS and nothing else in it; dropped when the JVM ends. */
    public static TestDatabase database() {
        try {
            return Postgres.DATABASES.fresh();
        } catch (SQLException e) {
            throw new IllegalStateException("No fresh test database: " + e.getMessage(), e);
        }
    }

    /**
     * Copies a lake's database from a template, and gives it a new lake ID. It is dropped when the JVM ends.
     *
     * @param template a lower-case word that stands for what {@code prepare} does
     * @param prepare migrates and perhaps fills an empty database, once per run; it must close its connections
     */
    public static TestDatabase copyLake(String template, Consumer<TestDatabase> prepare) {
        try {
            TestDatabase copy = Postgres.DATABASES.copy(template, prepare);
            copy.execute("update lake set id = gen_random_uuid()");
            return copy;
        } catch (SQLException e) {
            throw new IllegalStateException("No copy of the template " + template + ": " + e.getMessage(), e);
        }
    }

    /** `redis://127.0.0.1:PORT`; the test is skipped where no Redis is installed. Keys of other tests may be in it. */
    public static String redisUrl() {
        Assumptions.assumeFalse(Redis.URL.isEmpty(), "no redis-server on this machine");
        return Redis.URL;
    }

    private static String given(String variable) {
        String value = System.getenv(variable);
        if (NONE.equals(value)) {
            throw new IllegalStateException(
                    "This run has no servers (./lake test --fast); the name of a test that needs one ends in IT");
        }
        return value == null ? "" : value;
    }

    /** Started when the first database is requested. */
    private static final class Postgres {
        /** Several lakes run at once, and each may open 60 connections. */
        private static final ServerSettings SETTINGS = new ServerSettings(false, 512L << 20, 300, 64);

        static final TestDatabase ADMIN = admin();
        static final Databases DATABASES = databases();

        private static TestDatabase admin() {
            if (!given(DATABASE).isEmpty()) {
                return TestDatabase.parse(given(DATABASE));
            }
            FastConnections.configureServer();
            String home = System.getenv(HOME);
            if (home != null) {
                var shared = PrivatePostgres.share(Path.of(home), SETTINGS);
                TestHome.atEnd("postgres", shared::close);
                return FastConnections.skipKeyStretching(TestDatabase.parse(shared.url()));
            }
            var server = PrivatePostgres.start(TestHome.ofThisJvm(), SETTINGS);
            TestHome.atEnd("postgres", server::stop);
            return FastConnections.skipKeyStretching(TestDatabase.parse(server.url()));
        }

        private static Databases databases() {
            try {
                var databases = new Databases(ADMIN, !given(DATABASE).isEmpty());
                if (!given(DATABASE).isEmpty() || System.getenv(HOME) != null) {
                    TestHome.atEnd("databases", databases::dropAll);
                }
                return databases;
            } catch (SQLException e) {
                throw new IllegalStateException("The test server " + ADMIN + " cannot be used: " + e.getMessage(), e);
            }
        }
    }

    /** Started when the first URL is requested; the URL is empty where no Redis is installed. */
    private static final class Redis {
        static final String URL = url();

        private static String url() {
            if (!given(REDIS).isEmpty()) {
                return given(REDIS);
            }
            var server = PrivateRedis.start(TestHome.ofThisJvm(), ServerSettings.forTests());
            server.ifPresent(running -> TestHome.atEnd("redis", running::stop));
            return server.map(PrivateRedis::url).orElse("");
        }
    }
}
