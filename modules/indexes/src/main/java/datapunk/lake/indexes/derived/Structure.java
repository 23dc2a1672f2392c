package datapunk.lake.indexes.derived;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.search.SearchIndexesApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.indexes.StoreIndexesApi;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.ForAccount;
import datapunk.lake.bus.store.indexes.StoreIndexesApi.Verdict;
import datapunk.lake.indexes.postgres.Verifier;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An index that {@code store} or {@code search} maintains for each account. Calls block. */
public enum Structure {
    MAP("map", "cell_month, pyramid, pending", "Counts the points per map cell, for tiles and queries by area."),
    PROVENANCE("bitmap", "support", "Records which file contains which record, for undo."),
    TEXT("text", "", "Finds records by their words. It is a Lucene index in the data folder."),
    VECTOR("vector", "embedding", "Finds records by their meaning.");

    final String type;
    final String tables;
    final String purpose;

    Structure(String type, String tables, String purpose) {
        this.type = type;
        this.tables = tables;
        this.purpose = purpose;
    }

    /** The one with this name. */
    public static Optional<Structure> named(String name) {
        return Stream.of(values()).filter(one -> one.indexName().equals(name)).findFirst();
    }

    /** Its name in lists and commands. */
    public String indexName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Provenance is original data. */
    public boolean canBeRebuilt() {
        return this != PROVENANCE;
    }

    /** Checks it for all accounts. */
    public Optional<Finding> check(Bus bus) {
        Call<ForAccount, Verdict> call = switch (this) {
            case MAP -> StoreIndexesApi.CHECK_MAP;
            case PROVENANCE -> StoreIndexesApi.CHECK_PROVENANCE;
            case TEXT -> SearchIndexesApi.CHECK_TEXT;
            case VECTOR -> SearchIndexesApi.CHECK_VECTORS;
        };
        String damage;
        try {
            damage = askAll(bus, call).stream()
                    .map(Verdict::damage)
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining(" "));
        } catch (FaultException e) {
            return Verifier.unverified(indexName(), e.fault().detail());
        }
        return damage.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        canBeRebuilt()
                                ? Verifier.corrupt(indexName(), damage)
                                : Verifier.dataDamaged(indexName(), damage));
    }

    /** Rebuilds it for all accounts that are not fenced. */
    public void rebuild(Bus bus) {
        Call<ForAccount, Done> call = switch (this) {
            case MAP -> StoreIndexesApi.REBUILD_MAP;
            case TEXT -> SearchIndexesApi.REBUILD_TEXT;
            case VECTOR -> SearchIndexesApi.REBUILD_VECTORS;
            case PROVENANCE -> throw new IllegalStateException("Provenance cannot be rebuilt");
        };
        for (StoreApi.Account account : bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts())
                .await()
                .accounts()) {
            try {
                bus.ask(call, new ForAccount(account.owner())).await();
            } catch (FaultException e) {
                if (!AccountApi.isMoving(e)) {
                    throw e;
                }
                Logger.getLogger(Structure.class.getName())
                        .info(() -> "event=rebuild-skipped index=" + indexName() + " account="
                                + account.owner().shard());
            }
        }
    }

    static <A extends BusMessage> List<A> askAll(Bus bus, Call<ForAccount, A> call) {
        return bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()).await().accounts().stream()
                .map(account -> bus.ask(call, new ForAccount(account.owner())).await())
                .toList();
    }
}
