package datapunk.lake.timeline.correct;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.DisableMode;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.List;

/** Applies corrections to stays and moves, in the order in which they were made. */
public final class Corrector {
    /** What is left of a stay after another one took most of its time, and is shorter, goes; milliseconds. */
    private static final long REST = 60_000;
    /** The same for a stay of which a part was deleted, because a minute at its edge would tell where it was. */
    private static final long REST_OF_DELETED = 600_000;

    private final List<Stay> stays;

    private Corrector(List<Stay> stays) {
        this.stays = new ArrayList<>(stays);
    }

    /** The corrected stays, in order. One that names a stay which is not there has no effect. */
    public static List<Stay> stays(List<Stay> stays, List<Correction> corrections) {
        var corrector = new Corrector(stays);
        corrections.forEach(corrector::apply);
        return List.copyOf(corrector.stays);
    }

    /** The corrected moves, in order. */
    public static List<Move> moves(List<Move> moves, List<Correction> corrections) {
        List<Move> corrected = new ArrayList<>(moves);
        for (Correction correction : corrections) {
            if (correction instanceof SetMode(long at, String mode)) {
                corrected.replaceAll(m -> m.start() <= at && m.end() > at ? m.by(TravelMode.ofCode(mode)) : m);
            }
            if (correction instanceof Delete(long start, long end)) {
                corrected.removeIf(m -> m.start() + m.end() >= 2 * start && m.start() + m.end() < 2 * end);
            }
        }
        return corrected;
    }

    private void apply(Correction correction) {
        switch (correction) {
            case MoveStay(long at, int lon, int lat) -> {
                int i = indexOf(at);
                if (i >= 0) {
                    Stay stay = stays.get(i);
                    stays.set(i, Stay.corrected(stay.start(), stay.end(), lon, lat, stay));
                }
            }
            case RetimeStay(long at, long start, long end) -> {
                int i = indexOf(at);
                if (i >= 0) {
                    Stay stay = stays.remove(i);
                    insert(Stay.corrected(start, end, stay.lon(), stay.lat(), stay));
                }
            }
            case MergeStays(long first, long last) -> merge(indexOf(first), indexOf(last));
            case SplitStay(long at) -> {
                int i = indexOf(at);
                if (i >= 0 && stays.get(i).start() < at) {
                    Stay stay = stays.get(i);
                    stays.set(i, Stay.corrected(stay.start(), at, stay.lon(), stay.lat(), stay));
                    stays.add(i + 1, Stay.corrected(at, stay.end(), stay.lon(), stay.lat(), stay));
                }
            }
            case HideStay(long at) -> {
                int i = indexOf(at);
                if (i >= 0) {
                    stays.remove(i);
                }
            }
            case ConfirmStay(long start, long end, int lon, int lat) -> {
                int i = indexOf(start + (end - start) / 2);
                insert(Stay.corrected(start, end, lon, lat, i < 0 ? new Stay(start, end, lon, lat, 0) : stays.get(i)));
            }
            case Delete(long start, long end) -> clear(start, end, REST_OF_DELETED);
            case AddMove move -> clear(move.start(), move.end(), REST);
            case NamePlace _, CarryDevice _, SetMode _, PreferPayload _, DisableMode _, SetNote _, ExcludePoints _ -> {}
        }
    }

    /** The stay that contains a moment, or -1. */
    private int indexOf(long at) {
        for (int i = 0; i < stays.size(); i++) {
            if (stays.get(i).start() <= at && stays.get(i).end() > at) {
                return i;
            }
        }
        return -1;
    }

    private void merge(int first, int last) {
        if (first < 0 || last <= first) {
            return;
        }
        List<Stay> merged = stays.subList(first, last + 1);
        Stay longest = merged.getFirst();
        for (Stay stay : merged) {
            longest = stay.end() - stay.start() > longest.end() - longest.start() ? stay : longest;
        }
        Stay one = Stay.corrected(
                merged.getFirst().start(), merged.getLast().end(), longest.lon(), longest.lat(), longest);
        merged.clear();
        stays.add(first, one);
    }

    /** Inserts a stay; the others lose the time that it takes. */
    private void insert(Stay stay) {
        clear(stay.start(), stay.end(), REST);
        int at = 0;
        while (at < stays.size() && stays.get(at).start() < stay.start()) {
            at++;
        }
        stays.add(at, stay);
    }

    /** Takes a time away from all stays. @param least shortest rest that stays */
    private void clear(long start, long end, long least) {
        List<Stay> others = new ArrayList<>();
        for (Stay other : stays) {
            if (other.end() <= start || other.start() >= end) {
                others.add(other);
                continue;
            }
            if (start - other.start() >= least) {
                others.add(other.during(other.start(), start));
            }
            if (other.end() - end >= least) {
                others.add(other.during(end, other.end()));
            }
        }
        stays.clear();
        stays.addAll(others);
    }
}
