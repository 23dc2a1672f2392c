package datapunk.lake.store.throttle;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What one process learns from a real database of the questions that people ask another one. */
class QuestionsElsewhereIT {
    private static final int GUARD_SECONDS = TimeLimits.scale(120);
    private static final Owner OWNER = new Owner(1);

    private final TestDatabase database = MigratedDatabase.copy();
    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = Bus.of(vertx);

    private boolean isAsked() throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(Sql.of(BackgroundThrottle.class, "asked"))) {
            return rows.next() && rows.getBoolean(1);
        }
    }

    @Test
    void theDatabaseKnowsWhetherSomebodyAsks() throws Exception {
        bus.answer(MonitorApi.REPORT, report -> Future.succeededFuture(Done.DONE));
        var store = new StoreModule(vertx, bus, new StoreConfig(database.url(), 2, false, StoreConfig.LocalFiles.NONE));
        store.start().await(GUARD_SECONDS, TimeUnit.SECONDS);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(GUARD_SECONDS);
        do {
            assertTrue(System.nanoTime() < end, "questions are not noticed");
            bus.ask(StoreApi.ANSWER, new Question.Summary(OWNER)).await(GUARD_SECONDS, TimeUnit.SECONDS);
        } while (!isAsked());
        while (isAsked()) {
            assertTrue(System.nanoTime() < end, "it is not noticed that nobody asks any more");
            bus.ask(StoreApi.LIST_IMPORTS, new StoreApi.ListImports(OWNER)).await(GUARD_SECONDS, TimeUnit.SECONDS);
        }
        store.stop().await(GUARD_SECONDS, TimeUnit.SECONDS);
        vertx.close().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }
}
