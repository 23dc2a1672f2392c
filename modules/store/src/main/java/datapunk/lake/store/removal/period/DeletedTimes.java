package datapunk.lake.store.removal.period;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.model.FormerPeriod;
import datapunk.lake.model.Item;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.PositionRedactor;
import datapunk.lake.store.removal.traces.PlaceFiles;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** The times that a person has deleted for good. What a source states about them is not stored. */
public record DeletedTimes(List<DeletedTime> times) {
    public DeletedTimes {
        times = List.copyOf(times);
    }

    /** Those of an account. */
    public static DeletedTimes read(Connection connection, int shard) throws SQLException {
        var statements = new Statements(connection, DeletedTimes.class);
        List<DeletedTime> times = statements
                .query("deleted_times", shard)
                .list(row -> new DeletedTime(
                        row.getLong(1),
                        row.getLong(2),
                        Optional.ofNullable(row.getString(3)).map(ZoneId::of)));
        return new DeletedTimes(times);
    }

    /** Clears the messages in quarantine that may tell of these times. That there were such messages stays. */
    public void clearMessages(Connection connection, int shard) throws SQLException {
        for (DeletedTime time : times) {
            new Statements(connection, DeletedTimes.class).update("messages_deleted", shard, time.start(), time.end());
        }
    }

    /** Records on a reading of which deleted times these observations of it have positions. */
    public void note(Connection connection, int shard, UUID reading, Observations observations) throws SQLException {
        var statements = new Statements(connection, DeletedTimes.class);
        for (DeletedTime time : times) {
            if (hasPositions(observations, time)) {
                statements.update(
                        "reading_deleted_period", time.start(), time.end(), shard, statements.uuids(List.of(reading)));
            }
        }
    }

    private static boolean hasPositions(Observations observations, DeletedTime time) {
        return observations.fixes().stream()
                        .map(FeedFixes::fixes)
                        .anyMatch(fixes -> IntStream.range(0, fixes.size()).anyMatch(i -> time.contains(fixes.time(i))))
                || observations.items().stream().anyMatch(item -> takesLocation(time, item));
    }

    /** Whether an item loses a location to a period. */
    public static boolean takesLocation(DeletedTime time, Item item) {
        return takes(time, item)
                && (isDeletedWhole(item) || PositionRedactor.redact(item).isPresent());
    }

    private static boolean isDeletedWhole(Item item) {
        return DeletedTime.concerns(item.kind(), item.feed().name()) || PlaceFiles.include(item);
    }

    /** What is deleted whole counts by its stored time. */
    private static boolean takes(DeletedTime time, Item item) {
        if (PlaceFiles.include(item)) {
            return PlaceFiles.mentions(item.texts().body(), time);
        }
        if (FormerPeriod.isIn(item.attributes(), time.start())) {
            return true;
        }
        return DeletedTime.concerns(item.kind(), item.feed().name())
                ? time.takes(item.kind(), item.span())
                : time.takes(item);
    }

    /** The observations that are not deleted; photos and other items of a deleted time lose their position. */
    public Observations without(Observations observations) {
        if (times.isEmpty()) {
            return observations;
        }
        return new Observations(
                observations.fixes().stream()
                        .map(f -> new FeedFixes(f.feed(), without(f.fixes())))
                        .filter(f -> f.fixes().size() > 0)
                        .toList(),
                observations.measurements(),
                observations.items().stream()
                        .flatMap(item -> without(item).stream())
                        .toList());
    }

    private FixTable without(FixTable fixes) {
        FixTable left = fixes.empty(fixes.size());
        for (int i = 0; i < fixes.size(); i++) {
            long time = fixes.time(i);
            if (times.stream().noneMatch(deleted -> deleted.contains(time))) {
                left.add(fixes, i);
            }
        }
        return left.size() == fixes.size() ? fixes : left;
    }

    private Optional<Item> without(Item item) {
        if (times.stream().noneMatch(deleted -> takes(deleted, item))) {
            return Optional.of(item);
        }
        return isDeletedWhole(item)
                ? Optional.empty()
                : PositionRedactor.redact(item).or(() -> Optional.of(item));
    }
}
