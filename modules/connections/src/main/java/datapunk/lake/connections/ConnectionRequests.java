package datapunk.lake.connections;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.OAuthClient;
import datapunk.lake.bus.connections.ConnectionStatus;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.connections.oauth.TokenStore;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Carries out what users ask of their connections. Blocks. Thread-safe. */
final class ConnectionRequests {
    private static final int MAX_CONNECTIONS = 50;
    private static final int TESTS_AT_ONCE = 2;
    private final ConnectionTable table;
    private final RemoteSources sources;
    private final Map<Owner, Semaphore> tests = new ConcurrentHashMap<>();

    ConnectionRequests(ConnectionTable table, RemoteSources sources) {
        this.table = table;
        this.sources = sources;
    }

    ConnectionsApi.ConnectionList list(ConnectionsApi.ListConnections asked) {
        List<ConnectionStatus> all = table.read(sql -> table.list(sql, asked.owner())).stream()
                .map(StoredConnection::status)
                .filter(one -> one.state() != ConnectionStatus.State.REMOVED || one.imports() > 0)
                .toList();
        return new ConnectionsApi.ConnectionList(all, Presets.ALL);
    }

    ConnectionsApi.Folders test(ConnectionsApi.Draft draft) {
        ConnectionSettings settings = completeSettings(draft);
        return new ConnectionsApi.Folders(listFolders(draft.owner(), settings, openTokens(draft, settings)));
    }

    ConnectionsApi.SignIn signIn(ConnectionsApi.SignInStep step) {
        ConnectionSettings settings = SettingsValidator.complete(step.settings(), Optional.empty());
        if (settings.oauth().isEmpty()) {
            throw SettingsValidator.refuse("Only a connection with OAuth signs in this way.");
        }
        var tickets = new SignInTickets(table.cipher(), step.owner(), settings);
        return contact(step.owner(), () -> sources.signIn(tickets, step.ticket()));
    }

    ConnectionStatus save(ConnectionsApi.Draft draft) {
        Owner owner = draft.owner();
        ConnectionSettings settings = completeSettings(draft);
        var missing = new ArrayList<>(settings.folders());
        Optional<TokenStore> tokens = openTokens(draft, settings);
        listFolders(owner, settings, tokens).forEach(folder -> missing.remove(folder.id()));
        if (!missing.isEmpty()) {
            throw SyncFailure.FOLDER_MISSING.because(
                    "The server has no folder “" + missing.getFirst() + "”. Test the connection to list its folders.");
        }
        UUID id = draft.id().orElseGet(UUID::randomUUID);
        String secret = table.cipher()
                .encrypt(
                        id,
                        tokens.map(store -> settings.withPassword(store.read().encode()))
                                .orElse(settings));
        return table.write(sql -> {
            sql.execute("lock_account", owner.shard());
            Optional<ConnectionStatus> before = Optional.empty();
            if (draft.id().isEmpty()) {
                requireNew(table.list(sql, owner), settings);
            } else {
                before = Optional.of(findExisting(sql, owner, id).status());
            }
            sql.update(
                    "save",
                    owner.shard(),
                    id,
                    settings.kind().name(),
                    settings.name(),
                    SettingsValidator.showAddress(settings),
                    settings.user(),
                    settings.allowUnencrypted(),
                    settings.certificate(),
                    settings.folders().toArray(String[]::new),
                    settings.since(),
                    settings.oauth().map(OAuthClient::clientId).orElse(""),
                    settings.oauth().map(OAuthClient::tenant).orElse(""),
                    secret,
                    table.cipher().readKeyId());
            ConnectionStatus saved = findExisting(sql, owner, id).status();
            before.ifPresent(replaced -> draft.seen().check(RecordJson.write(replaced), RecordJson.write(saved)));
            return saved;
        });
    }

    ConnectionStatus pause(ConnectionsApi.Pause asked) {
        return table.write(sql -> {
            sql.update("pause", asked.paused(), asked.owner().shard(), asked.id());
            return findExisting(sql, asked.owner(), asked.id()).status();
        });
    }

    ConnectionStatus startSync(ConnectionsApi.StartSync asked) {
        return table.write(sql -> {
            sql.update("request", asked.full(), asked.owner().shard(), asked.id());
            ConnectionStatus status =
                    findExisting(sql, asked.owner(), asked.id()).status();
            if (status.state() == ConnectionStatus.State.PAUSED) {
                throw Fault.user("connection-paused", "This connection is paused. Resume it to sync.")
                        .exception();
            }
            return status;
        });
    }

    Done remove(ConnectionsApi.Remove asked) {
        if (table.write(sql ->
                        sql.update("remove", asked.keepData(), asked.owner().shard(), asked.id()))
                == 0) {
            throw ConnectionTable.UNKNOWN.exception();
        }
        return Done.DONE;
    }

    private StoredConnection findExisting(Statements sql, Owner owner, UUID id) throws SQLException {
        return Optional.of(table.find(sql, owner, id))
                .filter(one -> !one.isRemoved())
                .orElseThrow(ConnectionTable.UNKNOWN::exception);
    }

    private ConnectionSettings completeSettings(ConnectionsApi.Draft draft) {
        Optional<StoredConnection> stored =
                draft.id().map(id -> table.read(sql -> findExisting(sql, draft.owner(), id)));
        return SettingsValidator.complete(
                draft.settings(), stored.map(one -> one.decrypt(table.cipher()).orElseGet(one::withoutSecrets)));
    }

    /** With OAuth, the tokens are those of a new sign-in, or else those that the connection may keep. */
    private Optional<TokenStore> openTokens(ConnectionsApi.Draft draft, ConnectionSettings settings) {
        if (settings.oauth().isEmpty()) {
            if (!draft.ticket().isEmpty()) {
                throw SettingsValidator.refuse("Only a connection with OAuth takes the ticket of a sign-in.");
            }
            return Optional.empty();
        }
        if (!draft.ticket().isEmpty()) {
            return Optional.of(
                    TokenStore.hold(new SignInTickets(table.cipher(), draft.owner(), settings).redeem(draft.ticket())));
        }
        if (settings.password().isEmpty()) {
            throw SettingsValidator.refuse("Sign in with Microsoft first.");
        }
        return Optional.of(new StoredTokens(table, draft.owner(), draft.id().orElseThrow(), settings));
    }

    private List<ConnectionsApi.Folder> listFolders(
            Owner owner, ConnectionSettings settings, Optional<TokenStore> tokens) {
        return contact(owner, () -> sources.listFolders(owner, settings, tokens));
    }

    private <T> T contact(Owner owner, Supplier<T> request) {
        Semaphore permits = tests.computeIfAbsent(owner, _ -> new Semaphore(TESTS_AT_ONCE));
        if (!permits.tryAcquire()) {
            throw Fault.user("too-many-connections", "Two connections are being tested. Wait for their results.")
                    .exception();
        }
        try {
            return request.get();
        } finally {
            permits.release();
        }
    }

    private void requireNew(List<StoredConnection> all, ConnectionSettings settings) {
        if (all.stream().filter(one -> !one.isRemoved()).count() >= MAX_CONNECTIONS) {
            throw Fault.user("too-many-connections", "An account can have at most " + MAX_CONNECTIONS + " connections.")
                    .exception();
        }
        for (StoredConnection one : all) {
            ConnectionSettings other = one.decrypt(table.cipher()).orElseGet(one::withoutSecrets);
            if (!one.isRemoved()
                    && other.kind() == settings.kind()
                    && other.address().equals(settings.address())
                    && other.user().equals(settings.user())) {
                throw Fault.user(
                                "connection-exists",
                                "This account is already connected as “" + other.name()
                                        + "”. Change that connection instead.")
                        .exception();
            }
        }
    }
}
