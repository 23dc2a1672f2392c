package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Calls of {@code store} about sessions: browsers that are signed in. Secrets never travel on the bus, only their
 * SHA-256 in hex. {@link StoreApi#FIND_ACCOUNT} finds the account of a session.
 */
public final class SessionApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Opens a session for an access token or a one-time code, which is used up; fault {@code token-unknown}. */
    public static final Call<OpenSession, SessionOpened> OPEN = new Call<>("store.session.open", SHORT);

    /** The sessions of an account, the last used first. */
    public static final Call<ListSessions, Sessions> LIST = new Call<>("store.sessions.list", SHORT);

    /** Ends sessions. Within seconds every process of the lake refuses them. */
    public static final Call<EndSessions, Done> END = new Call<>("store.sessions.end", SHORT);

    /** Keeps a one-time code, with which one browser can sign in. */
    public static final Call<CreateCode, Done> CREATE_CODE = new Call<>("store.code.create", SHORT);

    /** Keeps a one-time code that gives a session a new secret; fault {@code session-needed}. */
    public static final Call<CreateHandover, Done> CREATE_HANDOVER = new Call<>("store.handover.create", SHORT);

    private SessionApi() {}

    /** Asks to keep a code for the session that has this secret. */
    public record CreateHandover(String secretHash, CreateCode code) implements BusMessage {}

    /**
     * Asks for a new session.
     *
     * @param keyHash of the access token or code that was shown
     * @param secretHash of the new session's secret
     * @param browser name of the browser, for people
     * @param tokenHash of the access token that the account gets if it has none
     */
    public record OpenSession(String keyHash, String secretHash, String browser, String tokenHash)
            implements BusMessage {}

    /**
     * A session was opened.
     *
     * @param tokenIssued whether the account got the offered access token
     * @param account empty if an existing session was handed over
     */
    public record SessionOpened(boolean tokenIssued, Optional<Owner> account, SignInMethod method)
            implements BusMessage {}

    /** Asks for all sessions of an account. @param secretHash of the secret that the asking browser has */
    public record ListSessions(Owner owner, String secretHash) implements BusMessage {}

    /** Sessions, the last used first. */
    public record Sessions(List<Session> sessions) implements BusMessage {
        public Sessions {
            sessions = List.copyOf(sessions);
        }
    }

    /**
     * A browser that is signed in.
     *
     * @param browser its name, for people
     * @param used last use, exact to the hour
     * @param current whether it is the browser that asks
     */
    public record Session(UUID id, String browser, Instant created, Instant used, boolean current) {}

    /** Asks to end sessions of an account: all, or only the one with this id or secret. */
    public record EndSessions(Owner owner, Optional<UUID> id, Optional<String> secretHash) implements BusMessage {}

    /** Asks to keep a code. @param validity how long it can be used */
    public record CreateCode(Owner owner, String codeHash, Duration validity) implements BusMessage {}
}
