package datapunk.lake.mail;

import datapunk.lake.bus.BodyWriter;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.mail.ChatApi;
import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.mail.chat.Chats;
import datapunk.lake.mail.index.MailIndex;
import datapunk.lake.mail.query.Directories;
import datapunk.lake.mail.query.People;
import datapunk.lake.mail.query.Threads;
import datapunk.lake.mail.render.Secrets;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the calls of {@link MailApi} and {@link ChatApi}, and passes changes on to the index. */
final class MailVerticle extends VerticleBase {
    private static final int CONNECTIONS = 3;
    /** Chats have their own, so that email does not wait for them. */
    private static final int CHAT_CONNECTIONS = 2;

    private static final int PARSERS = 2;

    private final Bus bus;
    private final Database database;
    private final Secrets secrets;
    private final Tasks parsers = new Tasks(Executors.newFixedThreadPool(
            PARSERS, Thread.ofPlatform().name("mail-parser-", 0).daemon().factory()));

    private Runnable stopIndex = () -> {};

    MailVerticle(Bus bus, Database database, boolean maskSecrets) {
        this.bus = bus;
        this.database = database;
        this.secrets = new Secrets(texts -> maskSecrets
                ? bus.ask(IngestApi.FIND_SECRETS, new IngestApi.FindSecrets(texts))
                        .await()
                        .ranges()
                : Collections.nCopies(texts.size(), List.of()));
    }

    @Override
    public Future<?> start() {
        Pool pool = database.pool(vertx, Purpose.MAIL, CONNECTIONS);
        var health = new HealthReporter(bus, "mail");
        var index = new MailIndex(vertx, pool, database.writers(1), bus.indexPriority(), health);
        var directories = new Directories(pool);
        var people = new People(pool, directories);
        var threads = new Threads(pool);
        var reader = new MessageReader(bus, threads, secrets, parsers);

        bus.answer(MailApi.THREADS, request -> indexed(index, request.owner(), () -> threads.list(request)));
        bus.answer(MailApi.LABELS, request -> indexed(index, request.owner(), () -> threads.labels(request.owner())));
        bus.answer(MailApi.THREAD, request -> indexed(index, request.owner(), () -> threads.thread(request)));
        bus.answer(MailApi.MESSAGE, request -> json(request.email().owner(), () -> reader.read(request)));
        bus.answer(MailApi.FILE, request -> withinBudget(request.email().owner(), _ -> reader.file(request)));
        bus.answer(MailApi.PERSON, request -> json(request.owner(), () -> secrets.mask(people.read(request))));

        bus.answer(
                ContactApi.READ, request -> withinBudget(request.owner(), _ -> people.readContacts(request.owner())));
        var chats = new Chats(database.pool(vertx, Purpose.MAIL, CHAT_CONNECTIONS), people);
        bus.answer(ChatApi.CONVERSATIONS, request -> json(request.owner(), () -> secrets.mask(chats.list(request))));
        bus.answer(ChatApi.CONVERSATION, request -> json(request.owner(), () -> secrets.mask(chats.read(request))));
        bus.answer(ChatApi.MESSAGES, request -> json(request.owner(), () -> secrets.mask(chats.listMessages(request))));
        bus.answer(ChatApi.LOCATE, request -> json(request.owner(), () -> chats.locate(request)));

        Runnable unsubscribe = bus.subscribe(StoreApi.CHANGED, change -> {
            if (change.kinds().contains(ObservationKind.MESSAGE)) {
                index.changed(change.owner());
            }
            if (change.kinds().contains(ObservationKind.CONTACT)) {
                directories.forget(change.owner());
            }
        });
        bus.subscribe(AccountApi.UNFENCED, account -> index.changed(account.owner()));
        stopIndex = () -> {
            unsubscribe.run();
            index.stop();
        };
        // If this fails, the first request or change starts the update instead.
        bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts())
                .onSuccess(all -> all.accounts().forEach(account -> index.changed(account.owner())));
        return health.start(vertx);
    }

    private Future<MailApi.Json> indexed(MailIndex index, Owner owner, Supplier<JsonObject> query) {
        RequestScope scope = RequestScope.current();
        return index.catchUp(owner)
                .compose(isCurrent -> scope.enter(
                        () -> json(owner, () -> secrets.mask(query.get()).put("indexing", !isCurrent))));
    }

    private Future<MailApi.Json> json(Owner owner, Supplier<JsonObject> query) {
        return withinBudget(owner, memory -> new MailApi.Json(BodyWriter.encode(memory, query.get())));
    }

    private <T> Future<T> withinBudget(Owner owner, Function<Reservation, T> query) {
        return bus.results().submit(owner, RequestScope.current(), query);
    }

    @Override
    public Future<?> stop() {
        stopIndex.run();
        parsers.executor().shutdown();
        return database.close();
    }
}
