package datapunk.lake.bench.search;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Deterministic synthetic texts over ten years: page titles, and every fifth an email. Word frequencies follow Zipf's
 * law. The most frequent words are real English function words; the rest are invented, and longer the rarer they are.
 */
final class Corpus {
    private static final int VOCABULARY = 300_000;
    private static final int EMAIL_EVERY = 5;
    private static final Instant START = Instant.parse("2015-01-01T00:00:00Z");
    private static final List<String> FUNCTION_WORDS = split("the of and to a in is that for it with as was on be by at"
            + " this are or not but an you we i have from your our will if they there my can has all about what when");
    private static final List<String> ONSETS =
            split("b c d f g h j k l m n p r s t v w br ch cl cr dr fl fr gr pl pr sh sp st th tr");
    private static final List<String> VOWELS = split("a e i o u a e i o ea ou ai");
    private static final List<String> CODAS = split("b d g k l m n p r t x ck nd nt rt st");
    private static final List<String> ENDINGS = split("s ed ing");

    private final List<String> words = vocabulary();
    private final double[] cumulative = new double[VOCABULARY];
    private final int size;

    Corpus(int size) {
        this.size = size;
        double sum = 0;
        for (int rank = 0; rank < VOCABULARY; rank++) {
            sum += Math.pow(rank + 2.7, -1.07);
            cumulative[rank] = sum;
        }
    }

    private static List<String> split(String text) {
        return List.of(text.split(" ", -1));
    }

    private static List<String> vocabulary() {
        SplittableRandom random = new SplittableRandom(1);
        Set<String> words = new LinkedHashSet<>(FUNCTION_WORDS);
        while (words.size() < VOCABULARY) {
            StringBuilder word = new StringBuilder();
            int syllables = 1 + random.nextInt(2) + (words.size() > 3_000 ? 1 : 0);
            for (int i = 0; i < syllables; i++) {
                word.append(pick(ONSETS, random)).append(pick(VOWELS, random));
            }
            words.add(word.append(pick(CODAS, random)).toString());
        }
        return List.copyOf(words);
    }

    private static String pick(List<String> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The entries in order of time, generated anew on every iteration. */
    Iterable<Entry> entries() {
        return entries(0, size);
    }

    /** A range of entries; those from the corpus's size on are later than all of its own. */
    Iterable<Entry> entries(int from, int to) {
        return () -> IntStream.range(from, to).mapToObj(this::entry).iterator();
    }

    private Entry entry(int number) {
        SplittableRandom random = new SplittableRandom(number).split();
        Instant time = START.plusSeconds(number * (Duration.ofDays(3650).toSeconds() / size));
        String title = text(random.nextInt(4, 11), random);
        String name = words.get(contentRank(random) % 5_000);
        if (number % EMAIL_EVERY != 0) {
            return new Entry(time, false, title, "", "https://" + name + ".example/" + words.get(contentRank(random)));
        }
        int length = Math.clamp(Math.round(70 * Math.exp(0.85 * random.nextGaussian())), 5, 2_000);
        return new Entry(time, true, title, text(length, random), name + "@mail.example");
    }

    private String text(int length, SplittableRandom random) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            int rank = rank(random);
            text.append(i == 0 ? "" : i % 12 == 0 ? ".\n" : " ").append(words.get(rank));
            if (rank >= FUNCTION_WORDS.size() && random.nextInt(5) == 0) {
                text.append(pick(ENDINGS, random));
            }
        }
        return text.toString();
    }

    private int rank(SplittableRandom random) {
        int found = Arrays.binarySearch(cumulative, random.nextDouble(cumulative[VOCABULARY - 1]));
        return found < 0 ? -found - 1 : found;
    }

    private int contentRank(SplittableRandom random) {
        int rank = rank(random);
        return rank < FUNCTION_WORDS.size() ? contentRank(random) : rank;
    }

    /** Questions about emails, each with five words from one of its lines. Emails repeat only in a small corpus. */
    List<String> listQuestions(int count) {
        SplittableRandom random = new SplittableRandom(-2);
        List<String> questions = new ArrayList<>();
        while (questions.size() < count) {
            List<String> lines = entry(random.nextInt(size / EMAIL_EVERY) * EMAIL_EVERY)
                    .body()
                    .lines()
                    .toList();
            questions.add(split(pick(lines, random).replace(".", "")).stream()
                    .filter(word -> !FUNCTION_WORDS.contains(word))
                    .limit(5)
                    .collect(Collectors.joining(" ", "what is the ", "?")));
        }
        return questions;
    }

    /**
     * Distinct queries whose words are as frequent as in the texts, so common and rare ones are mixed. Nine in ten have
     * one to four content words; the tenth is a sentence of six to twelve words, including function words.
     */
    List<String> queries(int count) {
        SplittableRandom random = new SplittableRandom(-1);
        Set<String> queries = new LinkedHashSet<>();
        while (queries.size() < count) {
            boolean isSentence = queries.size() % 10 == 9;
            List<String> query = new ArrayList<>();
            for (int left = isSentence ? random.nextInt(6, 13) : random.nextInt(1, 5); left > 0; left--) {
                query.add(words.get(isSentence && left > 1 ? rank(random) : contentRank(random)));
            }
            queries.add(String.join(" ", query));
        }
        return List.copyOf(queries);
    }
}
