package datapunk.lake.search.people;

import datapunk.lake.bus.search.LinkedPerson.Alias;
import datapunk.lake.bus.search.LinkedPerson.Reason;
import datapunk.lake.bus.store.PersonId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds who else may be a person, going by names alone. */
record Suggestions(Person person, LinkedContacts contacts) {
    private static final int LIMIT = 20;

    /** Returns the likeliest ones: equal names before first names, and then those with the most records. */
    List<Alias> choose(List<Person> everybody) {
        return everybody.stream()
                .flatMap(other ->
                        compare(other).filter(_ -> isCandidate(other)).map(reason -> describe(other, reason)).stream())
                .sorted(Comparator.comparing(Alias::reason)
                        .thenComparingInt(alias -> -alias.records())
                        .thenComparing(Alias::id))
                .limit(LIMIT)
                .toList();
    }

    private boolean isCandidate(Person other) {
        return !other.id().equals(person.id())
                && !other.id().equals(PersonId.ME)
                && !contacts.isRejected(other.id(), person.id())
                && (other.hasCard()
                        || !other.aliases().stream()
                                .allMatch(link -> link.usage().isService()));
    }

    /** Only a main name counts as a first name. Otherwise, all people whom some email calls "Ida" would match. */
    private Optional<Reason> compare(Person other) {
        if (person.names().isEmpty() || other.names().isEmpty()) {
            return Optional.empty();
        }
        String name = person.names().getFirst();
        String otherName = other.names().getFirst();
        if (person.names().contains(otherName) || other.names().contains(name)) {
            return Optional.of(
                    PersonNames.isFull(person.name()) && PersonNames.isFull(other.name())
                            ? Reason.NAME
                            : Reason.FIRST_NAME);
        }
        return PersonNames.abbreviates(name, otherName) || PersonNames.abbreviates(otherName, name)
                ? Optional.of(Reason.FIRST_NAME)
                : Optional.empty();
    }

    private static Alias describe(Person other, Reason reason) {
        return other.aliases().stream()
                .map(Person.Link::usage)
                .filter(alias -> alias.id().equals(other.id()))
                .findFirst()
                .map(alias -> alias.describe(reason))
                .orElseGet(() -> new Alias(other.id().text(), other.id().type(), other.name(), List.of(), 0, reason));
    }
}
