package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.Writes;
import datapunk.lake.search.index.DiskReserve;
import datapunk.lake.search.models.ModelChoice;
import datapunk.lake.search.payment.PaymentQueries;
import datapunk.lake.search.photo.PhotoEmbedder;
import datapunk.lake.search.photo.PhotoLibraries;
import datapunk.lake.search.spending.MoneyQueries;
import datapunk.lake.search.vector.ActiveModel;
import datapunk.lake.search.vector.VectorRows;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Search: a Lucene index in the data folder and embeddings in PostgreSQL, both following the store. */
public final class SearchModule implements LakeModule {
    private static final int CONNECTIONS = 2;

    /** Lucene recommends the incubating Vector API, which needs a flag that prints a warning. Held to keep its level. */
    private static final Logger LUCENE_ADVICE = Logger.getLogger("org.apache.lucene.internal.vectorization");

    static {
        LUCENE_ADVICE.setLevel(Level.SEVERE);
    }

    private final Vertx vertx;
    private final Database database;
    private final Accounts accounts;
    private final ModelVerticle models;
    private final IndexVerticle index;
    private final EmbeddingVerticle embeddings;
    private final SearchVerticle search;
    private final AnswerVerticle answers;
    private final PaymentVerticle payments;
    private final MaintenanceVerticle maintenance;
    private final Deque<String> deployments = new ArrayDeque<>();

    /** Search on this bus, for the lake in this database. */
    public SearchModule(Vertx vertx, Bus bus, String databaseUrl, SearchConfig config) {
        this.vertx = vertx;
        database = Database.at(databaseUrl);
        Pool pool = database.pool(vertx, Purpose.SEARCH, CONNECTIONS);
        Writes writes = database.writes(vertx, Purpose.WRITES, 1);
        var model = new ActiveModel((owner, id) -> new VectorRows(pool, writes, owner, id));
        var choice = new ModelChoice(
                config.openStore(), new ModelChoice.Settings(config.meaning(), config.model()), model, pool, writes);
        var photoModel = new PhotoEmbedder(config.openStore(), config.meaning(), this::updateAllEmbeddings);
        accounts = new Accounts(
                bus,
                config.data().resolve("search"),
                model,
                new PhotoLibraries(photoModel, pool, writes),
                this::updateIndex);
        embeddings = new EmbeddingVerticle(bus, accounts, new DiskReserve(config.data()));
        index = new IndexVerticle(bus, accounts, embeddings::request);
        models = new ModelVerticle(bus, accounts, choice, config.hub(), embeddings::request);
        search = new SearchVerticle(bus, accounts, choice, index::request, embeddings::request);
        var money = new MoneyQueries(bus, pool);
        answers = new AnswerVerticle(bus, accounts, money);
        payments = new PaymentVerticle(bus, accounts, money, new PaymentQueries(pool));
        maintenance = new MaintenanceVerticle(bus, accounts, index, embeddings);
    }

    @Override
    public String name() {
        return "search";
    }

    @Override
    public Future<?> start() {
        Future<?> started = Future.succeededFuture();
        // Stopped in reverse, so that the last update of the index runs alone.
        for (Deployable verticle : List.of(models, index, embeddings, search, answers, payments, maintenance)) {
            started = started.compose(_ -> vertx.deployVerticle(verticle).onSuccess(deployments::push));
        }
        return started;
    }

    @Override
    public Future<?> stop() {
        Future<?> stopped = Future.succeededFuture();
        for (String deployment : deployments) {
            stopped = stopped.eventually(() -> vertx.undeploy(deployment));
        }
        return stopped.eventually(() -> vertx.executeBlocking(accounts::close, false))
                .eventually(database::close);
    }

    private void updateAllEmbeddings() {
        accounts.known().forEach(embeddings::request);
    }

    private void updateIndex(Owner owner) {
        index.request(owner);
    }
}
