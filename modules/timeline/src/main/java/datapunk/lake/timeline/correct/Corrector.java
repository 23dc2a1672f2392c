package datapunk.lake.timeline.correct;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.ChoosePlays;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.DisableMode;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.model.correction.Correction.PreferPayload;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetBirthday;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.SetNote;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Places;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Applies corrections to stays and moves, in the order in which they were made. */
public final class Corrector {
    /** What is left of a stay after another one took most of its time, and is shorter, goes; milliseconds. */
    static final long REST = 60_000;
    /** The same for a stay of which a part was deleted, because a minute at its edge would tell where it was. */
    private static final long REST_OF_DELETED = 600_000;

    /** How far a boundary may shift past a correction's moment. Less than half of the shortest stay. */
    private static final long TOLERANCE = 240_000;

    /** How far the centre of a place may have moved since a correction, in metres. */
    private static final double SAME_PLACE = 40;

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

    /**
     * The same, with each corrected stay at the centre of the known place that it is at. A correction holds the centre as
     * it was then, and would otherwise make a second place beside it.
     */
    public static List<Stay> stays(List<Stay> stays, List<Correction> corrections, Places places) {
        return stays(stays, corrections).stream()
                .map(stay -> stay.isCorrected() ? places.snapped(stay, SAME_PLACE) : stay)
                .toList();
    }

    /** The corrected moves, in order. */
    public static List<Move> moves(List<Move> moves, List<Correction> corrections) {
        return MoveCorrector.apply(moves, corrections);
    }

    private void apply(Correction correction) {
        switch (correction) {
            case MoveStay move -> relocate(move);
            case RetimeStay retime -> retime(retime);
            case MergeStays(long first, long last) -> merge(first, last);
            case SplitStay(long at) -> {
                int i = indexOf(at);
                if (i >= 0 && stays.get(i).start() < at) {
                    Stay stay = stays.get(i);
                    stays.set(i, Stay.corrected(stay.start(), at, stay.lon(), stay.lat(), stay));
                    stays.add(i + 1, Stay.corrected(at, stay.end(), stay.lon(), stay.lat(), stay));
                }
            }
            case HideStay hide -> stays.removeAll(targets(hide.at(), hide.within()));
            case ConfirmStay(long start, long end, int lon, int lat) -> {
                int i = indexOf(start + (end - start) / 2);
                insert(Stay.corrected(start, end, lon, lat, i < 0 ? new Stay(start, end, lon, lat, 0) : stays.get(i)));
            }
            case Delete(long start, long end) -> clear(start, end, REST_OF_DELETED);
            case AddMove move -> clear(move.start(), move.end(), REST);
            case NamePlace _,
                    CarryDevice _,
                    SetMode _,
                    PreferPayload _,
                    DisableMode _,
                    ChoosePlays _,
                    LinkPerson _,
                    Correction.LinkPayment _,
                    SetBirthday _,
                    Correction.SetSource _,
                    SetNote _,
                    ExcludePoints _ -> {}
            case Correction.PhotoEdit _, Correction.AlbumEdit _, Correction.DocumentEdit _, Correction.LifeEdit _ -> {}
        }
    }

    private void relocate(MoveStay move) {
        List<Stay> targets = targets(move.at(), move.within());
        stays.replaceAll(s -> targets.contains(s) ? Stay.corrected(s.start(), s.end(), move.lon(), move.lat(), s) : s);
        if (targets.isEmpty()) {
            move.within().ifPresent(span -> apply(new ConfirmStay(span.start(), span.end(), move.lon(), move.lat())));
        }
    }

    private void retime(RetimeStay retime) {
        List<Stay> targets = targets(retime.at(), retime.within());
        int i = nearest(retime.at());
        Optional<Stay> known = retime.place()
                .filter(_ -> targets.isEmpty())
                .map(place -> new Stay(retime.start(), retime.end(), place.lon(), place.lat(), 0))
                .or(() -> i < 0 ? Optional.empty() : Optional.of(stays.get(i)));
        known.ifPresent(stay -> {
            stays.removeAll(targets);
            insert(Stay.corrected(retime.start(), retime.end(), stay.lon(), stay.lat(), stay));
        });
    }

    /**
     * The stays that a correction means: the one at its moment and, within its span, other parts of the same visit. None
     * if that stay lies mostly outside the span, because then it is another stay than the one the user saw.
     */
    private List<Stay> targets(long at, Optional<Span> within) {
        int i = nearest(at);
        if (i < 0) {
            return List.of();
        }
        Stay found = stays.get(i);
        if (within.isEmpty()) {
            return List.of(found);
        }
        if (!within.get().coversMostOf(found.start(), found.end())) {
            return List.of();
        }
        return stays.stream()
                .filter(s -> s.lon() == found.lon() && s.lat() == found.lat())
                .filter(s -> within.get().coversMostOf(s.start(), s.end()))
                .toList();
    }

    private int nearest(long at) {
        return nearest(stays, Stay::start, Stay::end, at);
    }

    /** The entry that contains a moment, or else the nearest one within the tolerance, or -1. */
    static <T> int nearest(List<T> entries, ToLongFunction<T> start, ToLongFunction<T> end, long at) {
        int best = -1;
        long least = TOLERANCE + 1;
        for (int i = 0; i < entries.size() && least > 0; i++) {
            T entry = entries.get(i);
            long distance = Math.max(start.applyAsLong(entry) - at, at - (end.applyAsLong(entry) - 1));
            if (distance < least) {
                best = i;
                least = distance;
            }
        }
        return best;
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

    /** If the first or last stay is no longer detected, those between the two moments are still merged. */
    private void merge(long from, long to) {
        int first = nearest(from);
        int last = nearest(to);
        first = first >= 0
                ? first
                : (int) stays.stream().filter(s -> s.start() < from).count();
        last = last >= 0
                ? last
                : (int) stays.stream().filter(s -> s.start() < to).count() - 1;
        if (last <= first) {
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
