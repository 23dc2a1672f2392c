package datapunk.lake.search.index;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedApi.ChangedDay;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.zip.GZIPInputStream;

/** One account's data in the store. Calls block, so they must not run on an event loop. */
public record Feed(Bus bus, Owner owner) {
    private static final int DAYS_PER_CALL = 2_000;
    private static final int NOTES_PER_CALL = 100;

    /** Receives items one at a time. */
    public interface ItemConsumer {
        /** Receives one. */
        void accept(FeedItem item) throws IOException;
    }

    FeedApi.Head head(Watermark after) {
        return bus.ask(FeedApi.HEAD, new FeedApi.ReadHead(owner, Kinds.FOLLOWED, after))
                .await();
    }

    PendingTexts countPendingTexts() {
        return bus.ask(DocumentApi.PENDING, new MediaApi.Account(owner)).await();
    }

    /** Much cheaper than the head, because it counts no backlog. */
    boolean isImporting() {
        return bus.ask(FeedApi.HEAD, new FeedApi.ReadHead(owner, Set.of(), Watermark.START))
                .await()
                .importing();
    }

    List<ChangedDay> changes(Watermark after, long generation) {
        return bus.ask(
                        FeedApi.CHANGES,
                        new FeedApi.ReadChanges(owner, Kinds.FOLLOWED, after, generation, DAYS_PER_CALL))
                .await()
                .days();
    }

    Future<FeedApi.Items> page(int stream, List<Integer> days, Optional<ItemKey> after, boolean texts) {
        return bus.ask(FeedApi.DAYS, new FeedApi.ReadDays(owner, stream, days, after, texts));
    }

    void forEachHidden(ItemConsumer consumer) throws IOException {
        Optional<ItemKey> after = Optional.empty();
        do {
            List<FeedItem> page = bus.ask(FeedApi.HIDDEN, new FeedApi.ReadHidden(owner, after))
                    .await()
                    .items();
            for (FeedItem item : page) {
                consumer.accept(item);
            }
            after = page.isEmpty()
                    ? Optional.empty()
                    : Optional.of(page.getLast().key());
        } while (after.isPresent());
    }

    /** Passes on the items that still exist, without holding them all in memory. */
    void items(List<ItemKey> keys, boolean interactive, ItemConsumer consumer) throws IOException {
        for (int read = 0; read < keys.size(); ) {
            FeedApi.Items page = bus.ask(
                            FeedApi.ITEMS, new FeedApi.ReadItems(owner, keys.subList(read, keys.size()), interactive))
                    .await();
            for (FeedItem item : page.items()) {
                consumer.accept(item);
            }
            read += page.read();
        }
    }

    List<FeedApi.Presence> track() {
        return bus.ask(FeedApi.TRACK, new FeedApi.ReadTrack(owner)).await().presences();
    }

    Set<UUID> listUnreadDocuments() {
        return bus.ask(FeedApi.UNREAD_DOCUMENTS, new FeedApi.ListUnread(owner))
                .await()
                .items();
    }

    FeedApi.ChatFiles listChatFiles() {
        return bus.ask(FeedApi.CHAT_FILES, new FeedApi.ReadChatFiles(owner)).await();
    }

    ContactApi.Contacts readContacts() {
        return bus.ask(ContactApi.READ, new ContactApi.ReadContacts(owner)).await();
    }

    /** Returns the texts of the user's notes without their secrets, in the same order. */
    List<String> maskNotes(List<String> texts) {
        return texts.stream()
                .map(text -> new IngestApi.TitledText("", text))
                .gather(Gatherers.windowFixed(NOTES_PER_CALL))
                .flatMap(notes ->
                        bus.ask(IngestApi.MASK_NOTES, new IngestApi.FindSecrets(notes)).await().texts().stream())
                .toList();
    }

    JsonObject json(Question question) throws IOException {
        Answer answer = bus.ask(StoreApi.ANSWER, question).await();
        InputStream body = answer.body().open();
        try (InputStream in = answer.gzip() ? new GZIPInputStream(body) : body) {
            return new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
