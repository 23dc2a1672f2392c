package datapunk.lake.search.people;

import datapunk.lake.bus.mail.ContactApi.ContactEntry;
import datapunk.lake.bus.search.LinkedPerson.Reason;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.search.index.Participant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns each alias to a person. The first rule that applies decides: an edit, the user's own messages, an address or
 * number on a card, the full name of exactly one contact.
 */
final class PersonResolver {
    /** All spellings of a number end with this many equal digits. */
    private static final int COMMON_DIGITS = 6;

    private final LinkedContacts contacts;
    private final AliasCensus.Result census;
    private final Map<String, List<PersonId>> internationalNumbers;
    private final Map<PersonId, List<Person.Link>> links = new HashMap<>();

    /** Several people match if their cards share a number. */
    private record Match(List<PersonId> people, Reason reason) {}

    PersonResolver(LinkedContacts contacts, AliasCensus.Result census) {
        this.contacts = contacts;
        this.census = census;
        this.internationalNumbers = census.aliases().keySet().stream()
                .filter(alias ->
                        alias.type() == PersonId.Type.PHONE && alias.text().startsWith("+"))
                .collect(Collectors.groupingBy(PersonResolver::takeLastDigits));
    }

    /** Returns everybody, including the user and those who are not listed. */
    List<Person> resolve() {
        census.aliases().values().stream()
                .sorted(Comparator.comparing(alias -> alias.id().text()))
                .collect(Collectors.groupingBy(alias -> contacts.findRoot(findFullNumber(alias.id()))))
                .forEach(this::assign);
        Map<PersonId, List<ContactEntry>> cards = contacts.entries().stream()
                .collect(Collectors.groupingBy(card -> contacts.findRoot(LinkedContacts.toId(card.id()))));
        return Stream.of(Set.of(PersonId.ME), cards.keySet(), links.keySet())
                .flatMap(Set::stream)
                .distinct()
                .map(root -> {
                    List<Person.Link> aliases = links.getOrDefault(root, List.of());
                    return Person.create(
                            root,
                            cards.getOrDefault(root, List.of()),
                            aliases,
                            aliases.stream().anyMatch(this::isContacted));
                })
                .toList();
    }

    private boolean isContacted(Person.Link link) {
        return link.reason() == Reason.EDIT
                || (census.writtenTo().contains(link.usage().id())
                        && !link.usage().isService());
    }

    /** Aliases that are linked only to each other follow the best match of any of them, so a later card gets them all. */
    private void assign(PersonId root, List<AliasUsage> group) {
        Optional<Match> best = group.stream()
                .filter(_ -> root.isAlias())
                .flatMap(alias -> match(alias).stream())
                .min(Comparator.comparing(match -> match.reason() == Reason.NAME));
        for (AliasUsage alias : group) {
            List<PersonId> people = best.map(Match::people).orElse(List.of()).stream()
                    .filter(person -> !contacts.isRejected(alias.id(), person))
                    .toList();
            if (people.isEmpty()) {
                add(root, alias, findFullNumber(alias.id()).equals(root) ? Reason.SELF : Reason.EDIT);
            } else {
                boolean isOnlyLinked =
                        contacts.isEdited(alias.id()) && !match(alias).equals(best);
                people.forEach(person -> add(
                        person,
                        alias,
                        isOnlyLinked ? Reason.EDIT : best.orElseThrow().reason()));
            }
        }
    }

    private void add(PersonId person, AliasUsage alias, Reason reason) {
        links.computeIfAbsent(person, _ -> new ArrayList<>(1)).add(new Person.Link(alias, reason));
    }

    private Optional<Match> match(AliasUsage alias) {
        Reason own = census.own().get(alias.id());
        if (own != null && !contacts.isRejected(alias.id(), PersonId.ME)) {
            return Optional.of(new Match(List.of(PersonId.ME), own));
        }
        List<PersonId> carded = contacts.findByCard(alias.id());
        if (!carded.isEmpty()) {
            return Optional.of(new Match(carded, Reason.CARD));
        }
        List<PersonId> named = alias.participants()
                .filter(Participant::isChatOrPhoto)
                .map(Participant::name)
                .distinct()
                .filter(PersonNames::isFull)
                .flatMap(name -> contacts.findByName(name).stream())
                .distinct()
                .toList();
        return named.size() == 1 && !contacts.isRejected(alias.id(), named.getFirst())
                ? Optional.of(new Match(named, Reason.NAME))
                : Optional.empty();
    }

    /**
     * A number is the one international number that it matches, unless the user has decided. Of several forms of that
     * number, one that the user has edited stands for all, and otherwise the first by its digits.
     */
    private PersonId findFullNumber(PersonId alias) {
        if (alias.type() != PersonId.Type.PHONE || contacts.isEdited(alias)) {
            return alias;
        }
        List<PersonId> similar = internationalNumbers.getOrDefault(takeLastDigits(alias), List.of());
        if (similar.equals(List.of(alias))) {
            return alias;
        }
        List<PersonId> matches = similar.stream()
                .filter(other -> contacts.index().isSameNumber(alias, other))
                .sorted(Comparator.comparing((PersonId other) -> !contacts.isEdited(other))
                        .thenComparing(PersonId::text))
                .toList();
        boolean isOneNumber = !matches.isEmpty()
                && matches.stream().allMatch(other -> contacts.index().isSameNumber(matches.getFirst(), other));
        return isOneNumber ? matches.getFirst() : alias;
    }

    private static String takeLastDigits(PersonId number) {
        return number.text().substring(Math.max(0, number.text().length() - COMMON_DIGITS));
    }
}
