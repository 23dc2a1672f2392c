package datapunk.lake.pg;

import io.vertx.pgclient.SslMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The options of a database URL, which both drivers and the backup programs get alike.
 *
 * @param tls how connections are encrypted and verified
 * @param channelBinding {@code disable}, {@code prefer} or {@code require}
 * @param connectSeconds time limit for opening a connection, 0 for none
 * @param notices one sentence for each option that has no effect
 */
public record ConnectionOptions(DatabaseTls tls, String channelBinding, int connectSeconds, List<String> notices) {
    private static final String SETTING = "lake.database.url";
    private static final String SYSTEM = "system";
    private static final List<String> MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");
    private static final Pattern SECURITY = Pattern.compile(
            "ssl|tls|gss|krb|kerberos|jaas|sspi|spnego|scram|auth|cert|crl|pass|channel|require|secur|crypt|verif|trust");

    /** Options that ask for what the lake does anyway, in lower case. */
    private static final Set<String> DEFAULTS = Set.of(
            "gssencmode=disable",
            "sslcompression=0",
            "sslnegotiation=postgres",
            "sslsni=1",
            "target_session_attrs=any",
            "tcpkeepalive=true",
            "keepalives=1");

    public ConnectionOptions {
        notices = List.copyOf(notices);
    }

    /** Reads the options that are not a part of the address. */
    static ConnectionOptions of(Map<String, String> query, boolean jdbc) {
        Map<String, String> rest = new LinkedHashMap<>(query);
        List<String> notices = new ArrayList<>();
        DatabaseTls tls = tls(rest, jdbc, notices);
        String binding = take(rest, "channel_binding", "channelBinding").orElse("prefer");
        requireOneOf("channel_binding", binding, List.of("disable", "prefer", "require"));
        String seconds = take(rest, "connect_timeout", "connectTimeout").orElse("5");
        if (!seconds.matches("\\d{1,6}")) {
            throw new IllegalArgumentException("connect_timeout in " + SETTING + " must be a number of seconds");
        }
        rest.forEach((name, value) -> unknown(name, value, notices));
        return new ConnectionOptions(tls, binding, Integer.parseInt(seconds), notices);
    }

    private static void unknown(String name, String value, List<String> notices) {
        String option = (name + "=" + value).toLowerCase(Locale.ROOT);
        if (DEFAULTS.contains(option)) {
            return;
        }
        // The value gives a misspelt sslmode away, and options that are joined by something other than "&".
        if (SECURITY.matcher(name.toLowerCase(Locale.ROOT)).find()
                || option.matches(".*(=require|=verify.(ca|full)|sslmode=.*)")) {
            throw new IllegalArgumentException(SETTING + " has the unsupported security option \"" + name
                    + "\". Remove it. The supported options are sslmode, sslrootcert, sslcert, sslkey and"
                    + " channel_binding");
        }
        notices.add("The option \"" + name + "\" in " + SETTING + " is not supported and has no effect.");
    }

    private static DatabaseTls tls(Map<String, String> rest, boolean jdbc, List<String> notices) {
        Optional<String> root = take(rest, "sslrootcert");
        boolean system = root.equals(Optional.of(SYSTEM));
        SslMode mode = mode(rest, jdbc, system ? "verify-full" : "prefer");
        Optional<Path> authorities = system ? Optional.empty() : root.map(ConnectionOptions::path);
        if (mode == SslMode.REQUIRE && authorities.isPresent()) {
            mode = SslMode.VERIFY_CA; // as in libpq
        }
        boolean verifies = mode == SslMode.VERIFY_CA || mode == SslMode.VERIFY_FULL;
        if (verifies && root.isEmpty()) {
            authorities = Optional.of(path("~/.postgresql/root.crt")).filter(Files::exists);
        }
        if ((system || verifies) && authorities.isEmpty() && mode != SslMode.VERIFY_FULL) {
            throw new IllegalArgumentException("sslmode=" + mode.value + " in " + SETTING + " needs sslrootcert=FILE."
                    + " To trust the public certificate authorities, use sslmode=verify-full");
        }
        if (!verifies && authorities.isPresent()) {
            notices.add("sslrootcert in " + SETTING + " has no effect with sslmode=" + mode.value
                    + ". Use sslmode=verify-full to verify the server.");
            authorities = Optional.empty();
        }
        Optional<Path> certificate = take(rest, "sslcert").map(ConnectionOptions::path);
        Optional<Path> key = take(rest, "sslkey").map(ConnectionOptions::path);
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException(SETTING + " must have both sslcert and sslkey, or neither");
        }
        if (mode == SslMode.DISABLE && key.isPresent()) {
            notices.add("sslcert and sslkey in " + SETTING + " have no effect with sslmode=disable.");
            return new DatabaseTls(mode, authorities, Optional.empty(), Optional.empty());
        }
        return new DatabaseTls(mode, authorities, certificate, key);
    }

    /** {@code ssl=true} means verify-full to the JDBC driver and require to libpq. */
    private static SslMode mode(Map<String, String> rest, boolean jdbc, String otherwise) {
        Optional<String> ssl = take(rest, "ssl").map(value -> value.isEmpty() ? "true" : value);
        ssl.ifPresent(value -> requireOneOf("ssl", value, List.of("true", "false")));
        String encrypted = jdbc ? "verify-full" : "require";
        String mode = take(rest, "sslmode")
                .or(() -> ssl.map(value -> value.equals("true") ? encrypted : "disable"))
                .orElse(otherwise);
        requireOneOf("sslmode", mode, MODES);
        if (ssl.isPresent() && ssl.get().equals("true") != (MODES.indexOf(mode) >= MODES.indexOf("require"))) {
            throw new IllegalArgumentException(
                    "ssl=" + ssl.get() + " contradicts sslmode=" + mode + " in " + SETTING + "; keep only sslmode");
        }
        return SslMode.of(mode);
    }

    private static void requireOneOf(String name, String value, List<String> allowed) {
        if (!allowed.contains(value)) {
            throw new IllegalArgumentException(
                    name + " in " + SETTING + " must be one of " + String.join(", ", allowed));
        }
    }

    /** Removes an option by the first of its names that is there; a second one is then unknown. */
    private static Optional<String> take(Map<String, String> rest, String... names) {
        for (String name : names) {
            if (rest.containsKey(name)) {
                return Optional.of(rest.remove(name));
            }
        }
        return Optional.empty();
    }

    private static Path path(String text) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return Path.of(text.startsWith("~/") ? home + text.substring(1) : text).toAbsolutePath();
    }
}
