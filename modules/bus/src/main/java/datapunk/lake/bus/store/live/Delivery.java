package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.model.Item;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Span;
import datapunk.lake.model.live.Message;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What one message adds to one journal.
 *
 * @param device id of the device; all observations are of its feed
 * @param day of the journal
 * @param received UTC milliseconds
 * @param localities of the level-16 cells of the fixes
 * @param senders what the message calls each device among the observations, by its id there; may be empty
 * @param rejected the message itself, if any of its records was rejected
 * @param replaces number of the message in quarantine that was read again for this
 */
public record Delivery(
        String device,
        LocalDate day,
        long received,
        Observations observations,
        Map<Long, Locality> localities,
        Map<Long, String> senders,
        Optional<RejectedMessage> rejected,
        OptionalLong replaces) {
    public Delivery {
        localities = Map.copyOf(localities);
        senders = Map.copyOf(senders);
    }

    /** About how many bytes of memory it takes. */
    public long weight() {
        return 1000
                + 200 * (observations.size() + localities.size())
                + 2 * characters()
                + rejected.map(RejectedMessage::weight).orElse(0L);
    }

    /** What a batch says once is copied to all its points, so there may be far more than the message has. */
    private long characters() {
        long characters = 0;
        for (Observations.FeedFixes stated : observations.fixes()) {
            for (int row = 0; row < stated.fixes().size(); row++) {
                characters +=
                        Objects.toString(stated.fixes().attributes(row), "").length();
            }
        }
        for (Item item : observations.items()) {
            characters += item.attributes().length() + item.texts().length();
        }
        return characters;
    }

    /**
     * A message with records that were rejected.
     *
     * @param elements number of its records as the sender counts them
     * @param rejects their position is the index of the element
     * @param tells the time of which it may tell, as far as that is known
     * @param senders what it calls the devices behind a gateway
     */
    public record RejectedMessage(
            Message message, int elements, List<RejectedRecord> rejects, Span tells, Set<String> senders) {
        public RejectedMessage {
            rejects = List.copyOf(rejects);
            senders = Set.copyOf(senders);
        }

        private long weight() {
            return message.body().length
                    + rejects.stream()
                            .mapToLong(r -> 200 + 2L * r.fragment().length())
                            .sum();
        }
    }
}
