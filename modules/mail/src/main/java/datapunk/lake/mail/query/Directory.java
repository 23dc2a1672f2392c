package datapunk.lake.mail.query;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** The contacts of one account, merged and sorted by name. Immutable. */
final class Directory {
    private record Entry(Contact contact, String sortName, String searchText) {}

    private record Phone(PhoneNumber number, Contact contact, boolean isOutdated) {}

    private final List<Entry> entries;
    private final List<Contact> all;
    private final Map<UUID, Contact> byCard = new HashMap<>();
    private final Map<String, Contact> byAddress = new HashMap<>();
    private final Map<String, List<Phone>> byPhoneEnd = new HashMap<>();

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
            addPhones(contact, contact.cards(), false);
            addPhones(contact, contact.outdated(), true);
        }
    }

    private void addPhones(Contact contact, List<Card> cards, boolean isOutdated) {
        cards.stream()
                .flatMap(Card::phones)
                .forEach(number -> byPhoneEnd
                        .computeIfAbsent(number.end(), _ -> new ArrayList<>(1))
                        .add(new Phone(number, contact, isOutdated)));
    }

    /** The contacts whose names, addresses and details contain all words of a query. */
    List<Contact> search(String query) {
        if (query.isEmpty()) {
            return all;
        }
        String[] words = words(query);
        List<Contact> found = new ArrayList<>();
        for (Entry entry : entries) {
            if (containsAll(entry.searchText(), words)) {
                found.add(entry.contact());
            }
        }
        return found;
    }

    static String[] words(String query) {
        return Contact.fold(query).split("\\s+", -1);
    }

    static boolean containsAll(String text, String[] words) {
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

    /**
     * The contacts who have this number, or else those who had it. Only the best matches count, and none if they are
     * different numbers, such as one national number in two countries.
     */
    List<Contact> findByPhone(PhoneNumber number) {
        List<Phone> best = byPhoneEnd.getOrDefault(number.end(), List.of()).stream()
                .collect(Collectors.groupingBy(
                        phone -> phone.number().compare(number), TreeMap::new, Collectors.toList()))
                .headMap(PhoneNumber.Match.NONE)
                .values()
                .stream()
                .findFirst()
                .orElse(List.of());
        List<PhoneNumber> numbers = best.stream().map(Phone::number).distinct().toList();
        // Two national forms of one number match only through its country.
        boolean isCertain = number.isInternational()
                && numbers.stream().allMatch(one -> one.compare(number) != PhoneNumber.Match.END);
        if (!isCertain
                && numbers.stream()
                        .anyMatch(a -> numbers.stream().anyMatch(b -> a.compare(b) == PhoneNumber.Match.NONE))) {
            return List.of();
        }
        boolean isOutdated = best.stream().allMatch(Phone::isOutdated);
        return best.stream()
                .filter(phone -> phone.isOutdated() == isOutdated)
                .map(Phone::contact)
                .distinct()
                .toList();
    }

    /** The contact who has this address, or else one who had it. */
    Optional<Contact> findByAddress(String address) {
        return Optional.ofNullable(byAddress.get(address));
    }
}
