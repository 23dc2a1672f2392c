package datapunk.lake.mail.query;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.header.DisjointSets;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One person, with the cards that address books have of them.
 *
 * @param cards the most detailed one first
 * @param outdated the versions that a later revision has replaced
 */
record Contact(List<Card> cards, List<Card> outdated) {
    private static final Pattern MARKS = Pattern.compile("\\p{M}+");

    /** A UID with more names than this is one that a program gives to every card. */
    private static final int MOST_NAMES = 3;

    /** Merges the cards of each person. */
    static List<Contact> merge(List<Card> versions) {
        Set<String> shared = sharedUids(versions);
        var groups = new DisjointSets<String>();
        for (Card card : versions) {
            card.uidKeys(shared.contains(card.uid()))
                    .forEach(key -> groups.join(key, card.id().toString()));
        }
        Map<String, Double> newest = new HashMap<>();
        for (Card card : versions) {
            card.revised().ifPresent(time -> newest.merge(groups.root(card.id().toString()), time, Math::max));
        }
        Map<Boolean, List<Card>> byAge = versions.stream()
                .collect(Collectors.partitioningBy(card -> card.revised().isPresent()
                        && card.revised().getAsDouble()
                                < newest.getOrDefault(groups.root(card.id().toString()), 0.0)));
        List<Card> current = byAge.getOrDefault(false, List.of());
        // An address that a card has lost may now be somebody else's.
        current.forEach(
                card -> card.keys().forEach(key -> groups.join(key, card.id().toString())));
        Function<Card, String> person = card -> groups.root(card.id().toString());
        Map<String, List<Card>> outdated =
                byAge.getOrDefault(true, List.of()).stream().collect(Collectors.groupingBy(person));
        Comparator<Card> order = Comparator.comparing(
                        (Card card) -> card.name().isEmpty() || card.name().contains("@"))
                .thenComparingInt(card -> -card.text().length());
        return current.stream()
                .collect(Collectors.groupingBy(person, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> new Contact(
                        group.getValue().stream().sorted(order).toList(),
                        outdated.getOrDefault(group.getKey(), List.of())))
                .toList();
    }

    /** The UIDs that different people have. */
    private static Set<String> sharedUids(List<Card> versions) {
        Map<String, Set<String>> names = new HashMap<>();
        Set<String> shared = new HashSet<>();
        for (Card card : versions) {
            Set<String> known = names.computeIfAbsent(card.uid(), _ -> new HashSet<>());
            known.add(card.name());
            if (card.sharesUid() || known.size() > MOST_NAMES) {
                shared.add(card.uid());
            }
        }
        return shared;
    }

    /** Lower case without accents. */
    static String fold(String text) {
        return MARKS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    String id() {
        return new ItemId(ItemId.NO_TIME, cards.getFirst().id()).text();
    }

    String name() {
        return cards.getFirst().name();
    }

    Stream<Card> versions() {
        return Stream.concat(cards.stream(), outdated.stream());
    }

    /** The current addresses, then the earlier ones. */
    List<String> addresses() {
        return versions().flatMap(Card::addresses).distinct().toList();
    }

    /** Its names, addresses and details, folded. */
    String searchText() {
        return fold(versions()
                .map(card -> String.join("\n", card.names()) + "\n" + card.text())
                .collect(Collectors.joining("\n")));
    }
}
