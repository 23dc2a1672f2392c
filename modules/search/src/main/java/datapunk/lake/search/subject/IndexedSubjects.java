package datapunk.lake.search.subject;

import static datapunk.lake.bus.search.HistoryQuery.Measure.COUNT;
import static datapunk.lake.bus.search.HistoryQuery.Measure.DAYS;
import static datapunk.lake.bus.search.HistoryQuery.Measure.DURATION;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.text.Tokens;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The subjects whose records are read from the search index. */
public final class IndexedSubjects {
    private IndexedSubjects() {}

    /** Whether a subject is read from the index, and so has no answer while the index lags. */
    public static boolean contains(Subject subject) {
        return Set.of(Subject.CONTACT, Subject.PLAYS, Subject.PHOTOS, Subject.ENCOUNTERS, Subject.BIRTHDAYS)
                        .contains(subject)
                || RecordKind.of(subject).isPresent();
    }

    /** Lists the data that a caller must be allowed to read for a question about such a subject, other than places. */
    public static Set<KindGroup> listGroups(HistoryQuery query) {
        return listGroups(query.subject(), query.conditions().channel().orElse(Channel.WRITTEN));
    }

    static Set<KindGroup> listGroups(Subject subject, Channel channel) {
        if (subject == Subject.ENCOUNTERS) {
            return Set.of(KindGroup.APPOINTMENTS, KindGroup.PHOTOS);
        }
        if (subject != Subject.CONTACT) {
            return Set.of(describe(subject).group());
        }
        return switch (channel) {
            case EMAIL -> Set.of(KindGroup.MAIL);
            case CHAT, CALL -> Set.of(KindGroup.CHATS);
            case WRITTEN -> Set.of(KindGroup.MAIL, KindGroup.CHATS);
        };
    }

    static SubjectRules describe(Subject subject) {
        return switch (subject) {
            case CONTACT ->
                new SubjectRules(
                        KindGroup.CHATS,
                        false,
                        List.of(COUNT, DURATION, DAYS),
                        Set.of(Grouping.PERSON),
                        Set.of("person", "person_id", "channel", "service", "direction"),
                        ContactFacts::read);
            case PLAYS ->
                new SubjectRules(
                        KindGroup.WEB,
                        false,
                        List.of(COUNT, DURATION, DAYS),
                        Set.of(Grouping.ARTIST, Grouping.TRACK),
                        Set.of("artist", "track", "service"),
                        PlayFacts::read);
            case PHOTOS ->
                new SubjectRules(
                        KindGroup.PHOTOS,
                        false,
                        List.of(COUNT, DAYS),
                        Set.of(Grouping.PERSON),
                        Set.of("person", "person_id", "shows"),
                        PhotoFacts::read);
            case BIRTHDAYS -> describeWithPeople(KindGroup.CONTACTS, BirthdayFacts::read);
            case ENCOUNTERS -> describeWithPeople(KindGroup.PHOTOS, EncounterFacts::read);
            default -> describe(RecordKind.of(subject).orElseThrow(() -> refuse("This subject is not supported.")));
        };
    }

    private static SubjectRules describeWithPeople(KindGroup group, SubjectRules.FactReader reader) {
        return new SubjectRules(
                group, false, List.of(COUNT, DAYS), Set.of(Grouping.PERSON), Set.of("person", "person_id"), reader);
    }

    private static SubjectRules describe(RecordKind kind) {
        Set<Grouping> groupings = EnumSet.noneOf(Grouping.class);
        Set<String> conditions = new HashSet<>();
        if (kind.hasTitle()) {
            conditions.add("title");
        }
        if (kind.hasRankedTitle()) {
            groupings.add(Grouping.TITLE);
        }
        if (kind.hasPeople()) {
            conditions.addAll(List.of("person", "person_id"));
            groupings.add(Grouping.PERSON);
        }
        if (kind.hasEpisodes()) {
            conditions.add("kind");
        }
        if (!kind.services().isEmpty()) {
            conditions.add("service");
        }
        return new SubjectRules(
                kind.group(),
                false,
                kind.hasDuration() ? List.of(DURATION, COUNT, DAYS) : List.of(COUNT, DAYS),
                groupings,
                conditions,
                scan -> RecordFacts.read(scan, kind));
    }

    /** Checks the values of the conditions that apply to such a subject; fault {@code question-invalid}. */
    public static void checkConditions(HistoryQuery query) {
        HistoryConditions conditions = query.conditions();
        List<Service> services = listServices(query.subject());
        if (conditions.service().isPresent()
                && !services.contains(conditions.service().get())) {
            throw refuse("The services of " + RecordJson.toCode(query.subject()) + " are: "
                    + services.stream().map(RecordJson::toCode).collect(Collectors.joining(", ")) + ".");
        }
        if (query.subject() == Subject.WATCHES
                && !List.of("", RecordFacts.FILM, RecordFacts.EPISODE).contains(conditions.kind())) {
            throw refuse("The kind of watches is `film` or `episode`.");
        }
        if (query.subject() == Subject.BIRTHDAYS
                && query.from().isEmpty()
                && !Set.of(Operation.NEXT, Operation.LAST).contains(query.operation())) {
            throw refuse("Birthdays recur without a beginning. Set `from`, or use the operation `next` or `last`.");
        }
        if (!conditions.title().isEmpty() && Tokens.sequence(conditions.title()).isEmpty()) {
            throw refuse("`title` must have a word.");
        }
        if (!conditions.shows().isEmpty() && !isPlainCount(query)) {
            throw refuse(
                    "What photos show is uncertain, so `shows` applies only to a count of photos, with a period, place and person.");
        }
        if (!conditions.shows().isEmpty() && Tokens.sequence(conditions.shows()).isEmpty()) {
            throw refuse("`shows` must have a word.");
        }
    }

    static boolean isPlainCount(HistoryQuery query) {
        return Set.of(Operation.COUNT, Operation.TOTAL).contains(query.operation())
                && query.measure().equals(Optional.of(COUNT))
                && query.by().isEmpty()
                && query.conditions().weekdays().isEmpty()
                && query.limits().equals(HistoryLimits.NONE)
                && query.relation().isEmpty();
    }

    /** Lists the services that the records of a subject can come from. */
    public static List<Service> listServices(Subject subject) {
        return switch (subject) {
            case CONTACT ->
                Stream.of(Service.values()).filter(Service::isMessenger).toList();
            case PLAYS -> List.of(Service.SPOTIFY, Service.YOUTUBE);
            default -> RecordKind.of(subject).map(RecordKind::services).orElse(List.of());
        };
    }

    private static RuntimeException refuse(String problem) {
        return Fault.user("question-invalid", problem).exception();
    }
}
