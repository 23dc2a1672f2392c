package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The phrases of a language. A line of its file has meanings, a colon, and phrases separated by commas. A meaning is a
 * {@link Cue} or a constant such as {@code Mode.CAR}. In a phrase, {@code (a|b)} is a choice, {@code [a|b]} an optional
 * choice, and {@code ~} any ending of a German adjective.
 */
public final class Vocabulary {
    private static final Pattern CHOICE = Pattern.compile("\\(([^)]*)\\)|\\[([^]]*)]");

    private static final Map<String, Enum<?>> MEANINGS = Stream.<Enum<?>[]>of(
                    Cue.values(),
                    Subject.values(),
                    Measure.values(),
                    Grouping.values(),
                    Channel.values(),
                    Service.values(),
                    Mode.values(),
                    Sport.values(),
                    DayOfWeek.values())
            .flatMap(Stream::of)
            .collect(Collectors.toMap(
                    one -> (one instanceof Cue ? "" : one.getDeclaringClass().getSimpleName() + ".") + one.name(),
                    one -> one));

    static final Vocabulary ENGLISH = new Vocabulary("en");
    static final Vocabulary GERMAN = new Vocabulary("de");

    private final Map<String, Set<Enum<?>>> phrases = new HashMap<>();

    private Vocabulary(String language) {
        for (String line : readLines(language)) {
            String[] sides = line.split(":", 2);
            Set<Enum<?>> meanings = Stream.of(sides[0].split(" ", -1))
                    .filter(name -> !name.isEmpty())
                    .map(name -> Objects.requireNonNull(MEANINGS.get(name), name))
                    .collect(Collectors.toUnmodifiableSet());
            for (String phrase : expand(sides[1])) {
                if (!phrases.computeIfAbsent(Tokens.fold(phrase), _ -> meanings).equals(meanings)) {
                    throw new IllegalStateException("The phrase \"" + phrase + "\" has two meanings.");
                }
                phrases.put(
                        Tokens.fold(phrase.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue")), meanings);
            }
        }
    }

    /** Reads the lines of one of the files, without comments. */
    public static List<String> readLines(String name) {
        try (InputStream in = Objects.requireNonNull(Vocabulary.class.getResourceAsStream(name + ".txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Spells out all forms of a list of phrases. */
    public static List<String> expand(String list) {
        return Stream.of(list.split(",", -1)).flatMap(Vocabulary::expandPhrase).toList();
    }

    private static Stream<String> expandPhrase(String phrase) {
        Matcher choice = CHOICE.matcher(phrase);
        if (!choice.find()) {
            return phrase.contains("~")
                    ? expandPhrase(phrase.replace("~", "[e|em|en|er|es]"))
                    : Stream.of(phrase.strip().replace("  ", " "));
        }
        String options = choice.group(1) != null ? choice.group(1) : "|" + choice.group(2);
        return Stream.of(options.split("\\|", -1))
                .flatMap(option ->
                        expandPhrase(phrase.substring(0, choice.start()) + option + phrase.substring(choice.end())));
    }

    /** Finds the meanings of some folded words. A word that changes nothing has none. */
    Optional<Set<Enum<?>>> find(String phrase) {
        return Optional.ofNullable(phrases.get(phrase));
    }
}
