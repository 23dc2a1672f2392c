package datapunk.lake.bench.search;

import datapunk.lake.sample.text.TextGenerator;
import datapunk.lake.search.text.EmbeddingText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Synthetic plain-text emails, evenly spread over a period.
 *
 * @param seed different seeds give different emails
 */
public record SampleMailbox(int seed, int emails, Instant start, Duration period, int minWords, int maxWords) {
    /** Numbers the rows as the lake does, so it may be embedding at the same time. */
    private static final String COPY_EMBEDDING = """
            with given(shard, hashes) as (values (?::int, ?::bigint[])),
            state as (
                insert into embedding_state as s (shard_key, last) select shard, cardinality(hashes) from given
                on conflict (shard_key) do update set last = s.last + excluded.last
                returning last)
            insert into embedding (shard_key, hash, model, number, vector)
            select shard, e.hash, one.model, state.last - e.n + 1, one.vector
            from given, state, unnest(hashes) with ordinality e(hash, n), (select model, vector from embedding limit 1) one
            on conflict do nothing""";

    /** Creates a mailbox whose emails have 10 to 400 words. */
    public SampleMailbox(int seed, int emails, Instant start, Duration period) {
        this(seed, emails, start, period, 10, 400);
    }

    /** Writes the mailbox into a new folder, and returns its file. */
    public Path write(Path folder) throws IOException {
        return ExportWriter.write(folder, entries()).getFirst();
    }

    /**
     * Gives each email that has no embedding a copy of one that the lake has computed, in place of hours of embedding.
     *
     * @return the number of copies
     */
    public int completeEmbeddings(Connection connection, int account) throws SQLException {
        try (var statement = connection.prepareStatement(COPY_EMBEDDING)) {
            statement.setInt(1, account);
            statement.setObject(
                    2,
                    entries().stream()
                            .mapToLong(entry -> EmbeddingText.hash(entry.embeddingText()))
                            .toArray());
            return statement.executeUpdate();
        }
    }

    private List<Entry> entries() {
        return IntStream.range(0, emails).mapToObj(this::entry).toList();
    }

    private Entry entry(int number) {
        var words = new TextGenerator((long) seed << Integer.SIZE | number);
        var subject = new StringBuilder();
        words.words(words.length(2, 9), subject);
        var body = new StringBuilder();
        words.words(words.length(minWords, maxWords), body);
        Instant time = start.plusSeconds(period.toSeconds() * number / emails);
        return new Entry(
                time, true, subject.toString(), body.toString(), "person" + words.length(1, 300) + "@example.org");
    }
}
