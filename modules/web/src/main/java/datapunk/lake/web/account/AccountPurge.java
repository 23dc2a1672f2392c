package datapunk.lake.web.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.search.SearchIndexesApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.account.PurgeApi.DeletedAccount;
import datapunk.lake.bus.store.account.PurgeApi.Remains;
import datapunk.lake.web.upload.AccountFiles;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.logging.Logger;

/** One pass over all places in which this process can have something of a deleted account. For one event loop. */
final class AccountPurge {
    private static final Logger LOG = Logger.getLogger(AccountPurge.class.getName());

    /** By then, every process refuses the account's credentials and has stopped watching its folders. */
    private static final Duration REVOCATION_TIME = Duration.ofSeconds(10);

    private final Bus bus;
    private final DeletedAccount deleted;
    private final PurgeApi.ForAccount account;
    private final AccountFiles files;
    private boolean hadRows;
    private boolean hadRemains;

    AccountPurge(Bus bus, DeletedAccount deleted, AccountFiles files) {
        this.bus = bus;
        this.deleted = deleted;
        this.account = new PurgeApi.ForAccount(deleted.owner());
        this.files = files;
    }

    /** Removes what there is, and returns whether the deletion is complete: it is finished, and the pass found nothing. */
    Future<Boolean> run() {
        return bus.ask(PurgeApi.PURGE, account).compose(purged -> {
            hadRows = purged.rows() > 0;
            hadRemains = purged.busy();
            return purged.skipped() ? Future.succeededFuture(false) : purgeRest();
        });
    }

    /** A place that fails does not keep the others from being purged. */
    private Future<Boolean> purgeRest() {
        return Future.join(
                        note(bus.ask(IngestApi.PURGE, account).map(Remains::found)),
                        note(bus.ask(SearchIndexesApi.PURGE, account).map(Remains::found)),
                        note(bus.ask(MediaApi.PURGE, account).map(Remains::found)),
                        bus.ask(CacheApi.PURGE, account),
                        note(files.deleteUnfinished()),
                        note(files.deleteOriginals()))
                .compose(_ -> finish());
    }

    private Future<Boolean> note(Future<Boolean> found) {
        return found.map(any -> {
            hadRemains |= any;
            return any;
        });
    }

    private Future<Boolean> finish() {
        boolean isClean = !hadRows && !hadRemains;
        if (deleted.finished()) {
            // Late rows may have brought localities with them.
            return hadRows ? bus.ask(PurgeApi.FINISH, account).map(false) : Future.succeededFuture(isClean);
        }
        if (!isClean || deleted.age().compareTo(REVOCATION_TIME) < 0) {
            return Future.succeededFuture(false);
        }
        return bus.ask(PurgeApi.FINISH, account)
                .onSuccess(_ -> LOG.info(
                        () -> "event=account-deleted account=" + account.owner().shard()))
                .map(true);
    }
}
