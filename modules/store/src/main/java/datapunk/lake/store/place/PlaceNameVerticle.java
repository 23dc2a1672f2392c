package datapunk.lake.store.place;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.place.PlaceNameApi;
import datapunk.lake.bus.store.place.PlaceNameApi.PlaceStreet;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.entry.AppointmentLocations;
import datapunk.lake.store.query.life.PlaceAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.removal.RemovalVerticle;
import datapunk.lake.store.timeline.PlaceStreets;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Answers the calls of {@link PlaceNameApi}. */
public final class PlaceNameVerticle extends VerticleBase {
    private final Bus bus;
    private final QuestionHandler snapshots;
    private final RemovalVerticle.Writing writing;

    /** Reads through this pool, and writes through these connections. */
    public PlaceNameVerticle(Bus bus, Pool pool, RemovalVerticle.Writing writing) {
        this.bus = bus;
        this.snapshots = new QuestionHandler(pool, bus.results());
        this.writing = writing;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                PlaceNameApi.READ_CONSENT, request -> snapshots.read(request.owner(), PlaceNameVerticle::readConsent));
        bus.answer(PlaceNameApi.SET_CONSENT, request -> writing.threads().write(() -> setConsent(request)));
        bus.answer(
                PlaceNameApi.LIST_PENDING,
                request -> snapshots.read(request.owner(), snapshot -> listPending(snapshot, request.maps())));
        bus.answer(
                PlaceNameApi.STORE_STREETS,
                request -> writing.threads()
                        .write(() -> store(request))
                        .compose(change -> change.map(writing.publish()).orElseGet(Future::succeededFuture))
                        .map(Done.DONE));
        bus.answer(
                PlaceNameApi.FIND_APPOINTMENTS,
                request -> snapshots.read(request.owner(), snapshot -> findAppointments(snapshot, request.place())));
        return Future.succeededFuture();
    }

    private static PlaceNameApi.TileConsent readConsent(LakeSnapshot snapshot) {
        List<Row> rows = snapshot.rows(PlaceNameVerticle.class, "tile_consent");
        return new PlaceNameApi.TileConsent(
                snapshot.owner(), rows.isEmpty() ? "" : rows.getFirst().getString(0));
    }

    private Done setConsent(PlaceNameApi.TileConsent consent) throws SQLException {
        return writing.connections().transaction(connection -> {
            new Statements(connection, PlaceNameVerticle.class)
                    .update("set_consent", consent.owner().shard(), consent.host());
            return Done.DONE;
        });
    }

    private static PlaceNameApi.PendingPlaces listPending(LakeSnapshot snapshot, String maps) {
        List<Row> rows = snapshot.rows(PlaceNameVerticle.class, "street_lookups", maps);
        List<PlaceStreet> pending = rows.stream()
                .filter(row -> row.getBoolean(3))
                .map(row -> new PlaceStreet(row.getInteger(0), row.getInteger(1), row.getString(2)))
                .toList();
        long labelled = rows.stream().filter(row -> !row.getString(2).isEmpty()).count();
        return new PlaceNameApi.PendingPlaces(pending, rows.size(), (int) labelled);
    }

    private Optional<Change> store(PlaceNameApi.StoreStreets request) throws SQLException {
        return writing.connections().transaction(connection -> {
            var change = new TransactionChange(connection, request.owner(), writing.hint());
            PlaceStreets.store(connection, request, change.builder());
            return change.log();
        });
    }

    private static PlaceNameApi.PlaceAppointments findAppointments(LakeSnapshot snapshot, String id) {
        Row place = PlaceAnswer.find(snapshot, id);
        int lon = place.getInteger(0);
        int lat = place.getInteger(1);
        return new PlaceNameApi.PlaceAppointments(lon, lat, AppointmentLocations.find(snapshot, lon, lat));
    }
}
