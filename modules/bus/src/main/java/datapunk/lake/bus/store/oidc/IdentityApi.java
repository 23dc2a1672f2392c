package datapunk.lake.bus.store.oidc;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code store} about OpenID Connect identities. Session secrets travel only as their SHA-256 in hex. */
public final class IdentityApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Opens a session for a linked identity; fault {@code identity-unknown}. */
    public static final Call<SignIn, SignInResult> SIGN_IN = new Call<>("store.identity.signin", SHORT);

    /** Checks that a session is recent enough to link an identity; fault {@code sign-in-stale}. */
    public static final Call<SessionOf, Done> CHECK_SESSION = new Call<>("store.identity.admit", SHORT);

    /** Links an identity to the account of a recent session; faults {@code sign-in-stale} and {@link #TAKEN}. */
    public static final Call<Link, LinkedIdentity> LINK = new Call<>("store.identity.link", SHORT);

    /** The identities of an account, oldest first. */
    public static final Call<SessionOf, LinkedIdentities> LIST = new Call<>("store.identities.list", SHORT);

    /** Unlinks an identity and ends the other sessions that it has opened; fault {@link #NOT_FOUND}. */
    public static final Call<Unlink, LinkedIdentity> UNLINK = new Call<>("store.identity.unlink", SHORT);

    /** An identity belongs to at most one account. */
    public static final Fault TAKEN =
            Fault.user("identity-taken", "This identity is already linked to another account. Unlink it there first.");

    /** The account has no identity with this ID. */
    public static final Fault NOT_FOUND =
            Fault.missing("identity-not-found", "Identity not found. It may have been unlinked already.");

    private IdentityApi() {}

    /**
     * A user of a provider.
     *
     * @param label a user name or email address, which is only displayed; may be empty
     */
    public record Identity(String issuer, String subject, String label) {
        /** The value by which the store and other shards find this identity. */
        public String lookupHash() {
            return new Sha256().add(issuer + "\n" + subject).hex();
        }
    }

    /** An identity that may sign in to an account. */
    public record LinkedIdentity(
            UUID id,
            @JsonField(inline = true) Identity identity,
            Instant linked,
            @JsonField("last_used") Optional<Instant> lastUsed)
            implements BusMessage {}

    /** Identities, oldest first. */
    public record LinkedIdentities(List<LinkedIdentity> identities) implements BusMessage {
        public LinkedIdentities {
            identities = List.copyOf(identities);
        }
    }

    /** Asks for a new session with this secret and browser name. */
    public record SignIn(Identity identity, String secretHash, String browser) implements BusMessage {}

    /** The account of the identity. If it is disabled, no session was opened. */
    public record SignInResult(Owner owner, boolean disabled) implements BusMessage {}

    /** The account and session of a caller. The hash matches no session if the caller has none. */
    public record SessionOf(Owner owner, String secretHash) implements BusMessage {}

    /** Asks to link an identity. */
    public record Link(SessionOf session, Identity identity) implements BusMessage {}

    /** Asks to unlink an identity. */
    public record Unlink(SessionOf session, UUID id) implements BusMessage {}
}
