package datapunk.lake.bus.connections;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The calls of {@code connections} about the second factor of an account: TOTP codes and recovery codes. */
public final class SecondFactorApi {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    /** Returns whether an account has a second factor. */
    public static final Call<FactorOwner, FactorStatus> STATUS = new Call<>("connections.factor.status", DEADLINE);

    /** Creates a secret, which counts only once it is confirmed; fault {@code second-factor-on}. */
    public static final Call<BeginFactor, TotpSecret> BEGIN = new Call<>("connections.factor.begin", DEADLINE);

    /** Confirms the secret with a code, and ends all other sessions; fault {@code second-factor-not-begun}. */
    public static final Call<EnableFactor, CheckedCode> ENABLE = new Call<>("connections.factor.enable", DEADLINE);

    /** Uses up a code, and does what it was given for. */
    public static final Call<CheckCode, CheckedCode> CHECK = new Call<>("connections.factor.check", DEADLINE);

    /** Finds the member whom an invitation signs in, if that member has a second factor. */
    public static final Call<FindInvited, Invited> FIND_INVITED = new Call<>("connections.factor.invited", DEADLINE);

    /** Removes a second factor without a code, and returns the status before that. */
    public static final Call<FactorOwner, FactorStatus> RESET = new Call<>("connections.factor.reset", DEADLINE);

    /** Sets whether members must have a second factor. */
    public static final Call<RequireFactor, Done> REQUIRE = new Call<>("connections.factor.require", DEADLINE);

    private SecondFactorApi() {}

    /** Names the account of a call. */
    public record FactorOwner(Owner owner) implements BusMessage {}

    /**
     * Begins a set-up.
     *
     * @param secretHash that of the session, or empty without one
     */
    public record BeginFactor(Owner owner, String secretHash) implements BusMessage {}

    /**
     * The second factor of an account.
     *
     * @param enabled when it was turned on
     * @param keyMissing whether its secret cannot be decrypted, so that only recovery codes work
     */
    public record FactorStatus(
            Optional<Instant> enabled, int recoveryCodesLeft, boolean keyMissing, boolean requiredForMembers)
            implements BusMessage {}

    /** The secret for an authenticator app. */
    public record TotpSecret(String base32) implements BusMessage {
        @Override
        public String toString() {
            return "TotpSecret[]";
        }
    }

    /** Asks to turn a second factor on. The session with {@code secretHash} stays signed in. */
    public record EnableFactor(StoreApi.Account account, String secretHash, String code) implements BusMessage {
        @Override
        public String toString() {
            return "EnableFactor[" + account.owner() + "]";
        }
    }

    /** What a code is given for. */
    public enum Purpose {
        SIGN_IN,
        DISABLE,
        RENEW_RECOVERY_CODES
    }

    /** Asks to check a code of the app or a recovery code, as it was typed. It is empty if none was given. */
    public record CheckCode(Owner owner, String code, Purpose purpose) implements BusMessage {
        @Override
        public String toString() {
            return "CheckCode[" + owner + ", " + purpose + "]";
        }
    }

    /** What a check has found. */
    public enum Verdict {
        /** The account has no second factor. */
        OFF,
        /** It has one, and no code was given. */
        NEEDED,
        ACCEPTED,
        /** A recovery code was accepted. */
        RECOVERED,
        /** The text has the form of neither kind of code. */
        MALFORMED,
        WRONG,
        /** The code is right, but it or a newer one was accepted before. */
        USED,
        /** The recovery code was accepted before. */
        RECOVERY_USED,
        /** The code was not checked, because there were too many wrong ones. */
        LIMITED,
        /** The code was not checked, because the secret cannot be decrypted. */
        KEY_MISSING
    }

    /**
     * The result of a check.
     *
     * @param waitSeconds until the next attempt, if this one was limited
     * @param recoveryCodes the new ones, if any were made
     */
    public record CheckedCode(Verdict verdict, long waitSeconds, List<String> recoveryCodes) implements BusMessage {
        public CheckedCode {
            recoveryCodes = List.copyOf(recoveryCodes);
        }

        /** A result that is only its verdict. */
        public static CheckedCode of(Verdict verdict) {
            return new CheckedCode(verdict, 0, List.of());
        }

        @Override
        public String toString() {
            return "CheckedCode[" + verdict + "]";
        }
    }

    /** Asks about the invitation whose code has this SHA-256. */
    public record FindInvited(String codeHash) implements BusMessage {}

    /** The member who must give a code to accept an invitation. */
    public record Invited(Optional<Owner> member) implements BusMessage {}

    /** Asks to require a second factor of members, or to stop that. */
    public record RequireFactor(boolean required) implements BusMessage {}
}
