package datapunk.lake.search.people;

import datapunk.lake.bus.search.LinkedPerson.Alias;
import datapunk.lake.bus.search.LinkedPerson.Reason;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.index.Participant.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the records use one alias. It does not change after {@link AliasCensus} has counted it. */
final class AliasUsage {
    private static final Pattern AUTOMATIC =
            Pattern.compile("(?:no|do.?not).?reply|unsubscribe|^mailer-daemon@|-(?:request|bounces|subscribe)@"
                    + "|^(?:newsletter|reply\\+)|@rcs\\.google\\.com$");

    /** Shorter numbers are those of services. */
    private static final int SHORTEST_NUMBER = 7;

    private final PersonId id;
    private final Map<Participant, Spelling> spellings = new HashMap<>(2);
    private int records;
    private int lastRecord = -1;

    /** Counts the records that have one name, source and role for this alias. */
    final class Spelling {
        private int count;

        void add(int record) {
            count++;
            records += record == lastRecord ? 0 : 1;
            lastRecord = record;
        }
    }

    AliasUsage(PersonId id) {
        this.id = id;
    }

    Spelling addSpelling(Participant participant) {
        return spellings.computeIfAbsent(participant, _ -> new Spelling());
    }

    PersonId id() {
        return id;
    }

    int records() {
        return records;
    }

    Stream<Participant> participants() {
        return spellings.keySet().stream();
    }

    /** The most frequent name, preferably of those under which it has sent something, or empty. */
    String chooseName() {
        return spellings.entrySet().stream()
                .filter(entry -> !entry.getKey().name().isEmpty())
                .max(Comparator.comparing((Map.Entry<Participant, Spelling> entry) ->
                                entry.getKey().role().isSender())
                        .thenComparingInt(entry -> entry.getValue().count)
                        .thenComparing(entry -> entry.getKey().name()))
                .map(entry -> entry.getKey().name())
                .orElse("");
    }

    boolean hasRole(Role role) {
        return participants().anyMatch(participant -> participant.role() == role);
    }

    /** Whether it is a mailing list, a newsletter or another service rather than a person. */
    boolean isService() {
        return switch (id.type()) {
            case EMAIL ->
                ((hasRole(Role.MAILING_LIST) || hasRole(Role.BULK_SENDER)) && !hasRole(Role.SENDER))
                        || AUTOMATIC.matcher(id.text()).find();
            case PHONE -> id.text().length() < SHORTEST_NUMBER;
            default -> false;
        };
    }

    Alias describe(Reason reason) {
        List<String> sources =
                participants().map(Participant::source).distinct().sorted().toList();
        return new Alias(id.text(), id.type(), chooseName(), sources, records, reason);
    }
}
