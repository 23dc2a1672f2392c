package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.cache.CachedJsonReader;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.search.spending.MoneyQueries;
import datapunk.lake.search.subject.CallerData;
import io.vertx.core.Future;
import java.io.IOException;

/** Runs blocking work on the data of a caller. */
record CallerWork(Bus bus, Accounts accounts, MoneyQueries money, RequestThreads threads) {
    interface Work<T> {
        T run(CallerData data) throws IOException;
    }

    /** Runs it for the current request. */
    <T> Future<T> submit(Asker asker, Work<T> work) {
        RequestScope request = RequestScope.current();
        return threads.submit(() -> {
            request.requireOpen();
            try (RequestScope scope = request.openChild();
                    CallerData data = open(asker, scope)) {
                return work.run(data);
            }
        });
    }

    private CallerData open(Asker asker, RequestScope scope) {
        Accounts.Account account = accounts.of(asker.owner());
        return new CallerData(
                asker,
                new CachedJsonReader(bus, scope, asker.generation()),
                new CallerData.Sources(
                        account.index(),
                        account.rosters(),
                        account.photos(),
                        () -> account.money().all().read(money, asker.owner(), scope),
                        () -> account.money().bookings().read(money, asker.owner(), scope),
                        () -> account.money().orders().read(money, asker.owner(), scope),
                        account.totals()));
    }
}
