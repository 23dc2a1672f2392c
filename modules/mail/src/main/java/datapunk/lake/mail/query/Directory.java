package datapunk.lake.mail.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The contacts of one account, merged and sorted by name. Immutable. */
final class Directory {
    private record Entry(Contact contact, String sortName, String searchText) {}

    private final List<Entry> entries;
    private final List<Contact> all;
    private final Map<UUID, Contact> byCard = new HashMap<>();
    private final Map<String, Contact> byAddress = new HashMap<>();

    Directory(List<Card> versions) {
        entries = Contact.merge(versions).stream()
                .map(contact -> new Entry(contact, Contact.fold(contact.name()), contact.searchText()))
                .sorted(Comparator.comparing((Entry entry) -> entry.sortName().isEmpty())
                        .thenComparing(Entry::sortName))
                .toList();
        all = entries.stream().map(Entry::contact).toList();
        for (Contact contact : all) {
            contact.versions().forEach(card -> byCard.put(card.id(), contact));
            contact.outdated().stream()
                    .flatMap(Card::addresses)
                    .forEach(address -> byAddress.putIfAbsent(address, contact));
            contact.cards().stream().flatMap(Card::addresses).forEach(address -> byAddress.put(address, contact));
        }
    }

    /** The contacts whose names, addresses and details contain all words of a query. */
    List<Contact> search(String query) {
        if (query.isEmpty()) {
            return all;
        }
        String[] words = Contact.fold(query).split("\\s+", -1);
        List<Contact> found = new ArrayList<>();
        for (Entry entry : entries) {
            if (containsAll(entry.searchText(), words)) {
                found.add(entry.contact());
            }
        }
        return found;
    }

    private static boolean containsAll(String text, String[] words) {
        for (String word : words) {
            if (!text.contains(word)) {
                return false;
            }
        }
        return true;
    }

    Optional<Contact> findByCard(UUID id) {
        return Optional.ofNullable(byCard.get(id));
    }

    /** The contact who has this address, or else one who had it. */
    Optional<Contact> findByAddress(String address) {
        return Optional.ofNullable(byAddress.get(address));
    }
}
