package datapunk.lake.search.subject;

import datapunk.lake.search.index.IndexedTitles;
import datapunk.lake.search.text.PhraseLists;
import datapunk.lake.search.text.Tokens;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.RegexpQuery;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Turns the words of a title into a query. A title must have each word, in any order and in one of its forms.
 *
 * <p>The forms of a word are its singular and plural, and its German compounds with a noun for a kind of appointment.
 * For example, "Zahnarzt" also finds "Zahnarzttermine". Any other longer word is a different word, so "Dark" does not
 * find "Darkness". For appointments, a compound also finds its first part, a noun such as "Training" finds its
 * compounds, and a kind of place finds its synonyms: "Zahnarzttermin" finds "Dentist".
 */
final class TitleWords {
    /** The last parts of compounds. */
    private static final List<String> HEADS = List.of(
            ("termin besuch stunde kurs unterricht training probe treffen meeting besprechung gesprach sitzung abend "
                            + "feier party kontrolle untersuchung behandlung praxis prufung seminar workshop rezept")
                    .split(" "));

    /** The last parts that add nothing to the meaning of an appointment's title. */
    private static final Pattern PLAIN_COMPOUND = Pattern.compile("(.{4,}?)s?(?:termin|besuch)(?:en?)?");

    private static final Pattern SIBILANT = Pattern.compile(".*(?:s|x|z|ch|sh|o)");
    private static final Pattern LETTERS = Pattern.compile("[a-z]+");

    /** A shorter word with a German ending is often another word, as "plane" is. */
    private static final int SHORTEST_GERMAN_STEM = 5;

    private static final int SHORTEST_STEM = 3;

    private static final List<List<String>> SYNONYMS = PhraseLists.readLines("places").stream()
            .map(line ->
                    PhraseLists.expand(line).stream().map(Tokens::normalise).toList())
            .toList();

    private TitleWords() {}

    /** Matches the records of a kind whose titles have some words. */
    static Query match(RecordKind kind, String text) {
        String field = IndexedTitles.nameField(kind.observation());
        if (kind != RecordKind.EVENTS) {
            return matchAll(text, word -> matchForms(field, word));
        }
        return matchAny(Stream.concat(
                Stream.of(matchAll(text, word -> matchInAppointment(field, word))),
                matchSynonyms(field, Tokens.normalise(text))));
    }

    /** Whether a title that is not read from the index has some words. Every title has none. */
    static boolean areIn(String title, String text) {
        return compile(text).test(title);
    }

    /** Returns the same test for many titles. */
    static Predicate<String> compile(String text) {
        List<Set<String>> words =
                Tokens.sequence(text).stream().map(TitleWords::listForms).toList();
        Map<String, Boolean> tested = new HashMap<>();
        return title -> words.isEmpty()
                || tested.computeIfAbsent(title, _ -> {
                    List<String> own = Tokens.sequence(title);
                    return words.stream().noneMatch(forms -> Collections.disjoint(forms, own));
                });
    }

    private static Query matchInAppointment(String field, String word) {
        Matcher compound = PLAIN_COMPOUND.matcher(word);
        String core = compound.matches() ? compound.group(1) : word;
        Stream<Query> compounds = listStems(word).stream()
                .filter(HEADS::contains)
                .map(head -> new RegexpQuery(new Term(field, ".{4,}" + head + "(e|en|n|s)?")));
        return matchAny(Stream.of(
                        Stream.of(matchForms(field, word), matchForms(field, core)),
                        listStems(core).stream().flatMap(stem -> matchSynonyms(field, stem)),
                        compounds)
                .flatMap(Function.identity()));
    }

    private static Stream<Query> matchSynonyms(String field, String phrase) {
        return SYNONYMS.stream()
                .filter(line -> line.contains(phrase))
                .flatMap(List::stream)
                .map(synonym -> matchAll(synonym, word -> matchForms(field, word)));
    }

    private static Query matchAll(String text, Function<String, Query> matchWord) {
        var all = new BooleanQuery.Builder();
        Tokens.sequence(text).forEach(word -> all.add(matchWord.apply(word), Occur.FILTER));
        return all.build();
    }

    private static Query matchAny(Stream<Query> queries) {
        var any = new BooleanQuery.Builder();
        queries.forEach(query -> any.add(query, Occur.SHOULD));
        return any.build();
    }

    private static Query matchForms(String field, String word) {
        return new TermInSetQuery(
                field, listForms(word).stream().map(BytesRef::new).toList());
    }

    /** Lists the words of a title that a folded word finds. */
    static Set<String> listForms(String word) {
        Set<String> forms = new HashSet<>();
        for (String stem : listStems(word)) {
            forms.addAll(inflect(stem));
        }
        if (word.length() > SHORTEST_STEM) {
            for (String head : HEADS) {
                for (String link : List.of("", "s", "n")) {
                    forms.addAll(inflect(word + link + head));
                }
            }
        }
        return forms;
    }

    /** Lists a word itself, and the words of which it can be the plural. */
    private static Set<String> listStems(String word) {
        Set<String> stems = new HashSet<>(Set.of(word));
        for (int cut = 1; cut <= "ies".length() && cut < word.length(); cut++) {
            String start = word.substring(0, word.length() - cut);
            Stream.of(start, start + "y")
                    .filter(stem -> inflect(stem).contains(word))
                    .forEach(stems::add);
        }
        return stems;
    }

    /** Lists a word and the plurals that it could have in English or German. */
    private static List<String> inflect(String stem) {
        List<String> forms = new ArrayList<>(List.of(stem));
        if (stem.length() < SHORTEST_STEM
                || stem.equals("new")
                || !LETTERS.matcher(stem).matches()) {
            return forms;
        }
        if (!stem.endsWith("s")) {
            forms.add(stem + "s");
        }
        if (SIBILANT.matcher(stem).matches()) {
            forms.add(stem + "es");
        }
        if (stem.endsWith("y")) {
            forms.add(stem.substring(0, stem.length() - 1) + "ies");
        }
        if (stem.length() >= SHORTEST_GERMAN_STEM || HEADS.contains(stem)) {
            boolean takesN = stem.endsWith("e") || stem.endsWith("el");
            forms.addAll(takesN ? List.of(stem + "n") : List.of(stem + "e", stem + "en"));
        }
        return forms;
    }
}
