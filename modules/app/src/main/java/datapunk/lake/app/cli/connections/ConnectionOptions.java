package datapunk.lake.app.cli.connections;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.ConnectionRequests;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings of a connection. Secrets are never options, because other users can see a process's arguments. */
final class ConnectionOptions {
    private static final List<String> SERVER_FIELDS =
            List.of("address", "user", "allowUnencrypted", "certificate", "oauth");

    @Option(names = "--name", paramLabel = "NAME", description = "The name of the connection.")
    @Nullable
    String name;

    @Option(names = "--preset", paramLabel = "PROVIDER", description = "Use the server of a provider, such as gmail.")
    @Nullable
    String preset;

    @Option(names = "--address", paramLabel = "ADDRESS", description = "The server's host name or URL. Not for ics.")
    @Nullable
    String address;

    @Option(names = "--user", paramLabel = "USER", description = "The user name on the server.")
    @Nullable
    String user;

    @Option(
            names = "--client-id",
            paramLabel = "ID",
            description = "Sign in with OAuth, by your own registration with Microsoft.")
    @Nullable
    String clientId;

    @Option(
            names = "--tenant",
            paramLabel = "TENANT",
            description = "The directory of that registration (default: common).")
    @Nullable
    String tenant;

    @Option(names = "--folder", paramLabel = "ID", description = "Sync only this folder, as test lists it. Repeatable.")
    @Nullable
    List<String> folders;

    @Option(names = "--since", paramLabel = "YYYY-MM-DD", description = "Fetch only emails from this day on.")
    @Nullable
    String since;

    @Option(names = "--certificate", paramLabel = "FILE", description = "Trust only the certificates in this PEM file.")
    @Nullable
    String certificate;

    @Option(names = "--allow-unencrypted", negatable = true, description = "Send the secret even without TLS.")
    @Nullable
    Boolean allowUnencrypted;

    @Option(names = "--new-secret", description = "Ask for the secret, or sign in, again.")
    boolean newSecret;

    /** Applies the options to a connection, or to just a kind, and asks for the secrets that are needed. */
    JsonObject readSettings(JsonObject old, ConnectionRequests lake, GlobalOptions options) {
        String kind = old.getString("kind");
        boolean isIcs = kind.equals("ics");
        checkServerOptions(old);
        JsonObject server = preset == null
                ? JsonObject.of("address", address == null ? old.getString("address", "") : address)
                : findPreset(kind, lake);
        var settings = new JsonObject()
                .put("kind", kind)
                .put("name", name == null ? old.getString("name") : name)
                .put("address", server.getString("address"))
                .put("user", user == null ? old.getString("user", "") : user)
                .put("allowUnencrypted", allowUnencrypted == null ? old.getValue("allowUnencrypted") : allowUnencrypted)
                .put("certificate", certificate == null ? old.getString("certificate") : readFile(certificate))
                .put(
                        "folders",
                        folders == null
                                ? old.getValue("folders")
                                : folders.stream().filter(id -> !id.isEmpty()).toList())
                .put("since", since == null ? old.getString("since") : since.isEmpty() ? null : since)
                .put("oauth", chooseClient(old, server.getBoolean("needsOauth", false)));
        boolean asks = newSecret
                || needsSecret(old)
                || SERVER_FIELDS.stream()
                        .anyMatch(field -> !Objects.equals(old.getValue(field), settings.getValue(field)));
        if (isIcs) {
            settings.put("address", asks ? readSecret(options, "calendar's address") : "");
        }
        if (asks && settings.getValue("oauth") != null) {
            settings.put("ticket", DeviceSignIn.run(lake, settings, options.terminal()));
        } else if (asks && !settings.getString("user").isEmpty()) {
            settings.put("password", readSecret(options, "password"));
        }
        return settings;
    }

    /** A refusal without a reason may pass, but its cause may also be the secret. */
    static boolean needsSecret(JsonObject connection) {
        return connection.getValue("problem") instanceof JsonObject problem
                && problem.getString("code").matches("secret-needed|sign-in-(refused|expired|failed)");
    }

    /** An empty client ID goes back to a password. */
    private @Nullable JsonObject chooseClient(JsonObject old, boolean needsOauth) {
        JsonObject stored = old.getValue("oauth") instanceof JsonObject client ? client : JsonObject.of();
        String id = clientId == null ? stored.getString("clientId", "") : clientId;
        if (id.isEmpty() && (tenant != null || needsOauth)) {
            throw new UsageException(
                    "Outlook needs --client-id, from your own registration with Microsoft. The manual's page on connections has the steps.");
        }
        return id.isEmpty()
                ? null
                : JsonObject.of("clientId", id, "tenant", tenant == null ? stored.getString("tenant", "") : tenant);
    }

    private void checkServerOptions(JsonObject old) {
        if (old.getString("kind").equals("ics")) {
            if (address != null || preset != null) {
                throw new UsageException("An ICS address is a secret. Enter it at the prompt, not as an option.");
            }
        } else if (preset == null ? address == null && !old.containsKey("id") : address != null) {
            throw new UsageException("Use either --address or --preset.");
        }
    }

    private JsonObject findPreset(String kind, ConnectionRequests lake) {
        var servers = new TreeMap<String, JsonObject>();
        lake.list("presets").stream()
                .filter(one -> kind.equals(one.getString("kind")))
                .forEach(one -> servers.put(one.getString("id"), one));
        return Optional.ofNullable(servers.get(preset))
                .orElseThrow(() -> new UsageException(
                        "The presets for " + kind + " are " + String.join(", ", servers.keySet()) + "."));
    }

    private static String readSecret(GlobalOptions options, String name) {
        String secret = options.readSecret("Enter the " + name + ": ");
        if (secret.isEmpty()) {
            throw new CommandException("Enter the " + name + " at the prompt, or as a line on standard input.");
        }
        return secret;
    }

    private static String readFile(String file) {
        try {
            return file.isEmpty() ? "" : Files.readString(Path.of(file));
        } catch (IOException _) {
            throw new CommandException("Cannot read " + file + " as a PEM file.");
        }
    }
}
