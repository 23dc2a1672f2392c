package datapunk.lake.search.people;

import datapunk.lake.bus.search.LinkedPerson.Reason;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.index.Participant;
import datapunk.lake.search.index.Participant.Role;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/**
 * Counts the aliases that can belong to a listed person or be suggested. The many other addresses of a large mailbox
 * are never held in memory.
 */
final class AliasCensus {
    /** In a smaller mailbox, the most frequent address may well be a friend's. */
    private static final int FEWEST_OWN_EMAILS = 50;

    /** The user's address is on at least one of this many emails. */
    private static final int OWN_SHARE = 5;

    /** The most recipients that are listed. Each takes about a kilobyte. */
    static final int MOST_RECIPIENTS = 50_000;

    /** Beyond this many aliases, strangers in chats and photos are no longer kept for suggestions by first name. */
    private static final int MOST_FOR_SUGGESTIONS = 20_000;

    private final VisibleRecords records;
    private final LinkedContacts contacts;
    private final Set<PersonId> wanted = new HashSet<>();
    private final Map<PersonId, Reason> own = new HashMap<>();
    private final Set<PersonId> writtenTo = new HashSet<>();
    private int emails;

    /** The aliases, those that the records show to be the user's, and those that the user has written to or called. */
    record Result(Map<PersonId, AliasUsage> aliases, Map<PersonId, Reason> own, Set<PersonId> writtenTo) {}

    AliasCensus(VisibleRecords records, LinkedContacts contacts) {
        this.records = records;
        this.contacts = contacts;
    }

    Result run() throws IOException {
        var scan = new ParticipantScan<Participant>(participant -> {
            select(participant);
            return Optional.empty();
        });
        int email = Kinds.CODES.indexOf(ObservationKind.MESSAGE.code());
        records.forEach(Documents.WITH_PARTICIPANTS, document -> {
            scan.read(document);
            emails += document.kind() == email ? 1 : 0;
        });
        if (emails >= FEWEST_OWN_EMAILS
                && own.keySet().stream().noneMatch(alias -> alias.type() == PersonId.Type.EMAIL)) {
            addMostFrequentAddress();
        }
        addRecipients(wanted.stream().filter(this::isOwn).collect(Collectors.toSet()));
        wanted.addAll(writtenTo);
        return new Result(count(records, wanted), own, writtenTo);
    }

    /** Returns the usage of those aliases that occur. */
    static Map<PersonId, AliasUsage> count(VisibleRecords records, Set<PersonId> aliases) throws IOException {
        Map<PersonId, AliasUsage> found = new HashMap<>();
        var scan = new ParticipantScan<AliasUsage.Spelling>(participant -> aliases.contains(participant.alias())
                ? Optional.of(found.computeIfAbsent(participant.alias(), AliasUsage::new)
                        .addSpelling(participant))
                : Optional.empty());
        var numbers = new AtomicInteger();
        records.forEach(Documents.ofAliases(aliases), document -> {
            int record = numbers.incrementAndGet();
            for (AliasUsage.Spelling spelling : scan.read(document)) {
                spelling.add(record);
            }
        });
        return found;
    }

    private void select(Participant participant) {
        PersonId alias = participant.alias();
        if (participant.role() == Role.USER) {
            own.put(alias, Reason.SENT);
        } else if (participant.role() == Role.RECIPIENT_FROM_USER) {
            addRecipient(alias);
        }
        if ((participant.isChatOrPhoto() && wanted.size() < MOST_FOR_SUGGESTIONS)
                || own.containsKey(alias)
                || contacts.isEdited(alias)
                || !contacts.findByCard(alias).isEmpty()
                || !contacts.findByName(participant.name()).isEmpty()) {
            wanted.add(alias);
        }
    }

    private boolean isOwn(PersonId alias) {
        PersonId root = contacts.findRoot(alias);
        return root.isAlias()
                ? (own.containsKey(alias) && !contacts.isRejected(alias, PersonId.ME))
                        || contacts.findByCard(alias).contains(PersonId.ME)
                : root.equals(PersonId.ME);
    }

    /** The frequencies of the index include unreadable and deleted records, so they only choose what to count. */
    private void addMostFrequentAddress() throws IOException {
        int least = Math.max(FEWEST_OWN_EMAILS, emails / OWN_SHARE);
        Set<PersonId> frequent = new HashSet<>();
        TermsEnum terms = MultiTerms.getTerms(records.snapshot().reader(), Documents.ALIASES)
                .iterator();
        for (BytesRef term = terms.next(); term != null; term = terms.next()) {
            if (terms.docFreq() >= least) {
                PersonId.parse(term.utf8ToString())
                        .filter(alias -> alias.type() == PersonId.Type.EMAIL)
                        .ifPresent(frequent::add);
            }
        }
        List<AliasUsage> top = count(records, frequent).values().stream()
                .filter(alias -> alias.records() >= least && !alias.isService() && alias.hasRole(Role.RECIPIENT))
                .sorted(Comparator.comparingInt(alias -> -alias.records()))
                .toList();
        if (top.size() == 1
                || (top.size() > 1 && top.getFirst().records() > top.get(1).records())) {
            own.put(top.getFirst().id(), Reason.FREQUENT);
            wanted.add(top.getFirst().id());
        }
    }

    private void addRecipients(Set<PersonId> user) throws IOException {
        var senders = new ParticipantScan<Participant>(
                one -> Optional.of(one).filter(_ -> one.role().isSender() && user.contains(one.alias())));
        var recipients = new ParticipantScan<Participant>(one -> {
            if (!one.role().isSender()) {
                addRecipient(one.alias());
            }
            return Optional.empty();
        });
        records.forEach(Documents.ofAliases(user), document -> {
            if (!senders.read(document).isEmpty()) {
                recipients.read(document);
            }
        });
    }

    private void addRecipient(PersonId alias) {
        if (writtenTo.size() <= MOST_RECIPIENTS) {
            writtenTo.add(alias);
        }
    }
}
