package datapunk.lake.connections;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionSettings.OAuthClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;

/** Checks what a user has entered, and fills in what was left out. Its messages never repeat a value. */
final class SettingsValidator {
    private static final int MAX_NAME = 200;
    private static final int MAX_TEXT = 2_000;
    private static final int MAX_CERTIFICATE = 20_000;
    private static final int MAX_FOLDERS = 1_000;

    private SettingsValidator() {}

    /** Returns complete settings. {@code stored} are those of the connection that is being changed. */
    static ConnectionSettings complete(ConnectionSettings given, Optional<ConnectionSettings> stored) {
        checkLimits(given);
        Kind kind = given.kind();
        require(stored.isEmpty() || stored.get().kind() == kind, "The kind of a connection cannot be changed.");
        URI url = parseAddress(
                kind,
                given.address().isBlank()
                        ? stored.map(ConnectionSettings::address).orElse("")
                        : given.address().strip());
        String user = given.user().strip();
        String defaultName = kind == Kind.IMAP && user.contains("@") ? user : url.getHost();
        var settings = new ConnectionSettings(
                kind,
                given.name().isBlank() ? defaultName : given.name().strip(),
                url.toString(),
                user,
                given.password(),
                given.allowUnencrypted(),
                given.certificate().strip(),
                given.folders().stream().distinct().toList(),
                given.since(),
                given.oauth().map(client -> completeClient(client, given)));
        String password = given.password().isEmpty()
                ? stored.filter(old -> mayKeepSecret(old, settings))
                        .map(ConnectionSettings::password)
                        .orElse("")
                : given.password();
        require(!user.isEmpty() || (kind == Kind.ICS && password.isEmpty()), "Enter the user name.");
        require(user.isEmpty() || !password.isEmpty() || settings.oauth().isPresent(), "Enter the password.");
        return settings.withPassword(password);
    }

    /** Whoever has a session must not be able to send the stored password or tokens elsewhere. */
    static boolean mayKeepSecret(ConnectionSettings old, ConnectionSettings changed) {
        return old.address().equals(changed.address())
                && old.user().equals(changed.user())
                && old.certificate().equals(changed.certificate())
                && old.oauth().equals(changed.oauth())
                && (old.allowUnencrypted() || !changed.allowUnencrypted());
    }

    private static OAuthClient completeClient(OAuthClient client, ConnectionSettings given) {
        require(given.kind() == Kind.IMAP, "Only email can use OAuth.");
        require(given.password().isEmpty(), "A connection with OAuth has no password.");
        String id = client.clientId().strip();
        require(id.matches("[\\w.-]{1,200}"), "Enter the client ID of your registration with Microsoft.");
        String tenant = client.tenant().isBlank() ? "common" : client.tenant().strip();
        checkLine("tenant", tenant, MAX_NAME);
        boolean isAddress = tenant.matches("https?://[^?#]+");
        require(
                isAddress || tenant.matches("\\w[\\w.-]*"),
                "The tenant must be the name or ID of a directory, or the address of its authority.");
        return new OAuthClient(id, isAddress ? parseAddress(Kind.ICS, tenant).toString() : tenant);
    }

    /** Returns the part of an address that is not a secret. */
    static String showAddress(ConnectionSettings settings) {
        URI url = URI.create(settings.address());
        return settings.kind() == Kind.ICS ? url.getScheme() + "://" + url.getRawAuthority() : settings.address();
    }

    private static void checkLimits(ConnectionSettings given) {
        checkLine("name", given.name(), MAX_NAME);
        checkLine("user name", given.user(), MAX_NAME);
        checkLine("address", given.address().strip(), MAX_TEXT);
        checkLine("password", given.password(), MAX_TEXT);
        require(given.folders().size() <= MAX_FOLDERS, "Choose at most 1,000 folders, or none to sync the usual ones.");
        given.folders().forEach(folder -> checkLine("folder", folder, MAX_TEXT));
        require(
                given.certificate().length() <= MAX_CERTIFICATE
                        && !given.certificate().contains("PRIVATE KEY"),
                "The certificate can have at most 20,000 characters, and must not include its private key.");
        given.since().ifPresent(day -> {
            require(given.kind() == Kind.IMAP, "Only email has a start date.");
            require(
                    day.getYear() >= 1970 && !day.isAfter(LocalDate.now(ZoneOffset.MAX)),
                    "The start date must be between 1970 and today.");
        });
    }

    private static void checkLine(String field, String text, int limit) {
        require(
                text.length() <= limit && text.chars().noneMatch(Character::isISOControl),
                "The " + field + " must be one line of at most " + limit + " characters.");
    }

    private static URI parseAddress(Kind kind, String text) {
        boolean isImap = kind == Kind.IMAP;
        String plain = isImap ? "imap" : "http";
        String advice = isImap
                ? "Enter the address of the server, such as imap.example.org or imaps://example.org:993."
                : "Enter the address, such as https://example.org/calendar.";
        String[] parts = text.split("://", 2);
        String usual = isImap && text.endsWith(":143") ? plain : plain + "s";
        String scheme =
                parts.length == 1 ? usual : parts[0].toLowerCase(Locale.ROOT).replaceFirst("^webcals?$", "https");
        try {
            var url = new URI(new URI(scheme + "://" + parts[parts.length - 1]).toASCIIString());
            require(
                    url.getRawUserInfo() == null,
                    "Enter the user name and password in their own fields, not in the address.");
            require(
                    scheme.matches(plain + "s?")
                            && url.getHost() != null
                            && url.getPort() != 0
                            && url.getPort() <= 65_535,
                    advice);
            require(!isImap || (url.getRawPath().length() <= 1 && url.getRawQuery() == null), advice);
            return url;
        } catch (URISyntaxException _) {
            throw refuse(advice);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw refuse(message);
        }
    }

    static FaultException refuse(String message) {
        return Fault.user("connection-invalid", message).exception();
    }
}
