package datapunk.lake.store.account;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.SessionApi.CreateCode;
import datapunk.lake.bus.store.SessionApi.CreateHandover;
import datapunk.lake.bus.store.SessionApi.EndSessions;
import datapunk.lake.bus.store.SessionApi.ListSessions;
import datapunk.lake.bus.store.SessionApi.OpenSession;
import datapunk.lake.bus.store.SessionApi.Session;
import datapunk.lake.bus.store.SessionApi.SessionOpened;
import datapunk.lake.bus.store.SessionApi.Sessions;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Optional;

/** Sessions of browsers, and the one-time codes that open them. Failures are faults. */
public final class BrowserSessions {
    private final Queries reads;
    private final Queries writes;

    /** Sessions in this database. */
    public BrowserSessions(Pool pool, Writes writes) {
        this.reads = new Queries(pool, BrowserSessions.class);
        this.writes = new Queries(writes::run, BrowserSessions.class);
    }

    /** Opens a session; fault {@code token-unknown}. A code is used up, also by two who show it at once. */
    public Future<SessionOpened> open(OpenSession asked) {
        var values = Tuple.of(asked.keyHash(), asked.secretHash(), asked.browser(), asked.tokenHash());
        return writes.rows("session_open", values).map(rows -> opened(rows.getFirst()));
    }

    private static SessionOpened opened(Row row) {
        if (!Accounts.requireEnabled(row).getBoolean("opened")) {
            throw Fault.user(
                            "token-unknown",
                            "Invalid token or link. A link works only once and expires. Members get a new one from"
                                    + " the administrator, and the administrator with: "
                                    + CommandName.withoutDirectories() + " link")
                    .exception();
        }
        SignInMethod method = Optional.ofNullable(row.getBoolean("invitation"))
                .map(invitation -> invitation ? SignInMethod.INVITATION : SignInMethod.LINK)
                .orElse(SignInMethod.TOKEN);
        return new SessionOpened(
                row.getBoolean("token_issued"),
                Optional.ofNullable(row.getInteger("shard_key")).map(Owner::new),
                method);
    }

    /** The sessions of an account. */
    public Future<Sessions> list(ListSessions asked) {
        return reads.list("sessions", BrowserSessions::session, asked.owner().shard(), asked.secretHash())
                .map(Sessions::new);
    }

    private static Session session(Row row) {
        return new Session(
                row.getUUID(0),
                row.getString(1),
                row.getOffsetDateTime(2).toInstant(),
                row.getOffsetDateTime(3).toInstant(),
                row.getBoolean(4));
    }

    /** Ends sessions; those that have ended already are ignored. */
    public Future<Done> end(EndSessions asked) {
        var values = Tuple.of(
                asked.owner().shard(),
                asked.id().orElse(null),
                asked.secretHash().orElse(null));
        return writes.rows("sessions_end", values).map(Done.DONE);
    }

    /** Keeps a one-time code. */
    public Future<Done> createCode(CreateCode asked) {
        var values = Tuple.of(
                asked.codeHash(), asked.owner().shard(), asked.validity().toSeconds());
        return writes.rows("code_create", values).map(Done.DONE);
    }

    /** Keeps a one-time code for an existing session; fault {@code session-needed}. */
    public Future<Done> createHandover(CreateHandover asked) {
        CreateCode code = asked.code();
        var values =
                Tuple.of(code.codeHash(), code.owner().shard(), code.validity().toSeconds(), asked.secretHash());
        return writes.rows("handover_create", values).map(rows -> {
            if (rows.isEmpty()) {
                throw Fault.user("session-needed", "Only a session can be handed over. Send its secret, not a token.")
                        .exception();
            }
            return Done.DONE;
        });
    }
}
