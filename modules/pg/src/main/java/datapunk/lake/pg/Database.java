package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.pgclient.ChannelBinding;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.SslMode;
import io.vertx.pgclient.pubsub.PgSubscriber;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.SqlConnectOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.postgresql.PGConnection;

/**
 * The one source of connections to the lake's database. It applies the URL's options and TLS to the reactive client and
 * to JDBC alike, and owns the pools. Nothing connects before it is used. Thread-safe.
 */
public final class Database {
    /** A plan made while the tables of a new lake are empty would read them whole for each file later. */
    private static final String PLAN_EACH_TIME = "set plan_cache_mode = force_custom_plan";

    /** The pool has no other way to discard a connection that it is still opening. */
    private static final String DISCONNECT = "select pg_terminate_backend(pg_backend_pid())";

    private static final int POOLER_PROBES = 3;
    private static final int CLOSE_SECONDS = 2;
    private static final int CLOSE_ATTEMPTS = 3;

    private final DatabaseAddress address;
    private final String admission;
    private final WriteGate gate = new WriteGate();
    private final SessionLocks locks = new SessionLocks(this);
    private final List<Pool> pools = new CopyOnWriteArrayList<>();
    private final List<Writes> statements = new CopyOnWriteArrayList<>();
    private final List<WriteConnections> writers = new CopyOnWriteArrayList<>();

    /**
     * Whether the server declined TLS the last time, with sslmode=prefer. Then the reactive client does not ask,
     * because it leaves the declined connection open.
     */
    private final AtomicBoolean withoutTls;

    /** The database at this address. */
    public Database(DatabaseAddress address) {
        this(address, "", new AtomicBoolean());
    }

    private Database(DatabaseAddress address, String admission, AtomicBoolean withoutTls) {
        this.withoutTls = withoutTls;
        this.address = address;
        this.admission = admission;
    }

    /** The same database with its own pools, whose new connections are used only after this statement succeeds. */
    public Database admitting(String statement) {
        return new Database(address, statement + ";\n", withoutTls);
    }

    /** The database at this URL; see {@link DatabaseAddress#parse}. */
    public static Database at(String url) {
        return new Database(DatabaseAddress.parse(url));
    }

    /** Its address and options. */
    public DatabaseAddress address() {
        return address;
    }

    /** The gate that all writes pass. */
    public WriteGate gate() {
        return gate;
    }

    /** Its named locks. */
    public SessionLocks locks() {
        return locks;
    }

    /** A new pool for single statements that write. */
    public Writes writes(Vertx vertx, Purpose purpose, int size) {
        var writes = new Writes(pool(vertx, purpose, size), gate);
        statements.add(writes);
        return writes;
    }

    /** A new pool of reactive connections. */
    public Pool pool(Vertx vertx, Purpose purpose, int size) {
        Pool pool = PgBuilder.pool()
                .with(new PoolOptions()
                        .setName(purpose.name().toLowerCase(Locale.ROOT))
                        .setMaxSize(size)
                        .setConnectionTimeout(0)
                        .setMaxWaitQueueSize(purpose.queueSize()))
                .with(new NetClientOptions()
                        .setTcpKeepAlive(true)
                        .setConnectTimeout(address.options().connectSeconds() * 1000))
                .connectingTo(() -> Future.<SqlConnectOptions>future(options -> options.complete(options(purpose))))
                .withConnectHandler(fresh -> MessageFramer.install(fresh)
                        .query(admission + purpose.sessionSettings())
                        .execute()
                        .onComplete(
                                _ -> fresh.close(), _ -> fresh.query(DISCONNECT).execute()))
                .using(vertx)
                .build();
        pools.add(pool);
        return pool;
    }

    /** A reactive connection outside the pools, for session locks. The caller closes it. */
    public Future<PgConnection> session(Vertx vertx, Purpose purpose) {
        return Future.<PgConnectOptions>future(options -> options.complete(options(purpose)))
                .compose(options -> PgConnection.connect(vertx, options))
                .compose(fresh -> fresh.query(admission + purpose.sessionSettings())
                        .execute()
                        .onFailure(_ -> fresh.close())
                        .map(fresh));
    }

    /** A listener for notifications, not yet connected. The caller closes it. */
    public PgSubscriber subscriber(Vertx vertx) {
        return PgSubscriber.subscriber(vertx, options(Purpose.CHANGE_LOG));
    }

    private PgConnectOptions options(Purpose purpose) {
        ConnectionOptions given = address.options();
        return new PgConnectOptions()
                .setHost(address.bareHost())
                .setPort(address.port())
                .setDatabase(address.database())
                .setUser(address.user())
                .setPassword(address.password())
                .setSslMode(withoutTls.get() ? SslMode.DISABLE : given.tls().mode())
                .setSslOptions(given.tls().reactive())
                .setChannelBinding(ChannelBinding.valueOf(given.channelBinding().toUpperCase(Locale.ROOT)))
                .setCachePreparedStatements(true)
                .setPreparedStatementCacheSqlFilter(_ -> true)
                .setProperties(new HashMap<>(Map.of(
                        "application_name", purpose.applicationName(), "client_encoding", "utf8", "DateStyle", "ISO")))
                .setReconnectAttempts(2)
                .setReconnectInterval(200);
    }

    /** A new pool of at most {@code size} JDBC connections. */
    public WriteConnections writers(int size) {
        var pool = new WriteConnections(this, size);
        writers.add(pool);
        return pool;
    }

    /** A JDBC connection outside the pools, with autocommit off. The caller closes it. Blocks. */
    public Connection open() throws SQLException {
        Connection connection = connect();
        try (var statement = connection.createStatement()) {
            statement.execute(admission + Quorum.SEND_WARNINGS + "; " + PLAN_EACH_TIME);
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection connect() throws SQLException {
        var isTlsAccepted = new AtomicBoolean();
        Connection connection =
                ScopedValue.where(JdbcTlsFactory.IS_ACCEPTED, isTlsAccepted).call(this::connectDriver);
        withoutTls.set(address.options().tls().mode() == SslMode.PREFER && !isTlsAccepted.get());
        return connection;
    }

    private Connection connectDriver() throws SQLException {
        var properties = new Properties();
        properties.setProperty("user", address.user());
        properties.setProperty("password", address.password());
        properties.setProperty("ApplicationName", "lake-writer");
        properties.setProperty("logServerErrorDetail", "false"); // the detail quotes rows
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty(
                "connectTimeout", Integer.toString(address.options().connectSeconds()));
        properties.setProperty("channelBinding", address.options().channelBinding());
        JdbcTlsFactory.configure(properties, address.options().tls());
        properties.setProperty("sslmode", address.options().tls().mode().value);
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address.host() + ":" + address.port() + "/"
                        + URLEncoder.encode(address.database(), StandardCharsets.UTF_8),
                properties);
    }

    /**
     * Like {@link #open}, for the first connection of a start or a command: it also checks that the connection keeps its session.
     *
     * @throws FaultException that says what is wrong and what to do
     */
    public Connection openChecked() {
        try {
            Connection connection = open();
            try {
                requireOwnSession(connection);
                return connection;
            } catch (SQLException | FaultException e) {
                connection.close();
                throw e;
            }
        } catch (SQLException e) {
            throw explain(e);
        }
    }

    /** The fault for an error at the start or in a command. Unlike {@link SqlFaults#of}, it names the server. */
    public FaultException explain(Throwable error) {
        return new ConnectionFaults(address).of(error);
    }

    /** Behind a pooler in transaction mode, two clients share a server process, or one client changes between two. */
    private void requireOwnSession(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        if (serverProcess(connection) != connection.unwrap(PGConnection.class).getBackendPID()) {
            try (Connection other = open()) {
                other.setAutoCommit(true);
                Set<Integer> first = new HashSet<>();
                Set<Integer> second = new HashSet<>();
                for (int i = 0; i < POOLER_PROBES; i++) {
                    first.add(serverProcess(connection));
                    second.add(serverProcess(other));
                }
                if (first.size() > 1 || second.size() > 1 || first.equals(second)) {
                    throw Fault.outside(
                                    SqlFaults.REFUSED,
                                    "lake.database.url points to a connection pooler in transaction or statement mode, which is"
                                            + " not supported: the lake needs session locks and prepared statements. Use pool_mode ="
                                            + " session, or connect to PostgreSQL directly.")
                            .exception();
                }
            }
        }
        connection.setAutoCommit(false);
    }

    private static int serverProcess(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("select pg_backend_pid()")) {
            rows.next();
            return rows.getInt(1);
        }
    }

    /** Closes all pools. Writes that do not end soon are cancelled, because one without a quorum never would. */
    public Future<?> close() {
        locks.close();
        writers.forEach(WriteConnections::close);
        return cancelUntil(Future.join(pools.stream().map(Pool::close).toList()), CLOSE_ATTEMPTS);
    }

    private Future<?> cancelUntil(Future<?> closed, int attempts) {
        return closed.timeout(CLOSE_SECONDS, TimeUnit.SECONDS).transform(_ -> {
            if (closed.isComplete() || attempts == 0) {
                return Future.succeededFuture();
            }
            statements.forEach(Writes::cancel);
            return cancelUntil(closed, attempts - 1);
        });
    }
}
