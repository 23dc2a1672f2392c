package datapunk.lake.store.restore;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Statements;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Repeats the deletions and hidings that a restore has left pending, through the calls that first made them. One that has to wait,
 * such as for an import that was running during the backup, is tried again until it succeeds.
 */
public final class DeletionReplay extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(DeletionReplay.class.getName());

    /** The lake starts when the deletions are repeated, or after this time. */
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final Bus bus;
    private final Database database;
    private final Promise<Void> firstRound = Promise.promise();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofVirtual().name("lake-deletion-replay").unstarted(this::run);

    /** A row of {@code due.sql}. */
    @SuppressWarnings("ArrayRecordComponent") // They are never compared.
    private record Due(Owner owner, String kind, String[] subjects, Optional<String> id, JsonObject value) {
        static Due read(ResultSet row) throws SQLException {
            return new Due(
                    new Owner(row.getInt(1)),
                    row.getString(2),
                    (String[]) row.getArray(3).getArray(),
                    Optional.ofNullable(row.getString(4)),
                    new JsonObject(Objects.requireNonNullElse(row.getString(5), "{}")));
        }

        UUID uuid() {
            return UUID.fromString(id.orElseThrow());
        }
    }

    /** Needs all other verticles of the store. */
    public DeletionReplay(Bus bus, Database database) {
        this.bus = bus;
        this.database = database;
    }

    @Override
    public Future<?> start() {
        long timer = vertx.setTimer(START_LIMIT.toMillis(), _ -> firstRound.tryComplete());
        thread.start();
        return firstRound.future().andThen(_ -> vertx.cancelTimer(timer));
    }

    @Override
    public Future<?> stop() {
        stopped.countDown();
        return Future.succeededFuture();
    }

    private void run() {
        try {
            long seconds = 1;
            while (!runRound() && !stopped.await(seconds, TimeUnit.SECONDS)) {
                seconds = Math.min(2 * seconds, LONGEST_PAUSE.toSeconds());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether nothing is left. */
    private boolean runRound() {
        try (Connection connection = database.open()) {
            connection.setAutoCommit(true);
            var statements = new Statements(connection, DeletionReplay.class);
            if (statements.returnsRow("any_pending")) {
                statements.execute("lock");
                statements.execute("settle");
                for (Due due : statements.query("due").list(Due::read)) {
                    if (stopped.getCount() > 0) {
                        repeat(due, statements);
                    }
                }
                statements.execute("settle");
            }
            return !statements.returnsRow("any_pending");
        } catch (SQLException e) {
            LOG.warning(() -> "event=deletion-replay-failed state=" + e.getSQLState());
            return false;
        } finally {
            context.runOnContext(_ -> firstRound.tryComplete());
        }
    }

    private void repeat(Due due, Statements statements) throws SQLException {
        try {
            switch (due.kind()) {
                case "immich-data" ->
                    statements.update("immich_remove", due.owner().shard());
                case "kinds" -> removeKinds(due);
                default -> call(due).await();
            }
            statements.update("done", due.owner().shard(), due.kind(), due.subjects());
        } catch (FaultException e) {
            LOG.info(() -> "event=deletion-replay-waits account=" + due.owner().shard() + " kind=" + due.kind()
                    + " reason=" + e.fault().code());
        }
    }

    private Future<?> call(Due due) {
        Owner owner = due.owner();
        return switch (due.kind()) {
            case "item", "hidden" ->
                bus.ask(
                        due.kind().equals("item") ? RemovalApi.REPEAT : RemovalApi.REPEAT_HIDING,
                        new RemovalApi.Repeat(
                                owner,
                                Stream.of(due.subjects())
                                        .flatMap(entry -> ItemId.parse(entry).stream())
                                        .toList(),
                                readOriginals(due.value())));
            case "period" -> bus.ask(StoreApi.CORRECT, readPeriod(owner, due.value()));
            case "edit" -> bus.ask(StoreApi.TAKE_BACK, new StoreApi.TakeBack(owner, due.uuid()));
            case "import" -> bus.ask(StoreWriteApi.UNDO, new StoreWriteApi.Undo(owner, due.uuid()));
            case "chat-files" ->
                bus.ask(RemovalApi.CHAT_FILES, new RemovalApi.ChatFiles(owner, Optional.of(due.uuid()), true));
            case "journal" -> {
                String[] dayAndDevice = due.id().orElseThrow().split(" ", 2);
                yield bus.ask(
                        JournalApi.FORGET,
                        new JournalApi.ForgetJournal(owner, dayAndDevice[1], LocalDate.parse(dayAndDevice[0])));
            }
            case "device" ->
                bus.ask(
                        DeviceApi.REMOVE,
                        new DeviceApi.RemoveDevice(owner, due.id().orElseThrow(), true));
            case "member" -> bus.ask(AccountApi.DELETE, new AccountApi.DeleteMember(owner));
            default -> throw new IllegalStateException("No deletion: " + due.kind());
        };
    }

    private static OriginalsPolicy readOriginals(JsonObject value) {
        return OriginalsPolicy.valueOf(value.getString("originals", "auto").toUpperCase(Locale.ROOT));
    }

    private static StoreApi.Correct readPeriod(Owner owner, JsonObject value) {
        var options = new DeletionApi.Options(
                readOriginals(value),
                Optional.ofNullable(value.getString("zone")).map(ZoneId::of));
        return new StoreApi.Correct(owner, List.of(CorrectionJson.read(value)), options);
    }

    private void removeKinds(Due due) {
        Set<SelectableKind> kinds = KindSelection.decode(
                due.value().getJsonArray("kinds").stream().map(String::valueOf).toList());
        List<Optional<UUID>> imports = due.id()
                .map(ids ->
                        ids.lines().map(id -> Optional.of(UUID.fromString(id))).toList())
                .orElse(List.of(Optional.empty()));
        for (Optional<UUID> id : imports) {
            bus.ask(StoreWriteApi.REMOVE_KINDS, new StoreWriteApi.RemoveKinds(due.owner(), id, kinds))
                    .await();
        }
    }
}
