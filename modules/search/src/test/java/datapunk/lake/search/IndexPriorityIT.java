package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.IndexPriority;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.embedding.EmbeddingModels;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.index.AccountIndex;
import datapunk.lake.search.index.Feed;
import datapunk.lake.search.index.WordIndex;
import datapunk.lake.search.vector.AccountVectors;
import datapunk.lake.search.vector.Embedder;
import datapunk.lake.search.vector.EmbeddingUpdate;
import datapunk.lake.search.vector.VectorRows;
import datapunk.lake.testkit.Await;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Indexing by words comes before embedding and before the threads of emails. */
class IndexPriorityIT extends IndexTestCase {
    private static final int MANY = 2_100;

    /** Emails with one text, so that there is little to embed. */
    private static Path writeMany() throws IOException {
        return exports.mbox(IntStream.range(0, MANY)
                .mapToObj(i ->
                        new Mail(LocalDate.of(2021, 1, 1).plusDays(i / 10) + "T0" + i % 10 + ":00", "News", "Roses"))
                .toArray(Mail[]::new));
    }

    private long countThreadedEmails() {
        try {
            return lake.number("select count(*) from mail_message where shard_key = " + owner.shard());
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void onlyALongBacklogClaimsPriorityAndTheOtherWorkFollows() throws Exception {
        Owner account = owner;
        IndexPriority priority = lake.bus.indexPriority();
        Set<Boolean> claimedWhileReading = ConcurrentHashMap.newKeySet();
        lake.addCallListener((address, _, _) -> {
            if (address.equals(FeedApi.DAYS.address())) {
                claimedWhileReading.add(priority.isClaimed(account));
            }
        });
        lake.load(owner, exports.mbox(KEPT));
        lake.settle(owner);
        assertEquals(Set.of(false), claimedWhileReading);

        UUID many = lake.load(owner, writeMany());
        assertEquals(MANY + 1, lake.settle(owner).meaning().embedded());
        assertTrue(claimedWhileReading.contains(true));
        Await.until("the release", Duration.ofSeconds(30), () -> !priority.isClaimed(account));
        Await.until("the threads", () -> countThreadedEmails() == MANY + 1);

        lake.undo(owner, many);
        assertEquals(1, lake.settle(owner).words().indexed());
        assertFalse(isInFiles("roses"));
    }

    @Test
    void somebodyWhoReadsEmailDoesNotWaitForAClaim() throws Exception {
        lake.stopSearch();
        try {
            lake.bus.indexPriority().claim(owner);
            lake.load(owner, exports.mbox(KEPT));
            Await.until("the thread", () -> {
                lake.ask(MailApi.LABELS, new MailApi.ListLabels(owner));
                return countThreadedEmails() == 1;
            });
            assertTrue(lake.bus.indexPriority().isClaimed(owner));
        } finally {
            lake.startSearch(true, "");
        }
    }

    @Test
    void nothingIsEmbeddedWhileManyItemsAreLeftToIndex() throws Exception {
        lake.stopSearch();
        Vertx vertx = Vertx.vertx();
        Database database = Database.at(lake.database.url());
        var index = new AccountIndex(new Feed(lake.bus, owner), lake.index(owner), () -> {});
        try (var embedder = Embedder.of(() -> EmbeddingModels.open(lake.data, ""));
                var vectors = new AccountVectors(
                        new VectorRows(
                                database.pool(vertx, Purpose.SEARCH, 1),
                                database.writes(vertx, Purpose.WRITES, 1),
                                owner,
                                embedder.id()),
                        embedder.dimensions());
                WordIndex words = index.words()) {
            lake.load(owner, exports.mbox(KEPT));
            words.update(() -> false);
            UUID many = lake.load(owner, writeMany());
            var update = new EmbeddingUpdate(index, vectors, embedder);
            assertEquals(EmbeddingUpdate.Outcome.WAIT, update.run(() -> true, () -> false));
            assertEquals(0, lake.embeddings(owner));

            lake.undo(owner, many);
            update.run(() -> true, () -> false);
            assertEquals(1, lake.embeddings(owner));
        } finally {
            database.close().eventually(vertx::close).await();
            lake.startSearch(true, "");
        }
    }
}
