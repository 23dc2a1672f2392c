package datapunk.lake.connections;

import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.connections.oauth.OAuthTokens;
import datapunk.lake.connections.oauth.TokenStore;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.model.Owner;
import java.util.UUID;
import java.util.concurrent.CancellationException;

/**
 * The tokens in the secret of a connection. A test and a sync may both refresh them, so they are read for each use.
 *
 * @param settings those that the tokens are used with
 */
record StoredTokens(ConnectionTable table, Owner owner, UUID id, ConnectionSettings settings) implements TokenStore {
    @Override
    public OAuthTokens read() {
        return OAuthTokens.decode(decrypt(find()).password());
    }

    /** It leaves the revision alone, because a new token must not end the sync that asked for it. */
    @Override
    public void replace(OAuthTokens old, OAuthTokens next) {
        StoredConnection stored = find();
        ConnectionSettings current = decrypt(stored);
        if (current.password().equals(old.encode())) {
            String secret = table.cipher().encrypt(id, current.withPassword(next.encode()));
            table.write(sql -> sql.update("secret_replace", secret, owner.shard(), id, stored.secret()));
        }
    }

    private StoredConnection find() {
        return table.read(sql -> table.find(sql, owner, id));
    }

    private ConnectionSettings decrypt(StoredConnection stored) {
        ConnectionSettings current = stored.decrypt(table.cipher())
                .orElseThrow(() -> SyncFailure.SECRET_NEEDED.because(SecretCipher.KEY_MISSING));
        if (!SettingsValidator.mayKeepSecret(current, settings)) {
            throw new CancellationException("The connection has been changed.");
        }
        return current;
    }
}
