package datapunk.lake.search.quote;

import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.bus.search.SearchResults.ParsedFilter;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.query.ReadableStatistics;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.syntax.Part;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.BytesRef;

/** The words that say what a question is about, each weighted by its rarity among the caller's records. For one request. */
final class QuestionTerms {
    private static final int MAX_TERMS = 20;
    private static final int MIN_PART = 3;
    private static final int MIN_UNLISTED_PART = 5;
    private static final float GENERIC_SHARE = 0.35f;

    /** Names, and German nouns, say more than the other words, which a text may express differently. */
    private static final float CAPITALISED_FACTOR = 1.4f;

    private static final Set<String> GERMAN_ASKING = split("wann wo wer wen wem wessen warum wieso weshalb woher wohin"
            + " womit wofur wovon woruber worum wieviel wieviele viel viele lange lang hoch oft lautet lauten heisst"
            + " hiess gibt gab wurde wurden soll darf bitte sag nenne mal eigentlich nochmal uhr");
    private static final Set<String> ENGLISH_ASKING =
            split("whats many much long often please tell remind give can will"
                    + " must shall need get got us ll ve re don didn exactly actually mine now again still");

    /** Words for the form of an answer. Many texts have them, and the right one may not. */
    private static final Set<String> GENERIC = split("number code reference id date time day year name called kind type"
            + " cost costs price pay paid amount address say said write wrote send sent told mention email mail message"
            + " note go going come coming take make use used last next first new current happen happened nummer datum"
            + " zeit tag jahr kostet kosten gekostet preis zahlen bezahlt betrag adresse gesagt geschrieben geschickt"
            + " nachricht notiz kommt geht findet statt letzte letzten nachste nachsten neue neuen");

    private final ReadableStatistics statistics;
    private final String text;
    private final Language language;
    private final Optional<AnswerType> type;
    private final List<QuestionTerm> terms = new ArrayList<>();
    private final BitSet names = new BitSet();
    private final Set<BytesRef> seen = new HashSet<>();
    private final Map<String, float[]> ratings = new HashMap<>();

    QuestionTerms(ParsedQuery query, List<Correction> typos, ReadableStatistics statistics) throws IOException {
        this.statistics = statistics;
        text = query.meaning();
        language = detectLanguage(Tokens.sequence(text));
        type = AnswerType.detect(text);
        Map<String, String> corrected = new HashMap<>();
        typos.forEach(typo -> corrected.put(typo.word(), typo.suggestion()));
        for (Part part : query.parts()) {
            Optional<ParsedFilter> preference = query.preferences().stream()
                    .filter(one -> one.span().start() <= part.start()
                            && part.end() <= one.span().end())
                    .findFirst();
            boolean isCapitalised = part.start() > 0 && part.value().matches("\\p{Lu}.*");
            for (String word : Tokens.sequence(part.operator().isEmpty() ? part.value() : "")) {
                if (!isStopWord(word) && terms.size() < MAX_TERMS) {
                    // German has no list of words, so a correct one that no text has would count as a typo.
                    boolean isKnown = language == Language.DE
                            || !Synonyms.find(word, language).isEmpty();
                    String meant = isKnown ? word : corrected.getOrDefault(word, word);
                    add(meant, isCapitalised, preference);
                }
            }
        }
    }

    String getText() {
        return text;
    }

    Language getLanguage() {
        return language;
    }

    List<QuestionTerm> list() {
        return terms;
    }

    boolean hasType() {
        return type.isPresent();
    }

    /** Whether a sentence has a date, an amount or whatever else the question expects. */
    boolean isExpected(String sentence) {
        return type.isPresent() && type.get().occursIn(sentence, text);
    }

    /** Matches the records that have any term. */
    Query toQuery() {
        var query = new BooleanQuery.Builder();
        terms.forEach(term -> query.add(term.toQuery(), Occur.SHOULD));
        return query.build();
    }

    /** Rates how well a text has each term. */
    float[] rateText(String other) {
        var best = new float[terms.size()];
        Tokens.forEach(other, (word, _, _) -> raise(best, rateWord(word.toString()), 1));
        return best;
    }

    /** Rates how well a folded word stands for each term. The result is empty if it stands for none. */
    float[] rateWord(String word) {
        return ratings.computeIfAbsent(word, _ -> {
            BytesRef english = Stems.of(word, Language.EN);
            BytesRef german = Stems.of(word, Language.DE);
            var rated = new float[terms.size()];
            float sum = 0;
            for (int i = 0; i < rated.length; i++) {
                rated[i] = terms.get(i).rate(word, english, german);
                sum += rated[i];
            }
            return sum > 0 ? rated : new float[0];
        });
    }

    /** Computes the share of the question that some ratings cover, with or without its dates. */
    float computeShare(float[] rated, boolean withDates) {
        float covered = 0;
        float all = 0;
        for (int i = 0; i < rated.length; i++) {
            float weight = withDates || !terms.get(i).isDate() ? terms.get(i).getWeight() : 0;
            covered += weight * rated[i];
            all += weight;
        }
        return all == 0 ? 0 : covered / all;
    }

    /** Whether some ratings lack a name of the question, other than the place that only ranks. */
    boolean lacksName(float[] rated) {
        return names.stream().anyMatch(i -> rated[i] == 0);
    }

    /** Raises ratings to a share of others. */
    static void raise(float[] ratings, float[] others, float share) {
        for (int i = 0; i < others.length; i++) {
            ratings[i] = Math.max(ratings[i], share * others[i]);
        }
    }

    private void add(String word, boolean isCapitalised, Optional<ParsedFilter> preference) throws IOException {
        List<String> parts = language == Language.DE && preference.isEmpty() ? splitCompound(word) : List.of(word);
        for (String part : parts) {
            if (seen.add(Stems.of(part, language))) {
                double rarity =
                        Math.log(1 + (statistics.countRecords() + 1.0) / (Math.max(1, countRecords(part)) + 0.5));
                float weight = (float) rarity
                        * (isCapitalised ? CAPITALISED_FACTOR : 1)
                        * (GENERIC.contains(part) ? GENERIC_SHARE : 1);
                names.set(terms.size(), isCapitalised && language == Language.EN && preference.isEmpty());
                terms.add(new QuestionTerm(part, word, language, weight, preference));
            }
        }
    }

    /** Splits "Mitgliedsnummer" into two listed words, and a word that no text has into two that some have. */
    private List<String> splitCompound(String word) throws IOException {
        if (!Synonyms.find(word, language).isEmpty()) {
            return List.of(word);
        }
        boolean isAbsent = countRecords(word) == 0;
        for (int at = MIN_PART; at <= word.length() - MIN_PART; at++) {
            String first = word.substring(0, at);
            String head = word.substring(at);
            String unjoined = first.replaceFirst("(?<=....)s$", "");
            boolean isGeneric = GENERIC.contains(head) && at >= MIN_UNLISTED_PART;
            if (isGeneric || (isWord(head, isAbsent) && isWord(unjoined, isAbsent))) {
                return List.of(unjoined, head);
            }
        }
        return List.of(word);
    }

    private boolean isWord(String part, boolean mayBeUnlisted) throws IOException {
        return !Synonyms.find(part, language).isEmpty()
                || (mayBeUnlisted && part.length() >= MIN_UNLISTED_PART && countRecords(part) > 0);
    }

    private int countRecords(String word) throws IOException {
        int count = 0;
        for (BytesRef stem : Stems.ofQuery(word)) {
            count += statistics.countRecords(new Term(Documents.STEMS, stem));
        }
        return count;
    }

    private boolean isStopWord(String word) {
        return Stems.isIgnored(word)
                || word.matches("[a-z]")
                || language.isStopWord(word)
                || (language == Language.DE ? GERMAN_ASKING : ENGLISH_ASKING).contains(word);
    }

    /** A question is too short for {@link Language#of}. "Was" is English too, but hardly as the only stop word. */
    private static Language detectLanguage(List<String> words) {
        long german = words.stream()
                .filter(word -> Language.DE.isStopWord(word) || GERMAN_ASKING.contains(word))
                .count();
        long english = words.stream()
                .filter(word -> Language.EN.isStopWord(word) || word.equals("i"))
                .count();
        return german > 0 && german >= english ? Language.DE : Language.EN;
    }

    private static Set<String> split(String words) {
        return Set.of(words.split(" ", -1));
    }
}
