package datapunk.lake.store.live;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.Delivery.RejectedMessage;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.PlaceRecords;
import datapunk.lake.store.live.TailFormat.Packed;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.period.DeletedTimes;
import datapunk.lake.store.write.ObservationWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What must not stay in the held rows of the tail, because the person has deleted it or its time, or removed its kind. */
record Unwanted(DeletedTimes deleted, DeletedItems items, Set<ObservationKind> kinds) {
    /** What is left of a row. @param gone number of the records that have left it */
    record Remainder(byte[] data, long gone) {}

    /** A message that was read again goes too, uncounted: it is still in quarantine. */
    Remainder takenFrom(byte[] row) throws SQLException {
        List<Packed> left = new ArrayList<>();
        long gone = 0;
        for (Packed packed : TailFormat.deliveries(row)) {
            Delivery whole = packed.unpack();
            if (whole.replaces().isEmpty()) {
                Delivery rest = takenFrom(whole);
                gone += records(whole) - records(rest);
                left.add(Packed.of(rest));
            }
        }
        return new Remainder(TailFormat.bytes(left), gone);
    }

    private Delivery takenFrom(Delivery whole) throws SQLException {
        Observations stated = deleted.without(whole.observations());
        var kept = new Observations(
                takes(ObservationKind.FIX) ? List.of() : stated.fixes(),
                stated.measurements().stream().filter(m -> !takes(m.kind())).toList(),
                items.without(stated).items().stream()
                        .filter(item -> !takes(item))
                        .toList());
        var localities = new HashMap<>(whole.localities());
        localities.keySet().retainAll(ObservationWriter.cellsOf(kept));
        boolean isUntouched = kept.size() == stated.size();
        return new Delivery(
                whole.device(),
                whole.day(),
                whole.received(),
                kept,
                localities,
                whole.senders(),
                isUntouched ? whole.rejected().filter(message -> !takes(message)) : Optional.empty(),
                whole.replaces());
    }

    private boolean takes(ObservationKind kind) {
        return kinds.contains(kind);
    }

    private boolean takes(Item item) {
        return takes(PlaceRecords.include(item) ? ObservationKind.PLACE : item.kind());
    }

    private boolean takes(RejectedMessage rejected) {
        long first = rejected.tells().start().orElseThrow();
        long last = rejected.tells().end().orElseThrow();
        return takes(ObservationKind.FIX)
                || deleted.times().stream()
                        .anyMatch(time -> time.contains(rejected.message().received())
                                || (first < time.end() && last >= time.start()));
    }

    private static long records(Delivery delivery) {
        return delivery.observations().size()
                + delivery.rejected().map(message -> message.rejects().size()).orElse(0);
    }
}
