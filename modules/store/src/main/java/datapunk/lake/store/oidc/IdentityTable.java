package datapunk.lake.store.oidc;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.oidc.IdentityApi;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import datapunk.lake.bus.store.oidc.IdentityApi.LinkedIdentity;
import datapunk.lake.bus.store.oidc.IdentityApi.SessionOf;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;

/** Answers the calls of {@link IdentityApi}. */
public final class IdentityTable {
    /** A stolen session is usually older than this, and must not create a credential that outlasts it. */
    private static final int RECENT_MINUTES = 15;

    private static final Fault STALE = Fault.user(
            "sign-in-stale",
            "Linking an identity requires a browser session that is less than " + RECENT_MINUTES
                    + " minutes old. Sign in again.");
    private static final Fault UNKNOWN = Fault.user(
            "identity-unknown",
            "This identity is not linked to an account. Sign in another way and link it in Settings, or ask the"
                    + " administrator for an invitation.");

    private final Queries reads;
    private final Queries writes;

    /** The identities in this database. */
    public IdentityTable(Pool pool, Writes writes) {
        this.reads = new Queries(pool, IdentityTable.class);
        this.writes = new Queries(writes::run, IdentityTable.class);
    }

    /** Starts to answer. */
    public void answer(Bus bus) {
        bus.answer(IdentityApi.SIGN_IN, this::signIn);
        bus.answer(IdentityApi.CHECK_SESSION, this::checkSession);
        bus.answer(IdentityApi.LINK, this::link);
        bus.answer(IdentityApi.LIST, this::list);
        bus.answer(IdentityApi.UNLINK, this::unlink);
    }

    private Future<IdentityApi.SignInResult> signIn(IdentityApi.SignIn request) {
        Identity identity = request.identity();
        var values = Tuple.of(identity.lookupHash(), request.secretHash(), request.browser(), identity.label());
        return writes.rows("sign_in", values)
                .map(rows -> requireRow(rows, UNKNOWN))
                .map(row -> new IdentityApi.SignInResult(
                        new Owner(row.getInteger("shard_key")), row.getBoolean("disabled")));
    }

    private Future<Done> checkSession(SessionOf session) {
        return reads.rows("session_recent", toRecentSession(session))
                .map(rows -> requireRow(rows, STALE))
                .map(Done.DONE);
    }

    private Future<LinkedIdentity> link(IdentityApi.Link request) {
        Identity identity = request.identity();
        Tuple values = toRecentSession(request.session())
                .addString(identity.lookupHash())
                .addString(identity.issuer())
                .addString(identity.subject())
                .addString(identity.label());
        return writes.rows("link", values).map(rows -> {
            Row row = requireRow(rows, STALE);
            if (row.getUUID("id") == null) {
                throw IdentityApi.TAKEN.exception();
            }
            return toIdentity(row);
        });
    }

    private Future<IdentityApi.LinkedIdentities> list(SessionOf session) {
        return reads.rows("identities", Tuple.of(session.owner().shard()))
                .map(rows -> new IdentityApi.LinkedIdentities(
                        rows.stream().map(IdentityTable::toIdentity).toList()));
    }

    private Future<LinkedIdentity> unlink(IdentityApi.Unlink request) {
        SessionOf session = request.session();
        return writes.rows("unlink", Tuple.of(session.owner().shard(), session.secretHash(), request.id()))
                .map(rows -> toIdentity(requireRow(rows, IdentityApi.NOT_FOUND)));
    }

    private static Tuple toRecentSession(SessionOf session) {
        return Tuple.of(session.owner().shard(), session.secretHash(), RECENT_MINUTES);
    }

    private static Row requireRow(List<Row> rows, Fault otherwise) {
        return rows.stream().findFirst().orElseThrow(otherwise::exception);
    }

    private static LinkedIdentity toIdentity(Row row) {
        return new LinkedIdentity(
                row.getUUID("id"),
                new Identity(row.getString("issuer"), row.getString("subject"), row.getString("label")),
                row.getOffsetDateTime("linked").toInstant(),
                Optional.ofNullable(row.getOffsetDateTime("last_used")).map(OffsetDateTime::toInstant));
    }
}
