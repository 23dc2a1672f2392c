package datapunk.lake.store.gallery;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AlbumEdit;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.FilePhotos;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.consumer.ChangeConsumer;
import datapunk.lake.store.consumer.ChangedDays;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import io.vertx.sqlclient.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** Keeps the table of photos up to date: with the media items, and with the timeline that places them. */
public final class PhotoConsumer implements ChangeConsumer {
    /** Its name. */
    public static final String NAME = "photos";

    static final int VERSION = 5;
    /** A stay decides the zone of its local days, and a stored time can be wall-clock time. */
    private static final long REACH = 2 * Fix.DAY;
    /** After more changed rows the planner gets new statistics at once. */
    private static final int MANY_ROWS = 5_000;

    private final ChangedDays changedDays = new ChangedDays(
            NAME, VERSION, List.of(ObservationKind.MEDIA, ObservationKind.MEMORY, ObservationKind.CHAT));

    private interface Update {
        void run(JdbcRows database, PhotoTable table) throws SQLException;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int version() {
        return VERSION;
    }

    /** A photo's items arrive in any order, and the timeline is derived only at the end. */
    @Override
    public boolean waitsForTheEnd() {
        return true;
    }

    @Override
    public boolean advance(Connection connection, int shard, ChangeBuilder shown) throws SQLException {
        NavigableSet<Integer> days = new TreeSet<>();
        boolean hasChatChanged = false;
        var streams = changedDays.next(connection, shard, Integer.MAX_VALUE);
        for (var changed : streams.entrySet()) {
            if (changed.getKey().kind() == ObservationKind.MEDIA) {
                days.addAll(changed.getValue());
            } else if (changed.getKey().kind() == ObservationKind.CHAT) {
                hasChatChanged = true;
            } else {
                update(connection, shard, shown, (_, table) -> table.markAlbumsChanged());
            }
        }
        if (!streams.isEmpty()) {
            followLists(
                    connection,
                    shard,
                    streams.keySet().stream().map(stream -> stream.id()).toArray(Long[]::new),
                    shown);
        }
        if (hasChatChanged || !days.isEmpty()) {
            followChats(connection, shard, hasChatChanged, days, shown);
        }
        if (!days.isEmpty()) {
            update(connection, shard, shown, (database, table) -> new Regrouping(database, table).run(days));
        }
        // A photo can be shown on another day than those of its items.
        invalidateEntries(shown);
        return false;
    }

    /** Places the photos of the days on which this transaction has changed stays or moves. */
    public void followTimeline(Connection connection, Owner owner, ChangeBuilder shown) throws SQLException {
        Change change = shown.build(owner, 0);
        if (change.isEverything()) {
            place(
                    connection,
                    owner.shard(),
                    shown,
                    List.of(new Period(Long.MIN_VALUE + REACH, ItemId.NO_TIME - REACH)));
        } else if (change.kinds().contains(ObservationKind.STAY)) {
            List<Integer> days = Arrays.stream(change.days()).boxed().toList();
            place(connection, owner.shard(), shown, Regrouping.periods(days));
        }
    }

    /** Applies corrections of photos, and removes the positions of a deleted period. It does so at once, even while an import is running. */
    public void follow(Connection connection, int shard, List<Correction> corrections, ChangeBuilder shown)
            throws SQLException {
        followPhotoEdits(connection, shard, corrections, shown);
        for (Correction correction : corrections) {
            if (correction instanceof AlbumEdit edit && !(edit instanceof FilePhotos)) {
                Locks.consumer(connection, shard, NAME);
                update(connection, shard, shown, (_, table) -> table.markAlbumChanged(edit.album()));
            } else if (correction instanceof Delete(long start, long end)) {
                place(connection, shard, shown, List.of(new Period(start, end)));
                advance(connection, shard, shown);
                // A position from a sidecar without a time is not among the changed items.
                update(
                        connection,
                        shard,
                        shown,
                        (database, table) ->
                                new Regrouping(database, table).runLocated(new Period(start - REACH, end + REACH)));
            }
        }
    }

    private static void followPhotoEdits(
            Connection connection, int shard, List<Correction> corrections, ChangeBuilder shown) throws SQLException {
        List<UUID> items = corrections.stream()
                .flatMap(one -> switch (one) {
                    case Correction.PhotoEdit edit -> Stream.of(edit.photo());
                    case FilePhotos filed -> filed.photos().stream();
                    default -> Stream.<String>empty();
                })
                .flatMap(photo -> ItemId.parse(photo).stream())
                .map(ItemId::item)
                .toList();
        if (!items.isEmpty()) {
            Locks.consumer(connection, shard, NAME);
            update(connection, shard, shown, (database, table) -> new Regrouping(database, table).runItems(items));
            // No item has changed, so nothing else invalidates the entries of these days.
            invalidateEntries(shown);
        }
    }

    private static void invalidateEntries(ChangeBuilder shown) {
        shown.photoDays().stream()
                .filter(day -> day != Change.TIMELESS)
                .forEach(day -> shown.derived(Set.of(ObservationKind.MEDIA), day - 1, day + 1));
    }

    /** Finds the photos of iCloud's albums again. Each new part of an export can supply a name or make it ambiguous. */
    private static void followLists(Connection connection, int shard, Long[] streams, ChangeBuilder shown)
            throws SQLException {
        update(
                connection,
                shard,
                shown,
                (database, table) -> regroup(database.own("listings", (Object) streams), database, table));
    }

    /** Gives chat files the times of their messages: all of them, or those that are stored on some days. */
    private static void followChats(
            Connection connection, int shard, boolean isAll, Set<Integer> days, ChangeBuilder shown)
            throws SQLException {
        update(
                connection,
                shard,
                shown,
                (database, table) ->
                        regroup(database.own("chat_times", isAll, days.toArray(Integer[]::new)), database, table));
    }

    private static void regroup(List<Row> items, JdbcRows database, PhotoTable table) throws SQLException {
        if (!items.isEmpty()) {
            new Regrouping(database, table)
                    .runItems(items.stream().map(row -> row.getUUID(0)).toList());
        }
    }

    private static void place(Connection connection, int shard, ChangeBuilder shown, List<Period> periods)
            throws SQLException {
        Locks.consumer(connection, shard, NAME);
        update(
                connection,
                shard,
                shown,
                (_, table) ->
                        periods.forEach(period -> table.place(new Period(period.from() - REACH, period.to() + REACH))));
    }

    private static void update(Connection connection, int shard, ChangeBuilder shown, Update update)
            throws SQLException {
        var database = new JdbcRows(connection, shard);
        var table = new PhotoTable(database, shown.photoDays());
        try (var statement = connection.createStatement()) {
            // A plan that was made for empty tables would be kept while they grow.
            statement.execute("set local plan_cache_mode = force_custom_plan; set local jit = off");
            update.run(database, table);
            if (table.changes() > MANY_ROWS) {
                statement.execute("analyze (skip_locked) photo, photo_part");
            }
            table.recount();
        } catch (JdbcRows.Failure e) {
            throw e.error();
        } catch (FaultException e) {
            // Makes this consumer fail and retry, instead of the import.
            throw new IllegalStateException(
                    "Cannot group the photos: " + e.fault().code());
        }
        if (table.changes() > 0) {
            // Queries about photos depend on all days, so any one will do.
            shown.derived(Set.of(ObservationKind.MEDIA), 0, 0);
        }
    }

    @Override
    public void restart(Connection connection, int shard) throws SQLException {
        changedDays.restart(connection, shard);
        new Statements(connection, PhotoConsumer.class).update("undated_reset", shard);
    }
}
