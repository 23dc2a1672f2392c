package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.photos.PhotoFilesApi;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.entry.PhotoFiles;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;

/** Answers the calls of {@link PhotoFilesApi}. */
final class PhotoFilesVerticle extends VerticleBase {
    private final Bus bus;
    private final QuestionHandler snapshots;
    private final PhotoFiles files = new PhotoFiles();

    PhotoFilesVerticle(Bus bus, Pool pool) {
        this.bus = bus;
        this.snapshots = new QuestionHandler(pool, bus.results());
    }

    @Override
    public Future<?> start() {
        bus.answer(
                PhotoFilesApi.FIND,
                request -> snapshots
                        .read(request.owner(), snapshot -> PhotoFiles.of(snapshot, request.id()))
                        .map(PhotoFilesApi.PhotoFiles::new));
        bus.answer(
                PhotoFilesApi.REDACTED,
                request -> snapshots.read(request.owner(), files::redacted).map(PhotoFilesApi.Redacted::new));
        return Future.succeededFuture();
    }
}
