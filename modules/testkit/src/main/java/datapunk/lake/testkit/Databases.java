package datapunk.lake.testkit;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Creates databases on one server, as copies of templates. */
final class Databases {
    private static final String POSTGIS = "lake_test_template";
    private static final String COPY_PREFIX =
            "lake_test_" + ProcessHandle.current().pid() + "_";

    private final TestDatabase admin;
    private final boolean external;
    private final AtomicInteger count = new AtomicInteger();
    private final Queue<String> made = new ConcurrentLinkedQueue<>();
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();

    /**
     * Uses a server and makes the template with PostGIS if it is not there.
     *
     * @param admin a database of a role that may create databases; nobody may be connected to the template
     * @param external whether the server outlives the run, so that a prepared template could become outdated
     */
    Databases(TestDatabase admin, boolean external) throws SQLException {
        this.admin = admin;
        this.external = external;
        ensureTemplate(POSTGIS, "template0 encoding 'UTF8'", database -> {
            database.execute("create extension postgis");
            // The other coordinate systems are half of the bytes of each copy.
            database.execute("delete from spatial_ref_sys where srid not in (3857, 4326)");
            database.execute("vacuum full spatial_ref_sys");
        });
    }

    /** Whether this JVM created the database for a test. */
    static boolean isCopy(TestDatabase database) {
        return database.name().startsWith(COPY_PREFIX);
    }

    /** A new database with only PostGIS. */
    TestDatabase fresh() throws SQLException {
        return copy(POSTGIS);
    }

    /** Copies the named template, which the first caller prepares. */
    TestDatabase copy(String name, Consumer<TestDatabase> prepare) throws SQLException {
        String template =
                POSTGIS + "_" + name + (external ? "_" + ProcessHandle.current().pid() : "");
        if (external && !made.contains(template)) {
            admin.execute("drop database if exists " + template + " with (force)");
            made.add(template);
        }
        if (!prepared.contains(template)) {
            ensureTemplate(template, POSTGIS, prepare);
            prepared.add(template);
        }
        return copy(template);
    }

    private TestDatabase copy(String template) throws SQLException {
        String name = COPY_PREFIX + count.incrementAndGet();
        try (Connection connection = admin.connect()) {
            create(connection, name, template);
        }
        made.add(name);
        return admin.named(name);
    }

    private static void create(Connection connection, String name, String template) throws SQLException {
        execute(connection, "drop database if exists " + name + " with (force)");
        execute(connection, "create database " + name + " template " + template + strategy(connection));
    }

    /** Copies files, which takes half the time of the way through the log that is usual since PostgreSQL 15. */
    private static String strategy(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseMajorVersion() < 15 ? "" : " strategy file_copy";
    }

    /** Drops all databases that it created, even with open connections. */
    void dropAll() throws SQLException {
        try (Connection connection = admin.connect()) {
            for (String name = made.poll(); name != null; name = made.poll()) {
                execute(connection, "drop database if exists " + name + " with (force)");
            }
        }
    }

    private static boolean exists(Connection connection, String name) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("select from pg_database where datname = '" + name + "'")) {
            return rows.next();
        }
    }

    /** Other JVMs wait meanwhile. The template gets its name last, so a killed JVM leaves no incomplete one. */
    private void ensureTemplate(String name, String base, Consumer<TestDatabase> prepare) throws SQLException {
        try (Connection connection = admin.connect()) {
            execute(connection, "select pg_advisory_lock(hashtext('" + name + "'))");
            if (!exists(connection, name)) {
                String making = name + "_making";
                create(connection, making, base);
                prepare.accept(admin.named(making));
                execute(connection, "alter database " + making + " rename to " + name);
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
