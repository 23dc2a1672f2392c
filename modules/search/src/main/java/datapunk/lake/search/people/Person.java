package datapunk.lake.search.people;

import datapunk.lake.bus.mail.ContactApi.ContactEntry;
import datapunk.lake.bus.search.LinkedPerson.Reason;
import datapunk.lake.bus.store.PersonId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The contacts and aliases of one person.
 *
 * @param names all of them, folded
 * @param aliases the most frequent first
 * @param isListed whether the person has a card, or the user has written to, called or linked them
 */
record Person(
        PersonId id,
        String name,
        List<String> names,
        List<ContactEntry> contacts,
        List<Link> aliases,
        boolean isListed) {

    /** An alias, and why it is this person's. */
    record Link(AliasUsage usage, Reason reason) {}

    /** Creates a person. The ID is that of an alias only if the caller can see it in a record. */
    static Person create(PersonId root, List<ContactEntry> cards, List<Link> links, boolean isContacted) {
        List<ContactEntry> contacts = cards.stream()
                .sorted(Comparator.comparing(card -> !card.id().equals(root.text())))
                .toList();
        List<Link> aliases = links.stream()
                .sorted(Comparator.comparingInt((Link link) -> -link.usage().records())
                        .thenComparing(link -> link.usage().id().text()))
                .toList();
        boolean isVisible = !root.isAlias()
                || aliases.stream().anyMatch(link -> link.usage().id().equals(root));
        List<String> names = Stream.concat(
                        contacts.stream().flatMap(card -> card.names().stream()),
                        aliases.stream().map(link -> link.usage().chooseName()))
                .filter(name -> !name.isEmpty())
                .toList();
        return new Person(
                isVisible ? root : aliases.getFirst().usage().id(),
                names.isEmpty() ? "" : names.getFirst(),
                names.stream()
                        .map(PersonNames::fold)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList(),
                contacts,
                aliases,
                !root.equals(PersonId.ME) && (isContacted || !contacts.isEmpty()));
    }

    boolean hasCard() {
        return !contacts.isEmpty();
    }

    List<PersonId> listAliases() {
        return aliases.stream().map(link -> link.usage().id()).toList();
    }

    List<String> listAddresses() {
        return Stream.concat(
                        contacts.stream().flatMap(card -> card.addresses().stream()),
                        listAliases().stream()
                                .filter(alias -> alias.type() == PersonId.Type.EMAIL)
                                .map(PersonId::text))
                .distinct()
                .toList();
    }
}
