package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.PlaceCategories;
import datapunk.lake.search.index.PlaceSpellings;
import datapunk.lake.search.index.Services;
import datapunk.lake.search.syntax.ParsedQuery;
import datapunk.lake.search.syntax.Part;
import datapunk.lake.search.syntax.QuestionForm;
import datapunk.lake.search.text.Highlighter;
import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import datapunk.lake.search.text.Token;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.SynonymQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** The Lucene queries for a text: any word may match, phrases must, and exclusions must not. */
final class WordQuery {
    /** Prefixes and typos are for what people type; in a long query they would only add noise and time. */
    private static final int SHORT_QUERY_WORDS = 5;

    private static final int MAX_PREFIXES = 8;
    private static final int MIN_PREFIX_LENGTH = 2;

    /** Below the score of all but the most common whole words. */
    static final float PREFIX_SCORE = 0.05f;

    /** The photos of a town, and the records of a service, come after those that name it. */
    private static final float NAME_SCORE = 2 * PREFIX_SCORE;

    /** The places of a category come before the records that mention it. */
    private static final float CATEGORY_SCORE = 100;

    private static final float EXACT_BOOST = 0.5f;
    private static final float OTHER_SUGGESTION_BOOST = 0.3f;

    private final Matcher visible;
    private final Language language;
    private final List<Query> optional = new ArrayList<>();

    /** Words such as "when" and "I" in a question. They add to a score, but find nothing and are not marked. */
    private final List<Query> frame = new ArrayList<>();

    /** The other spellings of the place names that a word is part of. */
    private final Map<String, List<Query>> spellings = new HashMap<>();

    /** The records of the areas and services whose name a word is part of. */
    private final Map<String, List<Query>> named = new HashMap<>();

    /** For each word, the records that have it or that it names. */
    private final List<Query> eachWord = new ArrayList<>();

    private final List<BooleanClause> required = new ArrayList<>();
    private final Set<BytesRef> markedStems = new HashSet<>();
    private final Set<String> markedWords = new HashSet<>();
    private final List<String> markedPrefixes = new ArrayList<>();
    private final List<Correction> corrections = new ArrayList<>();
    private final boolean correctsTypos;
    private final boolean hasText;
    private final List<Word> ranked;

    /** The ways in which a record can match the whole of a short query. */
    private final List<Query> whole = new ArrayList<>();

    /** A word of the query, whether it ends with a star, and whether the user may still be typing it. */
    private record Word(String text, boolean hasStar, boolean isLast) {}

    /**
     * Builds the queries. {@code visible} has everything that the caller may read, for correcting typos. With
     * {@code showsPlaces}, the name of an area also finds the photos that were taken there.
     */
    WordQuery(ParsedQuery query, List<Query> people, Matcher visible, boolean showsPlaces, boolean correctsTypos)
            throws IOException {
        this.visible = visible;
        this.correctsTypos = correctsTypos;
        this.language = Language.of(Tokens.of(query.meaning()));
        this.hasText = !query.meaning().isEmpty();
        List<Word> words = new ArrayList<>();
        for (Part part : query.parts()) {
            if (part.isPlain()) {
                addWords(part, part.end() == query.query().length(), words);
                preferWholeNumber(part.value());
            } else {
                require(part);
            }
        }
        people.forEach(person -> required.add(new BooleanClause(person, Occur.FILTER)));
        addOperator(query, ParsedQuery.SUBJECT, text -> phrase(Documents.SUBJECT, text));
        addOperator(
                query, ParsedQuery.LABEL, label -> new TermQuery(new Term(Documents.LABELS, Tokens.normalise(label))));
        addOperator(query, ParsedQuery.SERVICE, Services::match);
        addOperator(query, ParsedQuery.HAS, _ -> new TermQuery(Documents.WITH_ATTACHMENT));
        query.values(ParsedQuery.SUBJECT).forEach(text -> markedWords.addAll(Tokens.sequence(text)));
        if (words.stream().filter(Word::hasStar).count() > MAX_PREFIXES) {
            throw RecordFilter.invalid("Too many words end with *. Use at most " + MAX_PREFIXES + " prefixes.");
        }
        List<Word> telling = words.stream().filter(word -> !isStopWord(word)).toList();
        if (telling.size() <= SHORT_QUERY_WORDS) {
            addNames(words, name -> Services.findNamed(name).map(Services::match));
        }
        if (showsPlaces && telling.size() <= SHORT_QUERY_WORDS) {
            addNames(words, WordQuery::matchAreaOfWords);
            addSpellings(words);
            optional.add(new BoostQuery(new ConstantScoreQuery(matchCategory(query)), CATEGORY_SCORE));
        }
        ranked = telling.isEmpty() ? words : telling;
        addRanked(QuestionForm.isQuestion(query.query()), telling.size() <= SHORT_QUERY_WORDS);
    }

    /** A question that is nothing but its frame may be a title, such as "Who are you". */
    private void addRanked(boolean isQuestion, boolean isShortQuery) throws IOException {
        boolean hasFrame = isQuestion && !ranked.stream().allMatch(this::isFrame);
        var all = new BooleanQuery.Builder();
        for (Word word : ranked) {
            boolean isFrame = hasFrame && isFrame(word);
            Query query = isFrame ? matchWord(word.text(), isShortQuery) : word(word, isShortQuery);
            (isFrame ? frame : optional).add(query);
            all.add(query, Occur.FILTER);
            List<Query> ways = new ArrayList<>(named.getOrDefault(word.text(), List.of()));
            ways.add(query);
            eachWord.add(new DisjunctionMaxQuery(ways, 0));
        }
        if (ranked.size() <= SHORT_QUERY_WORDS) {
            whole.add(all.build());
        }
    }

    private boolean isFrame(Word word) {
        return !word.hasStar() && QuestionForm.isFrame(word.text(), language);
    }

    private static Optional<Query> matchAreaOfWords(String name) {
        boolean isJoined = canJoin(List.of(name.split(" ", -1)));
        return name.equals("us") ? Optional.empty() : Optional.of(photosIn(isJoined ? Tokens.join(name) : name));
    }

    /** "Senso ji" may be one word, but "I ran" is not Iran. */
    private static boolean canJoin(List<String> words) {
        return words.stream().noneMatch(word -> word.length() == 1 || Language.EN.isStopWord(word));
    }

    /** Lets the name of a visited place match however it is divided into words. */
    private void addSpellings(List<Word> words) throws IOException {
        List<String> texts = words.stream().map(Word::text).toList();
        for (int from = 0; from < texts.size(); from++) {
            for (int to = from + 1; to <= Math.min(texts.size(), from + PlaceSpellings.MAX_WORDS); to++) {
                List<String> typed = texts.subList(from, to);
                if (!canJoin(typed)) {
                    break;
                }
                for (List<String> other : visible.snapshot().getSpellings().listOthers(typed)) {
                    Query phrase = new PhraseQuery(Documents.WORDS, other.toArray(String[]::new));
                    typed.forEach(word -> spellings
                            .computeIfAbsent(word, _ -> new ArrayList<>())
                            .add(phrase));
                    markWords(other);
                }
            }
        }
    }

    /** Highlights some folded words too, except stop words. */
    void markWords(List<String> words) {
        words.stream().filter(word -> !Stems.isIgnored(word)).forEach(markedWords::add);
    }

    /** The records that have the words of a text in a field, in this order. */
    static Query phrase(String field, String text) {
        return new PhraseQuery(field, Tokens.sequence(text).toArray(String[]::new));
    }

    /** Matches the places of the category that the whole text names. */
    static Query matchCategory(ParsedQuery query) {
        return new TermQuery(new Term(Documents.LABELS, PlaceCategories.toLabel(query.meaning())));
    }

    /** The photos whose own position is in the area with this normalised or compact name. */
    static Query photosIn(String area) {
        return new TermQuery(new Term(Documents.AREAS, area));
    }

    /** The parts of a number such as INV/2023/03/0008 are common, but not in this order. */
    private void preferWholeNumber(String word) {
        if (optional.size() < SHORT_QUERY_WORDS
                && word.chars().anyMatch(Character::isDigit)
                && Tokens.sequence(word).size() > 1) {
            optional.add(phrase(Documents.WORDS, word));
        }
    }

    private void addOperator(ParsedQuery query, String type, Function<String, Query> matching) {
        query.values(type).forEach(value -> required.add(new BooleanClause(matching.apply(value), Occur.FILTER)));
        query.values(ParsedQuery.NOT + type)
                .forEach(value -> required.add(new BooleanClause(matching.apply(value), Occur.MUST_NOT)));
    }

    /** Lets words that name an area or a service also find its records. */
    private void addNames(List<Word> words, Function<String, Optional<Query>> matching) throws IOException {
        for (int from = 0; from < words.size(); from++) {
            for (int to = from + 1; to <= Math.min(words.size(), from + SHORT_QUERY_WORDS); to++) {
                List<String> name =
                        words.subList(from, to).stream().map(Word::text).toList();
                Optional<Query> records = matching.apply(String.join(" ", name));
                if (records.isPresent() && visible.exists(records.get())) {
                    optional.add(new BoostQuery(new ConstantScoreQuery(records.get()), NAME_SCORE));
                    name.forEach(word ->
                            named.computeIfAbsent(word, _ -> new ArrayList<>()).add(records.get()));
                    if (name.size() == words.size()) {
                        whole.add(records.get());
                    }
                }
            }
        }
    }

    /** Whether there is something to rank by, rather than only filters and exclusions. */
    boolean hasText() {
        return hasText;
    }

    /** The language of the text alone. */
    Language language() {
        return language;
    }

    /** What every result must satisfy, however it was found. */
    Query constraints() {
        return required.isEmpty()
                ? MatchAllDocsQuery.INSTANCE
                : new BooleanQuery.Builder()
                        .add(MatchAllDocsQuery.INSTANCE, Occur.FILTER)
                        .add(required)
                        .build();
    }

    /** The records that match by their words. */
    Query matches() {
        if (!hasText) {
            return constraints();
        }
        var query = new BooleanQuery.Builder().add(required);
        optional.forEach(word -> query.add(word, Occur.SHOULD));
        boolean hasPhrase = required.stream().anyMatch(clause -> clause.occur() == Occur.MUST);
        Query topic = query.setMinimumNumberShouldMatch(hasPhrase ? 0 : 1).build();
        if (frame.isEmpty()) {
            return topic;
        }
        var question = new BooleanQuery.Builder().add(topic, Occur.MUST);
        frame.forEach(word -> question.add(word, Occur.SHOULD));
        return question.build();
    }

    /** Those of {@link #matches} that match each word, in a query of any length. */
    Query matchEachWord() {
        var query = new BooleanQuery.Builder().add(matches(), Occur.MUST);
        eachWord.forEach(word -> query.add(word, Occur.FILTER));
        return query.build();
    }

    /** The records that have every word of a short query, or its correction. */
    Query matchAllWords() {
        return new DisjunctionMaxQuery(whole, 0);
    }

    /** The limit of BM25 for the plain words: the sum of their IDFs, including those of words that occur nowhere. */
    float computeHighestScore() throws IOException {
        ReadableStatistics statistics = visible.filter().statistics();
        double sum = 0;
        for (Word word : ranked) {
            int frequency = 0;
            for (BytesRef stem : Stems.ofQuery(word.text())) {
                frequency = Math.max(frequency, statistics.countRecords(new Term(Documents.STEMS, stem)));
            }
            sum += Math.log((statistics.countRecords() + 1.0) / (frequency + 0.5));
        }
        return (float) sum * (ranked.size() <= SHORT_QUERY_WORDS ? 1 + EXACT_BOOST : 1);
    }

    List<Correction> corrections() {
        return corrections;
    }

    Highlighter highlighter() {
        return new Highlighter(markedStems, markedWords, markedPrefixes);
    }

    /** Of Chinese, Japanese and Korean text the pairs are searched, and a character only if it stands alone. */
    private static void addWords(Part part, boolean isAtEnd, List<Word> words) {
        List<Token> tokens = Tokens.of(part.value());
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            boolean isPaired = (i > 0 && tokens.get(i - 1).type() == Token.Type.PAIR)
                    || (i + 1 < tokens.size() && tokens.get(i + 1).type() == Token.Type.PAIR);
            boolean canGrow = token.type() == Token.Type.WORD && i == tokens.size() - 1;
            String rest = part.value().substring(token.end());
            if (token.type() != Token.Type.CHARACTER || !isPaired) {
                words.add(new Word(token.text(), canGrow && rest.equals("*"), canGrow && isAtEnd && rest.isEmpty()));
            }
        }
    }

    private void require(Part part) {
        List<String> words = Tokens.sequence(part.value());
        Query phrase = new PhraseQuery(Documents.WORDS, words.toArray(String[]::new));
        if (part.operator().equals(Part.EXCLUDE)) {
            boolean isWord = words.size() == 1 && !part.isQuoted();
            required.add(new BooleanClause(isWord ? anyForm(words.getFirst()) : phrase, Occur.MUST_NOT));
        } else if (!words.isEmpty()) {
            required.add(new BooleanClause(phrase, Occur.MUST));
            markedWords.addAll(words);
        }
    }

    private boolean isStopWord(Word word) {
        return !word.hasStar()
                && (Stems.isIgnored(word.text()) || (language == Language.DE && language.isStopWord(word.text())));
    }

    private Query word(Word word, boolean isShortQuery) throws IOException {
        String text = word.text();
        mark(text);
        List<Query> forms = new ArrayList<>(List.of(matchWord(text, isShortQuery)));
        forms.addAll(spellings.getOrDefault(text, List.of()));
        if (word.hasStar() || (isShortQuery && word.isLast() && text.length() >= MIN_PREFIX_LENGTH)) {
            forms.add(new BoostQuery(new PrefixQuery(new Term(Documents.WORDS, text)), PREFIX_SCORE));
            markedPrefixes.add(text);
        }
        if (correctsTypos && isShortQuery && !word.hasStar() && !named.containsKey(text) && !anyExists(forms)) {
            List<String> similar = Typos.of(text, language, visible);
            for (String other : similar) {
                boolean isBest = other.equals(similar.getFirst());
                mark(other);
                forms.add(new BoostQuery(anyForm(other), isBest ? 1 : OTHER_SUGGESTION_BOOST));
                if (isBest) {
                    corrections.add(new Correction(text, other));
                }
            }
        }
        return forms.size() == 1 ? forms.getFirst() : new DisjunctionMaxQuery(forms, 0);
    }

    /** Both have one stem, but somebody who types "booking" does not mean a book. */
    private static Query matchWord(String word, boolean prefersExact) {
        if (!prefersExact) {
            return anyForm(word);
        }
        return new BooleanQuery.Builder()
                .add(anyForm(word), Occur.MUST)
                .add(new BoostQuery(new TermQuery(new Term(Documents.WORDS, word)), EXACT_BOOST), Occur.SHOULD)
                .build();
    }

    private boolean anyExists(List<Query> queries) throws IOException {
        for (Query query : queries) {
            if (visible.exists(query)) {
                return true;
            }
        }
        return false;
    }

    private void mark(String word) {
        markedWords.add(word);
        if (!Stems.isIgnored(word)) {
            markedStems.addAll(Stems.ofQuery(word));
        }
    }

    private static Query anyForm(String word) {
        if (Stems.isIgnored(word)) {
            return new TermQuery(new Term(Documents.WORDS, word));
        }
        var stems = new SynonymQuery.Builder(Documents.STEMS);
        Stems.ofQuery(word).forEach(stem -> stems.addTerm(new Term(Documents.STEMS, stem)));
        return stems.build();
    }
}
