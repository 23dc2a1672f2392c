package datapunk.lake.sample.everyday;

import datapunk.lake.sample.life.SeededRandom;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The words of the everyday life, which were written by a language model. They stand in files with a line for each text, under the
 * name of its section in brackets. A text may have several parts between bars, and words in braces that are taken from
 * the occasion or from the section of that name. A text may begin with the days on which it fits, see {@link Fitting}.
 */
final class Phrases {
    private static final List<String> FILES = List.of(
            "photos.txt",
            "mail.txt",
            "notes.txt",
            "screen.txt",
            "agenda.txt",
            "chats.txt",
            "payments.txt",
            "documents.txt");
    private static final String BAR = " | ";
    private static final int TRIES = 6;
    private static final int FORGOTTEN_AFTER_YEARS = 2;

    private final Map<String, List<Text>> sections = new HashMap<>();
    private final Map<List<String>, LocalDate> told = new HashMap<>();
    private final Map<String, Iterator<Text>> remaining = new HashMap<>();

    private record Text(List<String> parts, Predicate<LocalDate> fits) {
        static Text of(String line) {
            Optional<Predicate<LocalDate>> fits = Fitting.of(line);
            List<String> parts = new ArrayList<>();
            int from = fits.isPresent() ? line.indexOf(Fitting.END) + Fitting.END.length() : 0;
            for (int bar = line.indexOf(BAR, from); bar >= 0; bar = line.indexOf(BAR, from)) {
                parts.add(line.substring(from, bar));
                from = bar + BAR.length();
            }
            parts.add(line.substring(from));
            return new Text(List.copyOf(parts), fits.orElse(_ -> true));
        }
    }

    /** When something is said. @param values words that replace the names in braces */
    record Occasion(LocalDate date, SeededRandom random, Map<String, String> values) {
        Occasion(LocalDate date, SeededRandom random) {
            this(date, random, Map.of());
        }
    }

    Phrases() {
        FILES.forEach(this::load);
    }

    private void load(String file) {
        try (InputStream in = Objects.requireNonNull(Phrases.class.getResourceAsStream(file), file)) {
            List<Text> section = new ArrayList<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (line.startsWith("[")) {
                    section = sections.computeIfAbsent(line.substring(1, line.length() - 1), _ -> new ArrayList<>());
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    section.add(Text.of(line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names of all sections. */
    Set<String> names() {
        return sections.keySet();
    }

    /** Whether there is a section of this name. */
    boolean has(String section) {
        return sections.containsKey(section);
    }

    /** The parts of all texts of a section, with their braces. */
    List<List<String>> all(String section) {
        return sections.getOrDefault(section, List.of()).stream()
                .map(Text::parts)
                .toList();
    }

    /** The parts of any text of a section that fits the date. */
    Optional<List<String>> any(String section, Occasion occasion) {
        List<Text> texts = sections.get(section);
        if (texts == null) {
            return Optional.empty();
        }
        List<Text> fitting =
                texts.stream().filter(text -> text.fits().test(occasion.date())).toList();
        if (fitting.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(filled(occasion.random().pick(fitting), occasion));
    }

    /** The parts of a section's texts one after the other, until none is left. */
    Optional<List<String>> next(String section, Occasion occasion) {
        Iterator<Text> texts = remaining.computeIfAbsent(
                section, _ -> sections.getOrDefault(section, List.of()).iterator());
        return texts.hasNext() ? Optional.of(filled(texts.next(), occasion)) : Optional.empty();
    }

    /** The parts of a text that was never told before, if one is found. */
    Optional<List<String>> once(String section, Occasion occasion) {
        return unless(section, occasion, _ -> true);
    }

    /** The parts of a text that was not told in the two years before, if one is found. */
    Optional<List<String>> seldom(String section, Occasion occasion) {
        LocalDate forgotten = occasion.date().minusYears(FORGOTTEN_AFTER_YEARS);
        return unless(section, occasion, last -> last.isAfter(forgotten));
    }

    private Optional<List<String>> unless(String section, Occasion occasion, Predicate<LocalDate> isTooSoon) {
        for (int i = 0; i < TRIES; i++) {
            Optional<List<String>> parts = any(section, occasion);
            LocalDate last = parts.map(told::get).orElse(null);
            if (parts.isEmpty() || last == null || !isTooSoon.test(last)) {
                parts.ifPresent(text -> told.put(text, occasion.date()));
                return parts;
            }
        }
        return Optional.empty();
    }

    private List<String> filled(Text text, Occasion occasion) {
        Map<String, String> chosen = new HashMap<>(occasion.values());
        return text.parts().stream().map(part -> filled(part, occasion, chosen)).toList();
    }

    /** Replaces the names in braces. The same name gives the same words within a text. */
    private String filled(String text, Occasion occasion, Map<String, String> chosen) {
        int open = text.indexOf('{');
        if (open < 0) {
            return text;
        }
        StringBuilder filled = new StringBuilder();
        int from = 0;
        while (open >= 0) {
            int close = text.indexOf('}', open);
            filled.append(text, from, open).append(word(text.substring(open + 1, close), occasion, chosen));
            from = close + 1;
            open = text.indexOf('{', from);
        }
        return filled.append(text, from, text.length()).toString();
    }

    /** The words for a name; they begin with a capital letter if the name does. */
    private String word(String name, Occasion occasion, Map<String, String> chosen) {
        boolean isKnown = chosen.containsKey(name) || sections.containsKey(name);
        String key = isKnown ? name : name.toLowerCase(Locale.ROOT);
        String word = chosen.get(key);
        if (word == null) {
            List<Text> section = Objects.requireNonNull(sections.get(key), key);
            word = filled(occasion.random().pick(section).parts().getFirst(), occasion, chosen);
            chosen.put(key, word);
        }
        return isKnown ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
