package datapunk.lake.connections.llm;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.LlmApi;
import datapunk.lake.bus.connections.LlmApi.AskStatus;
import datapunk.lake.bus.connections.LlmApi.Consent;
import datapunk.lake.bus.connections.LlmApi.KeyState;
import datapunk.lake.bus.connections.LlmApi.LanguageModel;
import datapunk.lake.bus.connections.LlmApi.LlmAccess;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.bus.connections.LlmApi.LlmSettings;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the calls of {@link LlmApi}. Blocks.
 *
 * <p>The model gets a new ID whenever its address or name changes, and a consent counts only for the ID that it was
 * given for. A change therefore ends all consents without writing to the members' rows.
 */
public record LlmRequests(WriteConnections pool, SecretCipher cipher) {
    private static final int MAX_CONTEXT_TOKENS = 1_000_000;
    private static final int ADMINISTRATOR = Owner.ADMINISTRATOR.shard();

    private static final Fault NOT_SET = Fault.user(
            "llm-not-set",
            "This lake has no language model. Its owner can name one in the settings, or with `llm set`.");
    private static final Fault NOT_ALLOWED = Fault.user(
            "llm-not-allowed",
            "You have not allowed this language model to read your data. Choose the kinds in the settings, or with"
                    + " `llm allow`.");
    private static final Fault CHANGED = Fault.user(
            "llm-changed", "The lake's language model has changed. Look at the new one before you allow it.");
    private static final Fault KEY_MISSING = Fault.user(
            "llm-key-missing",
            "The key of the language model cannot be decrypted, as after a restore on another machine. The lake's"
                    + " owner must enter it again.");

    private record SavedModel(UUID id, URI url, String model, int contextTokens, String sealedKey) {}

    private record SavedConsent(UUID modelId, List<KindGroup> kinds) {}

    private interface Work<T> {
        T run(Statements sql) throws SQLException;
    }

    /** Returns the model and an account's consent. */
    public AskStatus readStatus(Owner owner) {
        return read(sql -> readStatus(sql, owner));
    }

    /** Checks settings, and adds the saved key if they have none. */
    public LlmServer complete(LlmSettings settings) {
        return complete(settings, read(LlmRequests::findModel));
    }

    /** Saves the model. */
    public AskStatus save(LlmSettings settings) {
        return write(sql -> {
            sql.execute("model_lock", ADMINISTRATOR);
            Optional<SavedModel> saved = findModel(sql);
            LlmServer server = complete(settings, saved);
            JsonObject stored = saved.map(old -> listFields(old.url().toString(), old.model(), old.contextTokens()))
                    .orElseGet(() -> listFields("", "", LlmApi.MIN_CONTEXT_TOKENS));
            settings.seen().check(stored, listFields(server.url().toString(), server.model(), server.contextTokens()));
            UUID id = saved.filter(
                            old -> old.url().equals(server.url()) && old.model().equals(server.model()))
                    .map(SavedModel::id)
                    .orElseGet(UUID::randomUUID);
            String sealedKey = server.key().isEmpty() ? "" : cipher.seal(id, JsonArray.of(server.key()));
            sql.update(
                    "model_save",
                    ADMINISTRATOR,
                    id,
                    server.url().toString(),
                    server.model(),
                    server.contextTokens(),
                    sealedKey);
            return readStatus(sql, Owner.ADMINISTRATOR);
        });
    }

    private static JsonObject listFields(String url, String model, int contextTokens) {
        return JsonObject.of("url", url, "model", model, "contextTokens", contextTokens);
    }

    /** Forgets the model and its key. */
    public AskStatus remove() {
        return write(sql -> {
            sql.update("model_remove", ADMINISTRATOR);
            return readStatus(sql, Owner.ADMINISTRATOR);
        });
    }

    /** Saves a consent. */
    public AskStatus allow(Consent consent) {
        return write(sql -> {
            SavedModel saved = findModel(sql).orElseThrow(NOT_SET::exception);
            if (!saved.url().toString().equals(consent.url()) || !saved.model().equals(consent.model())) {
                throw CHANGED.exception();
            }
            String kinds = consent.kinds().stream().map(KindGroup::code).collect(Collectors.joining(","));
            sql.update("consent_save", consent.owner().shard(), saved.id(), kinds);
            return readStatus(sql, consent.owner());
        });
    }

    /** Withdraws a consent. */
    public AskStatus deny(Owner owner) {
        return write(sql -> {
            sql.update("consent_remove", owner.shard());
            return readStatus(sql, owner);
        });
    }

    /** Returns the model with its key, if the account lets it read anything. */
    public LlmAccess authorise(Owner owner) {
        return read(sql -> {
            SavedModel saved = findModel(sql).orElseThrow(NOT_SET::exception);
            SavedConsent consent = findConsent(sql, owner)
                    .filter(given -> given.modelId().equals(saved.id()))
                    .orElseThrow(NOT_ALLOWED::exception);
            String key = openKey(saved).orElseThrow(KEY_MISSING::exception);
            var server = new LlmServer(
                    saved.url(), saved.model(), LlmAddress.locate(saved.url()), saved.contextTokens(), key);
            return new LlmAccess(server, consent.kinds());
        });
    }

    /** A saved key never goes to another address. */
    private LlmServer complete(LlmSettings settings, Optional<SavedModel> saved) {
        URI url = LlmAddress.parse(settings.url());
        String model = settings.model().strip();
        if (!model.matches("[^\\p{C}]{1,200}")) {
            throw LlmAddress.refuse("Name the model as its server does, such as qwen3:8b, in at most 200 characters.");
        }
        if (settings.contextTokens() < LlmApi.MIN_CONTEXT_TOKENS || settings.contextTokens() > MAX_CONTEXT_TOKENS) {
            throw LlmAddress.refuse(
                    "The context must have " + LlmApi.MIN_CONTEXT_TOKENS + " to " + MAX_CONTEXT_TOKENS + " tokens.");
        }
        String key = settings.key()
                .map(String::strip)
                .or(() -> saved.filter(old -> old.url().equals(url))
                        .map(old -> openKey(old).orElseThrow(KEY_MISSING::exception)))
                .orElse("");
        if (!key.matches("\\p{Graph}{0,2000}")) {
            throw LlmAddress.refuse("The key must have at most 2000 ASCII characters, and no spaces.");
        }
        return new LlmServer(url, model, LlmAddress.locate(url), settings.contextTokens(), key);
    }

    private AskStatus readStatus(Statements sql, Owner owner) throws SQLException {
        Optional<SavedModel> saved = findModel(sql);
        Optional<SavedConsent> consent = saved.isEmpty() ? Optional.empty() : findConsent(sql, owner);
        List<KindGroup> kinds = consent.filter(
                        given -> given.modelId().equals(saved.orElseThrow().id()))
                .map(SavedConsent::kinds)
                .orElse(List.of());
        return new AskStatus(saved.map(this::describe), kinds, consent.isPresent() && kinds.isEmpty());
    }

    private LanguageModel describe(SavedModel saved) {
        KeyState key = openKey(saved)
                .map(text -> text.isEmpty() ? KeyState.NONE : KeyState.SAVED)
                .orElse(KeyState.MISSING);
        return new LanguageModel(
                saved.url().toString(), saved.model(), LlmAddress.locate(saved.url()), saved.contextTokens(), key);
    }

    private Optional<String> openKey(SavedModel saved) {
        return saved.sealedKey().isEmpty()
                ? Optional.of("")
                : cipher.open(saved.id(), saved.sealedKey()).map(content -> content.getString(0));
    }

    private static Optional<SavedModel> findModel(Statements sql) throws SQLException {
        return sql.query("model", ADMINISTRATOR)
                .first(row -> new SavedModel(
                        row.getObject("id", UUID.class),
                        URI.create(row.getString("url")),
                        row.getString("model"),
                        row.getInt("context_tokens"),
                        row.getString("sealed_key")));
    }

    private static Optional<SavedConsent> findConsent(Statements sql, Owner owner) throws SQLException {
        return sql.query("consent", owner.shard())
                .first(row -> new SavedConsent(
                        row.getObject("model_id", UUID.class),
                        Stream.of((String[]) row.getArray("kinds").getArray())
                                .flatMap(code -> KindGroup.of(code).stream())
                                .toList()));
    }

    private <T> T read(Work<T> work) {
        try {
            return pool.read(connection -> work.run(new Statements(connection, LlmRequests.class)));
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    private <T> T write(Work<T> work) {
        try {
            return pool.transaction(connection -> work.run(new Statements(connection, LlmRequests.class)));
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }
}
