package datapunk.lake.bench.search;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/** An account with one collection, in which the query at each position asks for the text at that position. */
final class KnownTexts {
    /** The automatic mode. Years in the queries are not the dates of the texts, so they must not become filters. */
    static final String AUTOMATIC = "parse=false";

    private static final Instant START = Instant.parse("2015-01-01T12:00:00Z");

    private final SearchClient client;

    /** Creates the account. It has its own index, so other collections do not affect its word statistics. */
    KnownTexts(LakeProcess lake, String name) throws IOException, InterruptedException {
        String code = lake.post("/api/accounts", JsonObject.of("name", name))
                .getJsonObject("invitation")
                .getString("code");
        client = new SearchClient(
                lake, lake.post("/api/session", JsonObject.of("token", code)).getString("secret"));
    }

    /** The time that identifies the text at a position. */
    static Instant time(int position) {
        return START.plus(Duration.ofDays(position));
    }

    /** Imports and indexes files with this many texts, then embeds them. Returns the cost of embedding alone. */
    Cpu.Cost fill(SearchRun run, List<Path> files, int texts) throws IOException, InterruptedException {
        LakeProcess lake = client.lake();
        client.setMeaning(false);
        long stored = 0;
        for (Path file : files) {
            stored += lake.awaitEnd(lake.importUpload(lake.upload(file, client.token()), client.token()))
                    .getLong("stored");
        }
        if (stored != texts) {
            throw new IOException("The import of " + files + " stored " + stored + " records instead of " + texts);
        }
        client.awaitWords(texts);
        lake.awaitDerived(client.token());
        return Cpu.of(run.postgres().pid(), lake.pid(), client::embedAll);
    }

    /** Searches with the defaults of the API. */
    JsonObject search(String query) throws IOException, InterruptedException {
        return client.search(query, "");
    }

    /** The mean nDCG@10. */
    double ndcg(List<String> queries, String parameters) throws IOException, InterruptedException {
        double sum = 0;
        for (int i = 0; i < queries.size(); i++) {
            List<Integer> ranking = client.top10(queries.get(i), parameters).stream()
                    .map(time -> (int) Duration.between(START, time).toDays())
                    .toList();
            sum += Rankings.ndcg(ranking, Set.of(i));
        }
        return sum / queries.size();
    }

    /** The mean number of results, of the first ten, that only meaning finds for an absent subject. */
    double countAddedForAbsent() throws IOException, InterruptedException {
        var added = new LongSummaryStatistics();
        for (ShortTexts language : ShortTexts.values()) {
            for (String subject : language.absentSubjects()) {
                added.accept(client.results(subject, AUTOMATIC).stream()
                        .filter(result -> "meaning".equals(result.getString("match")))
                        .count());
            }
        }
        return added.getAverage();
    }
}
