package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.receipt.PurchaseKind;
import datapunk.lake.search.subject.RecordKind;
import datapunk.lake.search.text.PhraseLists;
import datapunk.lake.search.text.Tokens;
import java.time.DayOfWeek;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The phrases of a language. A line of its file has meanings, a colon, and phrases separated by commas. A meaning is a
 * {@link Cue} or a constant such as {@code Mode.CAR}. {@link PhraseLists} describes the phrases.
 * The nouns of each {@link RecordKind} are added to them.
 *
 * <p>Each language has a second vocabulary for questions about money, in which "flight" is a booking and "spend" is not
 * about time. It has the phrases of a file such as {@code en-money.txt}, and those of the first that name no other
 * subject. "Netflix" and "bike" are thus unknown to it, and can be a counterparty or goods.
 */
final class Vocabulary {
    private static final Map<String, Enum<?>> MEANINGS = Stream.<Enum<?>[]>of(
                    Cue.values(),
                    Subject.values(),
                    Measure.values(),
                    Grouping.values(),
                    Channel.values(),
                    Service.values(),
                    Mode.values(),
                    Sport.values(),
                    DayOfWeek.values(),
                    DayPart.values(),
                    WatchKind.values(),
                    HealthKind.values(),
                    PurchaseKind.values(),
                    CurrencyWord.values())
            .flatMap(Stream::of)
            .collect(Collectors.toMap(
                    one -> (one instanceof Cue ? "" : one.getDeclaringClass().getSimpleName() + ".") + one.name(),
                    one -> one));

    static final Vocabulary ENGLISH = new Vocabulary("en");
    static final Vocabulary GERMAN = new Vocabulary("de");

    private final Map<String, Set<Enum<?>>> phrases = new HashMap<>();
    private final Set<String> otherWords = new HashSet<>();
    private final Set<String> words = new HashSet<>();

    private final String language;
    private final Vocabulary plain;
    private final Vocabulary money;

    private Vocabulary(String language) {
        this.language = language;
        plain = this;
        addFile(language);
        for (RecordKind kind : RecordKind.values()) {
            add(kind.listNouns(language, false), Set.of(kind.subject(), Cue.NOUN));
            add(kind.listNouns(language, true), Set.of(kind.subject(), Cue.NOUN, Cue.PLURAL));
        }
        collectWords();
        money = new Vocabulary(this);
    }

    private Vocabulary(Vocabulary plain) {
        language = plain.language;
        this.plain = plain;
        money = this;
        addFile(language + "-money");
        plain.phrases.forEach((phrase, meanings) -> {
            if (meanings.stream().allMatch(MoneySenses::keepsMeaning)) {
                phrases.putIfAbsent(phrase, meanings);
            }
        });
        collectWords();
    }

    private void addFile(String file) {
        for (String line : PhraseLists.readLines(file)) {
            String[] sides = line.split(":", 2);
            Set<Enum<?>> meanings = Stream.of(sides[0].split(" ", -1))
                    .filter(name -> !name.isEmpty())
                    .map(Vocabulary::parseMeaning)
                    .collect(Collectors.toUnmodifiableSet());
            add(sides[1], meanings);
        }
    }

    private void collectWords() {
        phrases.keySet().forEach(phrase -> words.addAll(List.of(phrase.split(" ", -1))));
        words.addAll(PeriodParser.listWords(Locale.of(language)));
    }

    private void add(String list, Set<Enum<?>> meanings) {
        for (String phrase : PhraseLists.expand(list)) {
            if (meanings.contains(Cue.OTHER_WORD)) {
                otherWords.add(Tokens.fold(phrase));
            } else if (!phrases.computeIfAbsent(Tokens.fold(phrase), _ -> meanings)
                    .equals(meanings)) {
                throw new IllegalStateException("The phrase \"" + phrase + "\" has two meanings.");
            } else {
                phrases.put(
                        Tokens.fold(phrase.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue")), meanings);
            }
        }
    }

    boolean isGerman() {
        return language.equals("de");
    }

    /** Returns the vocabulary of the same language for questions about money. */
    Vocabulary forMoney() {
        return money;
    }

    /** Returns this vocabulary, unless it is that of money and some folded words are about something else. */
    Vocabulary chooseFor(List<String> folded) {
        if (!isForMoney()) {
            return this;
        }
        var possible = new Sentence();
        for (int start = 0; start < folded.size(); start++) {
            for (int end = start + 1; end <= Math.min(folded.size(), start + TypedWords.MAX_PHRASE); end++) {
                possible.add(
                        "", find(String.join(" ", folded.subList(start, end))).orElse(Set.of()));
            }
            new CompoundSplitter(this)
                    .split(folded.get(start), _ -> false)
                    .forEach(part -> possible.add("", find(part).orElse(Set.of())));
        }
        return MoneySenses.isAboutMoney(possible) ? this : plain;
    }

    boolean isForMoney() {
        return !equals(plain);
    }

    static Enum<?> parseMeaning(String name) {
        return Objects.requireNonNull(MEANINGS.get(name), name);
    }

    /** Reads a file whose lines have a regular expression, an arrow and its replacement. */
    static List<Map.Entry<Pattern, String>> readRewrites(String name) {
        return PhraseLists.readLines(name).stream()
                .map(line -> line.split(" ->", 2))
                .map(rule -> Map.entry(Pattern.compile(rule[0]), rule[1].strip()))
                .toList();
    }

    /** Finds the meanings of some folded words. A word that changes nothing has none. */
    Optional<Set<Enum<?>>> find(String phrase) {
        return Optional.ofNullable(phrases.get(phrase));
    }

    /** Lists the folded words of all phrases and dates. */
    Set<String> listWords() {
        return words;
    }

    /** Whether a folded word is listed as a word of the language, with or without a meaning. */
    boolean isWord(String word) {
        return words.contains(word) || otherWords.contains(word);
    }
}
