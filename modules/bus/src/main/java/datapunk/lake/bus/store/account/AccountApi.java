package datapunk.lake.bus.store.account;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.bus.store.StoreApi.ListAccounts;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Calls of {@code store} that manage member accounts. Those that name one can fail with {@code account-unknown}. */
public final class AccountApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** All accounts with their state, oldest first. */
    public static final Call<ListAccounts, AccountStatuses> LIST = new Call<>("store.accounts.describe", SHORT);

    /** Adds a member, who gets an access token at the first sign-in; fault {@code name-taken}. */
    public static final Call<AddMember, Account> ADD = new Call<>("store.member.add", SHORT);

    /** Stores an invitation in place of the account's earlier ones. */
    public static final Call<InviteMember, AccountStatus> INVITE = new Call<>("store.member.invite", SHORT);

    /** Resets a member: removes the access token, sessions, API keys and invitations. Devices keep their keys. */
    public static final Call<ResetMember, AccountStatus> RESET = new Call<>("store.member.reset", SHORT);

    /** Disables or enables a member. Nothing is deleted, so enabling restores every credential. */
    public static final Call<SetDisabled, AccountStatus> SET_DISABLED = new Call<>("store.member.disable", SHORT);

    /**
     * Marks a member as deleted and revokes all access, for good. {@link PurgeApi} removes the data. From then on, the
     * other calls that change the member fail with {@code account-deleting}.
     */
    public static final Call<DeleteMember, AccountStatus> DELETE = new Call<>("store.member.delete", SHORT);

    /** Reads the profile. The deadline is short, because a page waits for it when it opens. */
    public static final Call<ReadProfile, Profile> READ_PROFILE =
            new Call<>("store.profile.read", Duration.ofSeconds(1));

    /** Dismisses the checklist of the first run, or shows it again. */
    public static final Call<SetChecklist, Checklist> SET_CHECKLIST = new Call<>("store.checklist.set", SHORT);

    /** Sets or removes the display name. */
    public static final Call<SetDisplayName, DisplayName> SET_DISPLAY_NAME = new Call<>("store.displayname.set", SHORT);

    /** This process has disabled, enabled, reset or deleted an account. Other processes notice within seconds. */
    public static final Topic<Account> CHANGED = new Topic<>("store.account.changed");

    /** The accounts whose writes the database refuses. */
    public static final Call<ListAccounts, FencedAccounts> LIST_FENCED = new Call<>("store.accounts.fenced", SHORT);

    /** An account accepts writes again, or has arrived from another shard. Every process publishes it within seconds. */
    public static final Topic<Account> UNFENCED = new Topic<>("store.account.unfenced");

    /** The response to any valid credential of a disabled account. */
    public static final Fault DISABLED =
            Fault.user("account-disabled", "This account is disabled. Ask the administrator to enable it.");

    /** The response to the session of a member who must have a second factor, and has none. */
    public static final Fault SECOND_FACTOR_REQUIRED = Fault.user(
            "second-factor-required",
            "The administrator requires a second factor. Open the lake in a browser to set one up.");

    /** The response to a request for an account whose deletion has not finished. */
    public static final Fault DELETING = Fault.user("account-deleting", "This account is being deleted.");

    /** The response to any write for a fenced account. Nothing was stored. */
    public static final Fault MOVING = new Fault(
            Fault.Category.CAPACITY,
            "account-moving",
            "This account is read-only for a moment, because it is being moved or was just restored. Try again.");

    private AccountApi() {}

    /** Whether an error or one of its causes is {@link #MOVING}. */
    public static boolean isMoving(Throwable error) {
        Throwable cause = error.getCause();
        return error instanceof FaultException known
                ? known.fault().code().equals(MOVING.code())
                : cause != null && isMoving(cause);
    }

    /** Whether an account can be used. */
    public enum State {
        /** Nobody has signed in since the account was added or reset. */
        INVITED,
        /** The account has an access token. */
        ACTIVE,
        /** Every credential of the account is refused. */
        DISABLED,
        /** The account is deleted, and its data is being removed. */
        DELETING
    }

    /**
     * What the administrator knows about an account.
     *
     * @param lastUsed the last use of a browser session that has not ended, exact to the hour
     * @param invitationExpires the end of the unused invitation, if one is valid
     */
    public record AccountStatus(
            Account account,
            State state,
            Instant created,
            Optional<Instant> lastUsed,
            Optional<Instant> invitationExpires,
            Optional<String> displayName)
            implements BusMessage {}

    /** All accounts, oldest first. */
    public record AccountStatuses(List<AccountStatus> accounts) implements BusMessage {
        public AccountStatuses {
            accounts = List.copyOf(accounts);
        }
    }

    /** The accounts that are fenced. */
    public record FencedAccounts(Set<Owner> owners) implements BusMessage {
        public FencedAccounts {
            owners = Set.copyOf(owners);
        }
    }

    /** The name that an account has chosen for itself. It is not unique, and never selects an account. */
    public record DisplayName(Optional<String> displayName) implements BusMessage {}

    /** What an account has chosen for itself in the web interface. */
    public record Profile(Optional<String> displayName, boolean checklistDismissed) implements BusMessage {}

    /** Asks for a profile. */
    public record ReadProfile(Owner owner) implements BusMessage {}

    /** The stored state of the checklist. Its steps are derived from the account's data. */
    public record Checklist(boolean dismissed) implements BusMessage {}

    /** Asks to dismiss the checklist, or to show it again. */
    public record SetChecklist(Owner owner, boolean dismissed) implements BusMessage {}

    /** Asks to set a display name, or to remove it if it is empty. */
    public record SetDisplayName(Owner owner, Optional<String> displayName, Seen seen) implements BusMessage {}

    /** Asks for a new member. */
    public record AddMember(String name) implements BusMessage {}

    /**
     * Asks for an invitation.
     *
     * @param codeHash SHA-256 of its one-time code, hex
     */
    public record InviteMember(Owner owner, String codeHash, Duration validity) implements BusMessage {}

    /** Asks to reset a member. */
    public record ResetMember(Owner owner) implements BusMessage {}

    /** Asks to delete a member. */
    public record DeleteMember(Owner owner) implements BusMessage {}

    /** Asks to disable or enable a member. */
    public record SetDisabled(Owner owner, boolean disabled) implements BusMessage {}
}
