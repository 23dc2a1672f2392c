package datapunk.lake.mail.query;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.header.DisjointSets;
import datapunk.lake.mail.header.Mailbox;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One person, with the cards that address books have of them. The most detailed card is first. */
record Contact(List<Card> cards) {
    private static final Pattern PHONE = Pattern.compile("(?:.*: )?(\\+?[\\d ()/.-]{6,30})");
    private static final Pattern DATE = Pattern.compile("(?:\\d{4}|-)-\\d\\d-\\d\\d");
    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");

    /** A contact item. {@code names} holds its names and email addresses. */
    record Card(UUID id, String name, String text, List<String> names, List<String> links, String source) {
        Stream<String> addresses() {
            return names.stream().map(name -> Mailbox.parse(name).address()).filter(address -> !address.isEmpty());
        }

        /** What identifies the person: an address, or the name together with a phone number or the same details. */
        private List<String> keys() {
            String folded = fold(name) + "\n";
            Stream<String> phones = text.lines()
                    .map(PHONE::matcher)
                    .filter(line ->
                            line.matches() && !DATE.matcher(line.group(1)).matches())
                    .map(line -> folded + NOT_DIGITS.matcher(line.group(1)).replaceAll(""));
            return Stream.of(addresses(), phones, Stream.of(folded + text))
                    .flatMap(keys -> keys)
                    .toList();
        }
    }

    /** Merges the cards of each person. */
    static List<Contact> merge(List<Card> cards) {
        var groups = new DisjointSets<String>();
        for (Card card : cards) {
            card.keys().forEach(key -> groups.join(key, card.id().toString()));
        }
        Map<String, List<Card>> byPerson = new LinkedHashMap<>();
        for (Card card : cards) {
            byPerson.computeIfAbsent(groups.root(card.id().toString()), _ -> new ArrayList<>())
                    .add(card);
        }
        Comparator<Card> order = Comparator.comparing(
                        (Card card) -> card.name().isEmpty() || card.name().contains("@"))
                .thenComparingInt(card -> -card.text().length());
        return byPerson.values().stream()
                .map(group -> new Contact(group.stream().sorted(order).toList()))
                .toList();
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

    List<String> addresses() {
        return cards.stream().flatMap(Card::addresses).distinct().toList();
    }

    /** Whether its names, addresses and details contain all these folded words. */
    boolean matches(List<String> words) {
        var all = new StringBuilder();
        cards.forEach(card -> all.append(String.join("\n", card.names()))
                .append('\n')
                .append(card.text())
                .append('\n'));
        return words.stream().allMatch(fold(all.toString())::contains);
    }
}
