package datapunk.lake.testkit;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Address, user and password of a database for tests.
 *
 * @param password empty where none is needed
 */
public record TestDatabase(String host, int port, String name, String user, String password) {

    /** Reads `postgresql://user:password@host:port/name`. */
    static TestDatabase parse(String url) {
        URI uri = URI.create(url);
        if (uri.getHost() == null || uri.getUserInfo() == null || uri.getPath().length() < 2) {
            throw new IllegalArgumentException(
                    TestServers.DATABASE + " must look like postgresql://user:password@host:port/name");
        }
        String[] credentials = uri.getRawUserInfo().split(":", 2);
        return new TestDatabase(
                uri.getHost(),
                uri.getPort() < 0 ? 5432 : uri.getPort(),
                uri.getPath().substring(1),
                URLDecoder.decode(credentials[0], StandardCharsets.UTF_8),
                credentials.length > 1 ? URLDecoder.decode(credentials[1], StandardCharsets.UTF_8) : "");
    }

    /** `postgresql://user:password@host:port/name`. */
    public String url() {
        String secret = password.isEmpty() ? "" : ":" + URLEncoder.encode(password, StandardCharsets.UTF_8);
        return "postgresql://" + user + secret + "@" + host + ":" + port + "/" + name;
    }

    /** A new connection by the PostgreSQL driver; the caller closes it. */
    public Connection connect() throws SQLException {
        return connect(new Properties());
    }

    /** The same with these properties of the driver. */
    Connection connect(Properties properties) throws SQLException {
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        return DriverManager.getConnection("jdbc:postgresql://" + host + ":" + port + "/" + name, properties);
    }

    /** Runs SQL on a connection of its own. */
    public void execute(String sql) {
        try (Connection connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed on " + this + ": " + e.getMessage(), e);
        }
    }

    /** Returns the first value of a query as text. The query must leave no state in its session, which is reused. */
    public String queryText(String sql) {
        try {
            return QueryConnection.queryText(this, sql);
        } catch (SQLException e) {
            throw new IllegalStateException("A query failed on " + this + ": " + e.getMessage(), e);
        }
    }

    /** The same server and role, another database. */
    TestDatabase named(String other) {
        return new TestDatabase(host, port, other, user, password);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "postgresql://" + user + "@" + host + ":" + port + "/" + name;
    }
}
