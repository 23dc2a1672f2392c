package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.util.List;

/** The progress of indexing for one account. */
public record SearchStatus(Words words, Meaning meaning, Photos photos) implements BusMessage {

    /** Zero only if everything committed is searchable in all enabled modes. */
    @JsonField
    public long pending() {
        return words.pending() + meaning.pending() + photos.pending();
    }

    /**
     * The word index.
     *
     * @param pending an estimate of the records that are not indexed yet, and of the files whose text is still to come
     * @param problem why indexing has stopped, or empty
     */
    public record Words(
            long indexed,
            long pending,
            @JsonField(omitEmpty = true) String problem) {}

    /**
     * Search by meaning.
     *
     * @param reason why it is unavailable, or why it lacks the model that the account had elsewhere; otherwise empty
     * @param languages ISO 639-1 codes of the languages that the model knows
     * @param embedded records whose text has an embedding
     * @param pending records that still need one; zero unless the state is {@code ON}
     */
    public record Meaning(
            State state,
            @JsonField(omitEmpty = true) String reason,
            String model,
            List<String> languages,
            long embedded,
            long pending) {
        public Meaning {
            languages = List.copyOf(languages);
        }
    }

    /**
     * Search by what photos show.
     *
     * @param reason why the state is not {@code ON}
     * @param model empty unless it is installed
     * @param embedded photos and videos that have a vector
     * @param pending those that still need one, without those that cannot get a thumbnail; zero unless the state is
     *     {@code ON}
     */
    public record Photos(State state, String reason, String model, long embedded, long pending) {}

    /** Whether search by meaning, or by what photos show, works. */
    public enum State {
        ON,
        /** Turned off by the account, or the photo model is not installed. */
        OFF,
        /** Turned off by the setting {@code lake.search.meaning}. */
        DISABLED,
        /** The runtime or the model cannot be loaded. */
        UNAVAILABLE
    }
}
