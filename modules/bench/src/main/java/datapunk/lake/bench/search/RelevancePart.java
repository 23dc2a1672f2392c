package datapunk.lake.bench.search;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** nDCG@10 of each mode on a test collection, beside bare Lucene, exact cosine and the fusion of those two. */
public final class RelevancePart {
    private static final int FUSED = 100;

    private RelevancePart() {}

    /** Reports the {@code ndcg_} fields. */
    public static void measure(SearchRun run, TestCollection collection, Stemming stemming)
            throws IOException, InterruptedException {
        List<String> texts = collection.documents().stream()
                .map(TestCollection.Document::text)
                .toList();
        List<String> queries =
                collection.queries().stream().map(TestCollection.Query::text).toList();
        run.progress("embedding " + texts.size() + " emails of " + collection.folder());
        try (SearchClient client = run.startLake(true)) {
            client.importFiles(collection.mailboxes(), texts.size());

            BareLucene lucene = new BareLucene(run.folder().resolve("lucene"), stemming);
            lucene.index(texts.iterator());
            List<List<Integer>> words = lucene.search(queries, FUSED);
            List<float[]> vectors =
                    texts.stream().map(run.model()::embedUncondensed).toList();
            List<List<Integer>> meaning = queries.stream()
                    .map(query -> Rankings.nearest(vectors, run.model().embedQuery(query), _ -> true, FUSED))
                    .toList();
            List<List<Integer>> hybrid = IntStream.range(0, queries.size())
                    .mapToObj(i -> Rankings.fuse(words.get(i), meaning.get(i)))
                    .toList();

            run.progress("the baselines are ready; waiting for the lake");
            client.awaitMeaning();
            run.progress("searching");
            run.report("collection_documents", texts.size());
            run.report("collection_queries", queries.size());
            run.report("ndcg_words", ndcg(collection, search(client, collection, "mode=words")));
            run.report("ndcg_words_baseline", ndcg(collection, words));
            run.report("ndcg_meaning", ndcg(collection, search(client, collection, "mode=meaning")));
            run.report("ndcg_meaning_baseline", ndcg(collection, meaning));
            run.report("ndcg_hybrid", ndcg(collection, search(client, collection, "mode=hybrid")));
            run.report("ndcg_hybrid_baseline", ndcg(collection, hybrid));
            run.report("ndcg_automatic", ndcg(collection, search(client, collection, "parse=false")));
            run.report("ndcg_automatic_parsed", ndcg(collection, search(client, collection, "parse=true")));
        }
    }

    private static List<List<Integer>> search(SearchClient client, TestCollection collection, String parameters)
            throws IOException, InterruptedException {
        List<Instant> times = collection.documents().stream()
                .map(TestCollection.Document::time)
                .toList();
        List<List<Integer>> rankings = new ArrayList<>();
        for (TestCollection.Query query : collection.queries()) {
            rankings.add(client.top10(query.text(), parameters).stream()
                    .map(times::indexOf)
                    .toList());
        }
        return rankings;
    }

    private static double ndcg(TestCollection collection, List<List<Integer>> rankings) {
        return IntStream.range(0, rankings.size())
                .mapToDouble(i -> Rankings.ndcg(
                        rankings.get(i), collection.queries().get(i).relevant()))
                .average()
                .orElseThrow();
    }
}
