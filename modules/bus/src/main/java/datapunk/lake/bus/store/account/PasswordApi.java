package datapunk.lake.bus.store.account;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Calls of {@code store} about passwords. A password never travels on the bus. Its hash is a PHC string, the settings
 * are that string without its digest, and the lookup hash is the SHA-256 of the whole string in hex.
 */
public final class PasswordApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Whether any account has a password. */
    public static final Call<Done, InUse> CHECK_USE = new Call<>("store.passwords.check", SHORT);
    /** Finds the password of the account with a name. The work is the same whether or not there is one. */
    public static final Call<FindPassword, Found> FIND = new Call<>("store.password.find", SHORT);
    /** Opens a session; faults {@link #REFUSED} and {@code account-disabled}. */
    public static final Call<OpenSession, Done> OPEN_SESSION = new Call<>("store.password.open", SHORT);
    /** Reads an account's password, and whether a caller may change it. */
    public static final Call<ReadStatus, Status> READ = new Call<>("store.password.read", SHORT);
    /** Sets or removes a password. If there was one, all other sessions end. Fault {@code token-unknown}. */
    public static final Call<Change, Changed> CHANGE = new Call<>("store.password.change", SHORT);

    /** The one refusal for an unknown name, an account without a password, and a wrong password. */
    public static final Fault REFUSED = Fault.user("sign-in-failed", "The name or password is wrong.");

    private PasswordApi() {}

    /** Whether any account has a password. */
    public record InUse(boolean any) implements BusMessage {}

    /** Asks for the password of the account with this name, as a person typed it. */
    public record FindPassword(String name) implements BusMessage {}

    /** What is needed to check a password. */
    public record Stored(Owner owner, String settings, String lookupHash, Instant changed) {
        /** Whether this is the password with a lookup hash. The time does not depend on where they differ. */
        public boolean matches(String other) {
            return MessageDigest.isEqual(
                    lookupHash.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** The password of an account, unless there is no such account or it has none. */
    public record Found(Optional<Stored> password) implements BusMessage {}

    /** Asks for a session of the account whose password has this lookup hash. */
    public record OpenSession(String lookupHash, String secretHash, String browser) implements BusMessage {}

    /**
     * Asks about an account's password.
     *
     * @param secretHash of the caller's access token or session; empty for a command on the server
     * @param tokenHash of what the caller gave as confirmation, which may be the access token
     */
    public record ReadStatus(Owner owner, String secretHash, String tokenHash) implements BusMessage {}

    /**
     * An account's password.
     *
     * @param confirmed whether the caller may change it without knowing it
     * @param tokenMatches whether the caller's confirmation is the access token
     */
    public record Status(Optional<Stored> password, boolean confirmed, boolean tokenMatches) implements BusMessage {}

    /**
     * Asks to set or remove a password.
     *
     * @param secretHash as in {@link ReadStatus}; it must still be valid
     * @param hash empty to remove the password
     */
    public record Change(StoreApi.Account account, String secretHash, Optional<String> hash) implements BusMessage {}

    /** Whether the account had a password before a change. */
    public record Changed(boolean hadPassword) implements BusMessage {}
}
