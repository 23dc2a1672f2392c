package datapunk.lake.store.timeline;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.DisableMode;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.LifeEdit;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MergeTrips;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetBirthday;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.correct.AddedMoves;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.life.Localities;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The corrections of a person, which nothing but they themselves changes. */
final class CorrectionRows {
    private final Connection connection;
    private final int shard;

    CorrectionRows(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /** All corrections, the first one first. */
    List<Correction> all() throws SQLException {
        return Statements.inline(connection)
                .query("select value from correction where shard_key = ? order by number", shard)
                .list(row -> CorrectionJson.read(new JsonObject(row.getString(1))));
    }

    /** Derives the life of a timeline, with the imported trips and then these corrections. */
    Life deriveLife(Timeline whole, List<Correction> corrections) throws SQLException {
        List<Correction> all = new ArrayList<>();
        Statements.inline(connection)
                .query("select first_day, last_day, name from imported_trips(?)", shard)
                .forEach(row -> all.add(new AddTrip(
                        new DateRange(row.getObject(1, LocalDate.class), row.getObject(2, LocalDate.class)),
                        row.getString(3))));
        all.addAll(corrections);
        return Life.of(whole.stays(), whole.moves(), new Localities(Gazetteer.load()), all);
    }

    /** The corrections that were added or undone since these were read. */
    List<Correction> changedSince(List<Correction> before) throws SQLException {
        List<Correction> now = all();
        if (now.equals(before)) {
            return List.of();
        }
        return Stream.concat(before.stream(), now.stream())
                .filter(c -> !before.contains(c) || !now.contains(c))
                .toList();
    }

    /** Stores a correction; an impossible move, or an edit of a home or trip that does not exist, is a fault. Deleting a
     * note deletes all its texts. */
    void add(UUID id, Correction sent) throws SQLException {
        if (sent instanceof LifeEdit edit) {
            requireTarget(edit);
        }
        Correction correction = sent instanceof AddMove move ? complete(move) : sent;
        insert(id, correction, CorrectionJson.of(correction).encode(), null);
        if (correction instanceof SetNote note && note.text().isEmpty()) {
            new Statements(connection, CorrectionRows.class).update("note_versions_delete", shard, id);
        }
    }

    /** Stores a correction of an export as it is, and returns whether it is new. */
    boolean addExported(ExportedEdits.MadeCorrection made) throws SQLException {
        return insert(made.id(), made.correction(), made.json(), made.made().atOffset(ZoneOffset.UTC));
    }

    private boolean insert(UUID id, Correction correction, String value, @Nullable OffsetDateTime made)
            throws SQLException {
        int added = Statements.inline(connection)
                .update(
                        "insert into correction (shard_key, id, at, value, made)"
                                + " values (?, ?, ?, ?::jsonb, coalesce(?::timestamptz, now())) on conflict (shard_key, id) do nothing",
                        shard,
                        id,
                        times(correction).stream()
                                .findFirst()
                                .map(CorrectionRows::time)
                                .orElse(null),
                        value,
                        made);
        return added > 0;
    }

    private void requireTarget(LifeEdit edit) throws SQLException {
        Timeline whole =
                new TimelineRows(connection, shard, new ChangeBuilder()).read(TimelineRows.FIRST, TimelineRows.LAST);
        if (deriveLife(whole, all()).hasTarget(edit)) {
            return;
        }
        Fault fault = switch (edit) {
            case DismissHome _ -> Fault.user("home-not-detected", "This place is not a home in that period.");
            case AddTrip _ -> Fault.user("trip-without-data", "These days have no stay or move. Add a stay first.");
            case MergeTrips _ -> Fault.user("trip-not-detected", "These days have fewer than two trips.");
            default -> Fault.user("trip-not-detected", "These days have no trip.");
        };
        throw fault.exception();
    }

    private AddMove complete(AddMove move) throws SQLException {
        var rows = new TimelineRows(connection, shard, new ChangeBuilder());
        Timeline around =
                rows.read(rows.startBefore(move.start() - AddedMoves.NEIGHBOUR), move.end() + AddedMoves.NEIGHBOUR);
        try {
            return AddedMoves.complete(move, around.stays(), around.moves(), System.currentTimeMillis());
        } catch (AddedMoves.Refused e) {
            throw Fault.user(e.code(), String.valueOf(e.getMessage())).exception();
        }
    }

    /** Removes a correction. @return it, or nothing if there is none with this id */
    Optional<Correction> remove(UUID id) throws SQLException {
        return Statements.inline(connection)
                .query("delete from correction where shard_key = ? and id = ? returning value", shard, id)
                .first(row -> CorrectionJson.read(new JsonObject(row.getString(1))));
    }

    private static OffsetDateTime time(long millis) {
        return Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
    }

    /** All UTC days that a correction is about; none for a place or a device. */
    static TreeSet<Integer> days(Correction correction) {
        TreeSet<Integer> days = new TreeSet<>();
        List<Long> times = times(correction);
        if (!times.isEmpty()) {
            int last = (int) Math.floorDiv(Collections.max(times), Fix.DAY);
            for (int day = (int) Math.floorDiv(Collections.min(times), Fix.DAY); day <= last; day++) {
                days.add(day);
            }
        }
        return days;
    }

    /** Whether a moment lies between two that a correction names, so that a life cannot be cut there. */
    static boolean spans(Correction correction, long moment) {
        List<Long> times = times(correction);
        return !(correction instanceof ExcludePoints)
                && !times.isEmpty()
                && Collections.min(times) < moment
                && moment <= Collections.max(times);
    }

    private static List<Long> times(long at, Optional<Correction.Span> within) {
        return within.map(span -> List.of(at, span.start(), span.end() - 1)).orElse(List.of(at));
    }

    private static List<Long> times(Correction correction) {
        return switch (correction) {
            case NamePlace _,
                    CarryDevice _,
                    PreferPayload _,
                    DisableMode _,
                    ChoosePlays _,
                    LinkPerson _,
                    Correction.LinkPayment _,
                    SetBirthday _,
                    Correction.SetSource _,
                    SetNote _,
                    LifeEdit _,
                    Correction.AlbumEdit _,
                    Correction.DocumentEdit _,
                    Correction.PhotoEdit _ -> List.of();
            case AddMove move -> List.of(move.start(), move.end());
            case ExcludePoints points -> List.of(points.start(), points.end());
            case MoveStay stay -> times(stay.at(), stay.within());
            case RetimeStay stay -> List.of(stay.at(), stay.start(), stay.end());
            case MergeStays stays -> List.of(stays.first(), stays.last());
            case SplitStay stay -> List.of(stay.at());
            case HideStay stay -> List.of(stay.at());
            case ConfirmStay stay -> List.of(stay.start(), stay.end());
            case SetMode move -> times(move.at(), move.within());
            case Delete time -> List.of(time.start(), time.end());
        };
    }
}
