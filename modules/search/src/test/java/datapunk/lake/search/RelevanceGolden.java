package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Fixtures;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranking on the Cranfield collection, at most 0.02 below the baselines in its README. */
@TimeLimit(seconds = 900)
class RelevanceGolden {
    private static final Instant FIRST = Instant.parse("2020-01-01T00:00:00Z");

    @TempDir
    Path data;

    @Test
    void wordsRankLikePlainLucene() throws Exception {
        assertAtLeast(0.374 - 0.02, Mode.WORDS);
    }

    @Test
    @Tag("slow")
    void hybridRanksLikeTheReferenceFusion() throws Exception {
        assertAtLeast(0.426 - 0.02, Mode.HYBRID);
    }

    private void assertAtLeast(double required, Mode mode) throws Exception {
        Path folder = Fixtures.folder().resolveSibling("cases").resolve("relevance");
        assumeTrue(Files.isDirectory(folder), "The Cranfield collection is not present");
        Map<String, Set<Long>> relevant = new HashMap<>();
        for (String line : Files.readAllLines(folder.resolve("qrels.txt"))) {
            String[] fields = line.split(" ", -1);
            relevant.computeIfAbsent(fields[0], _ -> new HashSet<>()).add(Long.parseLong(fields[2]));
        }
        List<String> queries = Files.readAllLines(folder.resolve("queries.tsv"));
        try (var lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))),
                data,
                mode != Mode.WORDS)) {
            Owner owner = lake.newAccount();
            lake.load(owner, folder.resolve("cranfield.mbox"));
            assertEquals(1_400, lake.settle(owner).words().indexed());
            double sum = 0;
            for (String line : queries) {
                String[] query = line.split("\t", 2);
                var request = Request.automatic(owner, query[1]).mode(mode).page(Sort.RELEVANCE, 10, Optional.empty());
                sum += ndcg(lake.search(request).hits(), relevant.get(query[0]));
            }
            double mean = sum / queries.size();
            assertTrue(mean >= required, "nDCG@10 is " + mean);
        }
    }

    private static double ndcg(List<SearchHit> hits, Set<Long> relevant) {
        double gain = 0;
        double best = 0;
        for (int rank = 0; rank < 10; rank++) {
            double discount = 1 / Math.log(rank + 2.0);
            boolean isRelevant = rank < hits.size()
                    && relevant.contains(
                            Duration.between(FIRST, hits.get(rank).time().orElseThrow())
                                    .toHours());
            gain += isRelevant ? discount : 0;
            best += rank < relevant.size() ? discount : 0;
        }
        return gain / best;
    }
}
