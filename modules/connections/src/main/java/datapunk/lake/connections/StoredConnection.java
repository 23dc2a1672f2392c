package datapunk.lake.connections;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionStatus;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonArray;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A row of the table {@code connection}, with its encrypted secret in Base64. */
record StoredConnection(Owner owner, ConnectionStatus status, String secret, long revision, int epoch) {
    UUID id() {
        return status.id();
    }

    boolean isRemoved() {
        return status.state() == ConnectionStatus.State.REMOVING || status.state() == ConnectionStatus.State.REMOVED;
    }

    /** Returns the settings with their secrets, unless they were encrypted with another key. */
    Optional<ConnectionSettings> decrypt(SecretCipher cipher) {
        return cipher.open(id(), secret).map(secrets -> withSecrets(secrets.getString(0), secrets.getString(1)));
    }

    private ConnectionSettings withSecrets(String address, String password) {
        return new ConnectionSettings(
                status.kind(),
                status.name(),
                address,
                status.user(),
                password,
                status.allowUnencrypted(),
                status.certificate(),
                status.folders(),
                status.since(),
                status.oauth());
    }

    ConnectionSettings withoutSecrets() {
        return withSecrets(status.kind() == Kind.ICS ? "" : status.address(), "");
    }

    /** Reads a row of {@code list.sql}. */
    static StoredConnection read(ResultSet row) throws SQLException {
        String code = row.getString("problem_code");
        String detail =
                SyncFailure.SECRET_NEEDED.code().equals(code) ? SecretCipher.KEY_MISSING : row.getString("problem");
        String clientId = row.getString("oauth_client");
        var status = new ConnectionStatus(
                row.getObject("id", UUID.class),
                Kind.valueOf(row.getString("kind")),
                row.getString("name"),
                row.getString("address"),
                row.getString("user_name"),
                row.getBoolean("allow_unencrypted"),
                row.getString("certificate"),
                List.of((String[]) row.getArray("folders").getArray()),
                Optional.ofNullable(row.getObject("since", LocalDate.class)),
                ConnectionStatus.State.valueOf(row.getString("state")),
                Optional.ofNullable(row.getString("progress"))
                        .map(JsonArray::new)
                        .map(json ->
                                new ConnectionStatus.Progress(json.getString(0), json.getLong(1), json.getLong(2))),
                readTime(row, "synced"),
                readTime(row, "due"),
                code == null ? readSetAside(row) : Optional.of(new ConnectionStatus.Problem(code, detail)),
                row.getLong("imports"),
                StoredCounts.decode(row.getString("counts")),
                readTime(row, "expected_end"),
                clientId.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new ConnectionSettings.OAuthClient(clientId, row.getString("oauth_tenant"))));
        return new StoredConnection(
                new Owner(row.getInt("shard_key")),
                status,
                row.getString("secret"),
                row.getLong("revision"),
                row.getInt("epoch"));
    }

    private static Optional<ConnectionStatus.Problem> readSetAside(ResultSet row) throws SQLException {
        long count = row.getLong("set_aside");
        if (count == 0) {
            return Optional.empty();
        }
        String[] names = (String[]) row.getArray("set_aside_names").getArray();
        String more = count > names.length ? " and " + (count - names.length) + " more" : "";
        return Optional.of(new ConnectionStatus.Problem(
                CrashGuard.SET_ASIDE,
                "Set aside because the lake crashed or failed while reading: “" + String.join("”, “", names) + "”"
                        + more
                        + ". Everything else is synced. To try again, re-read the import "
                        + row.getString("set_aside_import") + "."));
    }

    private static Optional<Instant> readTime(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
