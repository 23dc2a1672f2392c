package datapunk.lake.web.auth;

import datapunk.lake.bus.store.KeyApi.ApiKey;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The account that sent a request.
 *
 * @param account the account whose lake is asked
 * @param local whether the request had the local key, so that it may name paths of this machine
 * @param secretHash SHA-256 of the access token or session secret, hex; empty for the local key and in an open lake
 * @param key the read-only API key of the request, if it had one
 */
public record Caller(Account account, boolean local, Optional<String> secretHash, Optional<ApiKey> key) {
    private static final String KEY = Caller.class.getName();

    Caller(Account account, boolean local, Optional<String> secretHash) {
        this(account, local, secretHash, Optional.empty());
    }

    /** The caller of a request that passed {@link SignInHandler}. */
    public static Caller of(RoutingContext ctx) {
        return Objects.requireNonNull(ctx.get(KEY), "this route is not behind the sign-in");
    }

    /** The caller, unless the request is answered without a sign-in. */
    static Optional<Caller> find(RoutingContext ctx) {
        return Optional.ofNullable(ctx.get(KEY));
    }

    /** Owner of the account's lake. */
    public Owner owner() {
        return account.owner();
    }

    /** The data that the caller may read. A combined group such as the calendar is replaced by its parts. */
    public Set<KindGroup> allowed() {
        List<KindGroup> groups = key.map(ApiKey::kinds).orElse(List.of(KindGroup.values()));
        return Set.copyOf(groups);
    }

    void attach(RoutingContext ctx) {
        ctx.put(KEY, this);
    }
}
