package datapunk.lake.bench.search;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;

/**
 * Recall@10 of search by meaning against exact search on float vectors. The lake and this process each embed the same
 * distinct passages of a test collection.
 */
public final class RecallPart {
    private static final int PASSAGE_WORDS = 12;
    private static final int EMAIL_EVERY = 4;
    private static final Instant START = Instant.parse("2015-01-01T00:30:00Z");

    private record Filter(String name, String parameters, IntPredicate allows) {}

    private RecallPart() {}

    /** Reports the {@code recall_} fields; {@code recall_at_10} is the lowest of all filters. */
    public static void measure(SearchRun run, TestCollection collection, int count, int queryCount)
            throws IOException, InterruptedException {
        List<Entry> entries = entries(passages(collection, count));
        List<String> queries = collection.queries().stream()
                .map(query -> plain(query.text()))
                .limit(queryCount)
                .toList();
        run.progress("embedding " + entries.size() + " passages of " + collection.folder());
        try (SearchClient client = run.startLake(true)) {
            client.importFiles(ExportWriter.write(run.folder().resolve("export"), entries), entries.size());
            List<float[]> vectors = entries.stream()
                    .map(entry -> run.model().embedDocument(entry.title()))
                    .toList();
            List<float[]> queryVectors =
                    queries.stream().map(run.model()::embedQuery).toList();
            run.report("recall_embeddings", client.awaitMeaning());
            double lowest = 1;
            for (Filter filter : filters(entries.size())) {
                double sum = 0;
                for (int i = 0; i < queries.size(); i++) {
                    List<Instant> exact = Rankings.nearest(vectors, queryVectors.get(i), filter.allows(), 10).stream()
                            .map(RecallPart::time)
                            .toList();
                    sum += Rankings.recall(client.top10(queries.get(i), "mode=meaning" + filter.parameters()), exact);
                }
                run.report("recall_at_10_" + filter.name(), sum / queries.size());
                lowest = Math.min(lowest, sum / queries.size());
            }
            run.report("recall_at_10", lowest);
        }
    }

    private static List<Filter> filters(int count) {
        int from = count / 3;
        int half = from + count / 2;
        int hundredth = from + Math.max(10, count / 100);
        return List.of(
                new Filter("unfiltered", "", _ -> true),
                new Filter("half_of_time", period(from, half), number -> number >= from && number < half),
                new Filter(
                        "1_percent_of_time", period(from, hundredth), number -> number >= from && number < hundredth),
                new Filter("emails", "&kind=message", number -> number % EMAIL_EVERY == 0));
    }

    /** The bounds are between two entries, so it does not matter whether they are inclusive. */
    private static String period(int from, int to) {
        return "&from=" + time(from).minusSeconds(60) + "&to=" + time(to).minusSeconds(60);
    }

    private static Instant time(int number) {
        return START.plus(Duration.ofHours(number));
    }

    private static List<Entry> entries(List<String> passages) {
        List<Entry> entries = new ArrayList<>();
        for (int number = 0; number < passages.size(); number++) {
            boolean isEmail = number % EMAIL_EVERY == 0;
            String origin = isEmail ? "ann@bench.invalid" : "https://bench.invalid/" + number;
            entries.add(new Entry(time(number), isEmail, passages.get(number), "", origin));
        }
        return entries;
    }

    /** Distinct runs of words in random order. They overlap only as far as the size of the collection requires. */
    static List<String> passages(TestCollection collection, int count) throws IOException {
        Map<String, String> distinct = new LinkedHashMap<>();
        for (int stride = PASSAGE_WORDS; stride > 0; stride--) {
            distinct.clear();
            for (TestCollection.Document document : collection.documents()) {
                List<String> words = List.of(plain(document.text()).split(" ", -1));
                for (int at = 0; at + PASSAGE_WORDS <= words.size(); at += stride) {
                    String passage = String.join(" ", words.subList(at, at + PASSAGE_WORDS));
                    distinct.putIfAbsent(passage.toLowerCase(Locale.ROOT), passage);
                }
            }
            if (distinct.size() >= count) {
                List<String> passages = new ArrayList<>(distinct.values());
                Collections.shuffle(passages, new Random(1));
                return passages.subList(0, count);
            }
        }
        throw new IOException("The collection has only " + distinct.size() + " distinct passages. Lower --embeddings.");
    }

    /** Only letters and digits, so that the query syntax cannot change the text that is embedded. */
    private static String plain(String text) {
        return text.replaceAll("[^\\p{L}\\p{M}\\p{N}]+", " ").strip();
    }
}
