package datapunk.lake.store.timeline;

import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.store.consumer.ChangeConsumer;
import datapunk.lake.store.consumer.ChangedDays;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.timeline.StoredLife.Delay;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Keeps the stays and moves of each person up to date. When a few days change, it works them out at once with the habits
 * that it knows. Some time later it learns the habits anew and works out everything again, so that in the end the result
 * does not depend on the order in which things came.
 */
public final class TimelineConsumer implements ChangeConsumer {
    /** Its name. */
    public static final String NAME = "timeline";

    private static final int VERSION = 11;
    /** With more changed days everything is worked out at once. */
    private static final int FEW_DAYS = 31;
    /** A life with fewer fixes is worked out within a second, so that there is no need to wait. */
    private static final int SHORT_LIFE = 100_000;
    /** A life that is so many times shorter still is derived as a whole even for each live point. */
    private static final int TINY_SHARE = 100;
    /** Phones never stop adding, and habits change slowly. What is forgotten leaves the habits sooner. */
    private static final Delay WHILE_SENDING = new Delay(Duration.ofHours(1), 2000);
    /** The same for a short life, whose places still change quickly. */
    private static final Delay WHILE_STARTING = new Delay(Duration.ofMinutes(1), 2000);

    /** The memories that the SQL function {@code imported_trips} reads. */
    private static final Stream IMPORTED_TRIPS = Stream.of(Feed.measured("dawarich"), ObservationKind.MEMORY);

    private final int shortLife;
    private final ChangedDays changedDays = new ChangedDays(
            NAME,
            VERSION,
            List.of(
                    ObservationKind.FIX,
                    ObservationKind.STAY,
                    ObservationKind.MOVE,
                    ObservationKind.WORKOUT,
                    ObservationKind.MEMORY));

    /** The consumer of fixes. */
    public TimelineConsumer() {
        this(SHORT_LIFE);
    }

    /** @param shortLife number of fixes below which everything is worked out at once, whatever has changed */
    public TimelineConsumer(int shortLife) {
        this.shortLife = shortLife;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int version() {
        return VERSION;
    }

    @Override
    public boolean waitsForTheEnd() {
        return true;
    }

    @Override
    public boolean advance(Connection connection, int shard, ChangeBuilder shown) throws SQLException {
        boolean isRenewed = changedDays.isRenewed(connection, shard);
        Map<Stream, List<Integer>> changed = changedDays.next(connection, shard, Integer.MAX_VALUE);
        changed.keySet().removeIf(stream -> stream.kind() == ObservationKind.MEMORY && !stream.equals(IMPORTED_TRIPS));
        if (changed.containsKey(IMPORTED_TRIPS)) {
            shown.derived(TimelineRows.SHOWN_LIKE, 0, 0);
        }
        var life = new StoredLife(connection, shard, shown);
        boolean isDue = life.isDue();
        if (changed.isEmpty() && !isDue && !isRenewed) {
            return false;
        }
        boolean isLive = changed.keySet().stream().allMatch(Stream::live);
        long before = isLive ? life.size() : 0;
        if (isLive && !isRenewed && !isDue && before >= shortLife / TINY_SHARE && life.append(changed)) {
            life.beDue(before < shortLife ? WHILE_STARTING : WHILE_SENDING);
            shown.completeTimeline();
            return false;
        }
        TreeSet<Integer> touched = life.update(changed);
        if (isRenewed) {
            life.renew();
        } else if (touched.size() > FEW_DAYS || isDue || !touched.isEmpty() && life.size() < shortLife) {
            life.workOutAll();
        } else if (!touched.isEmpty()) {
            boolean isSent = isLive && life.size() >= before;
            life.workOutSome(touched, isSent);
            life.beDue(isSent ? WHILE_SENDING : StoredLife.SOON);
            if (isSent && addsOnlyPoints(changed, touched)) {
                shown.completeTimeline();
            }
        }
        return false;
    }

    /** Whether only points have changed, and no other day has got another device because of them. */
    private static boolean addsOnlyPoints(Map<Stream, List<Integer>> changed, Set<Integer> touched) {
        return changed.keySet().stream().allMatch(stream -> stream.kind() == ObservationKind.FIX)
                && touched.stream().allMatch(day -> changed.values().stream().anyMatch(days -> days.contains(day)));
    }

    /** Adds corrections. @return their ids */
    public List<UUID> add(Connection connection, int shard, List<Correction> corrections) throws SQLException {
        var rows = new CorrectionRows(connection, shard);
        List<UUID> ids = new ArrayList<>();
        for (Correction correction : corrections) {
            ids.add(UUID.randomUUID());
            rows.add(ids.getLast(), correction);
        }
        return ids;
    }

    /** Adds a correction of an export, and returns whether it is new. */
    public boolean addExported(Connection connection, int shard, ExportedEdits.MadeCorrection made)
            throws SQLException {
        return new CorrectionRows(connection, shard).addExported(made);
    }

    /** Works out again what these corrections are about, which were added or taken back. */
    public void follow(Connection connection, int shard, List<Correction> corrections, ChangeBuilder shown)
            throws SQLException {
        if (!corrections.stream()
                .allMatch(one -> one instanceof Correction.SetNote
                        || one instanceof ChoosePlays
                        || one instanceof LinkPerson
                        || one instanceof Correction.LinkPayment
                        || one instanceof Correction.SetBirthday
                        || one instanceof Correction.SetSource
                        || one instanceof Correction.AlbumEdit
                        || one instanceof Correction.DocumentEdit
                        || one instanceof Correction.PhotoEdit)) {
            new StoredLife(connection, shard, shown).follow(corrections);
        }
        shown.derived(TimelineRows.SHOWN_LIKE, 0, 0);
        if (corrections.stream().anyMatch(ChoosePlays.class::isInstance)) {
            shown.derived(Set.of(ObservationKind.WATCH), TimelineRows.FIRST_DAY, TimelineRows.LAST_DAY);
        }
        if (corrections.stream().anyMatch(PreferPayload.class::isInstance)) {
            shown.derived(Set.of(ObservationKind.FIX), TimelineRows.FIRST_DAY, TimelineRows.LAST_DAY);
        }
    }

    /** Removes a correction. @return it, or nothing if there is none with this id */
    public Optional<Correction> remove(Connection connection, int shard, UUID id) throws SQLException {
        return new CorrectionRows(connection, shard).remove(id);
    }

    @Override
    public void restart(Connection connection, int shard) throws SQLException {
        changedDays.restart(connection, shard);
    }
}
