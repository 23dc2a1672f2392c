package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.SearchResults.Correction;
import datapunk.lake.search.question.ParsedQuestion.Declined;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.QuestionPart.Unknown;
import datapunk.lake.search.question.RelationSplitter.Reading;
import datapunk.lake.search.text.Tokens;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns a sentence or keywords into a structured question. If any word is not understood, there is none. */
public record QuestionParser(NameLookup names, LocalDate today, ZoneId zone) {
    private static final int MAX_LENGTH = 300;
    private static final int MAX_WORDS = 30;
    private static final int MAX_TYPOS = 2;

    /** Quotation marks, operators, exclusions, wildcards and comparison signs. */
    private static final Pattern SEARCH_SYNTAX = Pattern.compile("[\"“”„«»*<>=]|\\p{L}:\\S|(?:^|\\s)-\\p{L}");

    /** Whether a text is short enough, and has none of the syntax of a search. */
    public static boolean mayBeQuestion(String text) {
        return text.length() <= MAX_LENGTH
                && !text.isBlank()
                && !SEARCH_SYNTAX.matcher(text).find();
    }

    /** Parses a text, and corrects its typos if that is needed. */
    public ParsedQuestion parse(String text) {
        if (!mayBeQuestion(text)) {
            return new Declined(Refusal.SEARCH_SYNTAX, List.of());
        }
        List<String> words = QuestionText.splitWords(QuestionText.selectQuestion(text, names));
        ParsedQuestion parsed = parseWords(words);
        if (parsed instanceof Declined(Refusal _, List<String> unknown)
                && !unknown.isEmpty()
                && unknown.size() <= MAX_TYPOS) {
            var corrector =
                    new SpellingCorrector(TypedWords.readInBothLanguages(words).getFirst().vocabulary, names);
            List<Understood> readings = correct(
                            words,
                            unknown,
                            unknown.stream().map(corrector::listCandidates).toList(),
                            List.of())
                    .toList();
            if (readings.stream().map(Understood::query).distinct().count() == 1) {
                return readings.getFirst();
            }
        }
        return parsed;
    }

    /** Parses the words with each candidate for each unknown one. */
    private Stream<Understood> correct(
            List<String> words, List<String> unknown, List<Set<String>> candidates, List<Correction> made) {
        if (made.size() == unknown.size()) {
            return parseWords(words) instanceof Understood understood
                    ? Stream.of(new Understood(understood.query(), understood.rule(), made))
                    : Stream.empty();
        }
        String typo = unknown.get(made.size());
        return candidates.get(made.size()).stream().flatMap(candidate -> {
            List<String> corrected = words.stream()
                    .map(word -> word.equals(typo) ? candidate : word)
                    .toList();
            List<Correction> all = Stream.concat(made.stream(), Stream.of(new Correction(typo, candidate)))
                    .toList();
            return correct(corrected, unknown, candidates, all);
        });
    }

    /** Reads words in the language that knows more of them, or else in the other. If both fail, the first says why. */
    ParsedQuestion parseWords(List<String> typed) {
        if (typed.size() > MAX_WORDS) {
            return new Declined(Refusal.SEARCH_SYNTAX, List.of());
        }
        ParsedQuestion plain = parseIn(TypedWords.readInBothLanguages(typed));
        if (plain instanceof Understood understood && understood.query().subject() != Subject.EVENTS) {
            return plain;
        }
        List<TypedWords> aboutMoney = TypedWords.readAboutMoney(QuestionText.spellForMoney(typed));
        return aboutMoney.isEmpty() ? plain : choose(plain, parseIn(aboutMoney), aboutMoney.getFirst());
    }

    /** "My next flight" is a booking if there is one. Of two failures, that with fewer unknown words says why. */
    private ParsedQuestion choose(ParsedQuestion plain, ParsedQuestion money, TypedWords words) {
        return switch (money) {
            case Understood understood ->
                (plain instanceof Declined && MoneySenses.namesMoney(words.possible))
                                || names.hasAnswer(understood.query())
                        ? money
                        : plain;
            case Declined declined ->
                plain instanceof Declined other
                                && (declined.unknownWords().size()
                                        < other.unknownWords().size())
                        ? money
                        : plain;
        };
    }

    private ParsedQuestion parseIn(List<TypedWords> languages) {
        List<String> typed = languages.getFirst().typed;
        Optional<Reading> related = new RelationSplitter(this, languages.getFirst()).read();
        if (related.isPresent() && !related.get().yieldsToPlain()) {
            return related.get().question();
        }
        ParsedQuestion plain = parsePlain(typed, languages);
        return plain instanceof Declined && related.isPresent() ? related.get().question() : plain;
    }

    private ParsedQuestion parsePlain(List<String> typed, List<TypedWords> languages) {
        List<Declined> failures = new ArrayList<>();
        for (TypedWords words : languages) {
            try {
                List<QuestionPart> parts = new SentenceReader(words, names, today, zone).read();
                List<String> unknown = parts.stream()
                        .flatMap(
                                part -> part instanceof Unknown(int word) ? Stream.of(typed.get(word)) : Stream.empty())
                        .toList();
                if (unknown.isEmpty()) {
                    return interpret(parts);
                }
                failures.add(new Declined(Refusal.UNKNOWN_WORD, dropOrderWords(unknown)));
            } catch (RefusalException e) {
                failures.add(new Declined(e.refusal(), List.of()));
            }
        }
        return failures.getFirst();
    }

    /** In "since my wedding", it is the wedding that is not known. */
    private static List<String> dropOrderWords(List<String> unknown) {
        return unknown.stream()
                .filter(word -> !RelationMarker.isOrderWord(Tokens.fold(word)))
                .toList();
    }

    private ParsedQuestion interpret(List<QuestionPart> read) {
        try {
            List<QuestionPart> parts = BirthdayPeriod.resolve(read, names, today);
            return ComparisonSplitter.isComparison(parts)
                    ? ComparisonRules.decide(parts, today)
                    : new SentenceInterpreter(Sentence.of(parts, today)).interpret();
        } catch (RefusalException e) {
            return new Declined(e.refusal(), List.of());
        }
    }
}
