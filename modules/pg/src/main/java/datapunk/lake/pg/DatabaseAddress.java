package datapunk.lake.pg;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of a PostgreSQL database, with user and password. {@link #toString} never shows the password.
 *
 * @param host name or IP address, IPv6 in brackets
 * @param port TCP port
 * @param database name of the database
 * @param user role
 * @param password its password, empty when none is needed
 * @param options the other options of the URL
 */
public record DatabaseAddress(
        String host, int port, String database, String user, String password, ConnectionOptions options) {
    private static final int MAX_PORT = 65_535;
    private static final String HOST = "\\[[0-9A-Za-z:.%]+]|[\\w.-]+";

    /** {@link URI} has no host for a name with an underscore, which containers often have. */
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:(?<login>.*)@)?(?<host>" + HOST + ")?(?::(?<port>\\d{1,5})?)?");

    /** An address with the default options. */
    public DatabaseAddress(String host, int port, String database, String user, String password) {
        this(host, port, database, user, password, ConnectionOptions.of(Map.of(), false));
    }

    /**
     * Reads {@code postgresql://user:password@host:port/database?option=value}, or the same as a JDBC URL.
     *
     * @throws IllegalArgumentException when it is not such a URL or has a security option that cannot be honoured
     */
    public static DatabaseAddress parse(String url) {
        boolean jdbc = url.startsWith("jdbc:");
        URI uri = uri(jdbc ? url.substring("jdbc:".length()) : url);
        String authority = uri.getRawAuthority() == null ? "" : uri.getRawAuthority();
        Matcher parts = AUTHORITY.matcher(authority);
        Map<String, String> query = query(uri.getRawQuery(), jdbc);
        requireOneHost(query.getOrDefault("host", authority.substring(authority.lastIndexOf('@') + 1)));
        if (!parts.matches()) {
            throw unreadable();
        }
        String[] login = parts.group("login") == null
                ? new String[] {""}
                : parts.group("login").split(":", 2);
        String host = take(query, "host", parts.group("host"), "");
        String port = take(query, "port", parts.group("port"), "5432");
        if (!host.matches(HOST) || !port.matches("\\d{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            throw unreadable();
        }
        String database = take(query, "dbname", uri.getPath().replaceFirst("^/", ""), "lake");
        String user = take(query, "user", decode(login[0], false), "lake");
        String password = take(query, "password", login.length > 1 ? decode(login[1], false) : "", "");
        return new DatabaseAddress(
                host, Integer.parseInt(port), database, user, password, ConnectionOptions.of(query, jdbc));
    }

    private static void requireOneHost(String host) {
        if (host.contains(",") || host.startsWith("/") || host.startsWith("%2F")) {
            throw new IllegalArgumentException(
                    "lake.database.url must specify one TCP host; host lists and Unix sockets are not supported");
        }
    }

    /** A part that the URL may give in its usual place or as an option, which is removed from the query. */
    private static String take(Map<String, String> query, String name, @Nullable String inPlace, String otherwise) {
        String option = query.remove(name);
        if (inPlace == null || inPlace.isEmpty()) {
            return option == null ? otherwise : option;
        }
        if (option != null && !option.equals(inPlace)) {
            throw twice(name);
        }
        return inPlace;
    }

    private static Map<String, String> query(@Nullable String raw, boolean jdbc) {
        Map<String, String> query = new LinkedHashMap<>();
        for (String pair : (raw == null ? "" : raw).split("&", -1)) {
            if (pair.isEmpty()) {
                continue;
            }
            String[] parts = pair.split("=", 2);
            if (!parts[0].matches("[\\w.-]+")) {
                throw unreadable();
            }
            String value = parts.length > 1 ? decode(parts[1], jdbc) : "";
            String earlier = query.put(parts[0], value);
            if (earlier != null && !earlier.equals(value)) {
                throw twice(parts[0]);
            }
        }
        return query;
    }

    private static IllegalArgumentException twice(String name) {
        return new IllegalArgumentException("lake.database.url has two different values for " + name);
    }

    /** The message contains no part of the URL and no cause, because the URL contains a password. */
    private static IllegalArgumentException unreadable() {
        return new IllegalArgumentException(
                "lake.database.url must look like postgresql://user:password@host:5432/database;"
                        + " percent-encode (%XX) anything other than letters and digits in the user and password");
    }

    private static URI uri(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException _) {
            throw unreadable();
        }
        if (uri.getScheme() == null
                || !uri.getScheme().startsWith("postgres")
                || uri.isOpaque()
                || uri.getRawFragment() != null) {
            throw unreadable();
        }
        return uri;
    }

    /** A plus sign is a space only in the options of a JDBC URL. */
    private static String decode(String text, boolean plusIsSpace) {
        return URLDecoder.decode(plusIsSpace ? text : text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The host without the brackets of an IPv6 address. */
    public String bareHost() {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public String toString() {
        return "postgresql://" + user + "@" + host + ":" + port + "/" + database;
    }
}
