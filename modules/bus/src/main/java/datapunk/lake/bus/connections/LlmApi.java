package datapunk.lake.bus.connections;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Seen;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The calls of {@code connections} about the lake's language model, and about what each account lets it read. */
public final class LlmApi {
    /** The smallest context in which the instructions, the tools and two results fit. It is also the default. */
    public static final int MIN_CONTEXT_TOKENS = 8_192;

    private static final Duration DEADLINE = Duration.ofSeconds(15);

    /** Returns the model and an account's consent. */
    public static final Call<ForAccount, AskStatus> STATUS = new Call<>("connections.llm.status", DEADLINE);

    /** Saves the model; faults {@code llm-invalid}, {@code llm-key-missing} and {@code edit-conflict}. */
    public static final Call<LlmSettings, AskStatus> SAVE = new Call<>("connections.llm.save", DEADLINE);

    /** Checks settings and adds the saved key, as saving them would. */
    public static final Call<LlmSettings, LlmServer> COMPLETE = new Call<>("connections.llm.complete", DEADLINE);

    /** Forgets the model, which ends all consents. */
    public static final Call<ForAccount, AskStatus> REMOVE = new Call<>("connections.llm.remove", DEADLINE);

    /** Saves an account's consent; faults {@code llm-not-set} and {@code llm-changed}. */
    public static final Call<Consent, AskStatus> ALLOW = new Call<>("connections.llm.allow", DEADLINE);

    /** Withdraws an account's consent. */
    public static final Call<ForAccount, AskStatus> DENY = new Call<>("connections.llm.deny", DEADLINE);

    /** Returns what a question needs; faults {@code llm-not-set}, {@code llm-not-allowed} and {@code llm-key-missing}. */
    public static final Call<ForAccount, LlmAccess> AUTHORISE = new Call<>("connections.llm.authorise", DEADLINE);

    private LlmApi() {}

    /** Where an address is. The lake connects to it only there. */
    public enum Location {
        /** The lake's own computer. */
        MACHINE,
        /** A private network. */
        NETWORK,
        /** Anywhere. */
        INTERNET
    }

    /** Whether a key is saved. */
    public enum KeyState {
        NONE,
        SAVED,
        /** It cannot be decrypted. */
        MISSING
    }

    /** The account that asks. */
    public record ForAccount(Owner owner) implements BusMessage {}

    /** What the administrator has entered. Without a key, the saved one is used while the address is the same. */
    public record LlmSettings(String url, String model, Optional<String> key, int contextTokens, Seen seen)
            implements BusMessage {
        @Override
        public String toString() {
            return "LlmSettings[" + model + "]";
        }
    }

    /** What every account may know about the model. */
    public record LanguageModel(String url, String model, Location location, int contextTokens, KeyState key) {}

    /**
     * The model and an account's consent.
     *
     * @param kinds what this model may read
     * @param consentExpired whether the account has consented to an earlier model only
     */
    public record AskStatus(Optional<LanguageModel> model, List<KindGroup> kinds, boolean consentExpired)
            implements BusMessage {}

    /** A consent names the model, so that it cannot apply to one that was set after the user had looked. */
    public record Consent(Owner owner, String url, String model, List<KindGroup> kinds) implements BusMessage {}

    /** A model with its key, which may be empty. */
    public record LlmServer(URI url, String model, Location location, int contextTokens, String key)
            implements BusMessage {
        @Override
        public String toString() {
            return "LlmServer[" + model + "]";
        }
    }

    /** A model, and the kinds of an account's data that it may read. */
    public record LlmAccess(LlmServer server, List<KindGroup> kinds) implements BusMessage {}
}
