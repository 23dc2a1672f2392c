package datapunk.lake.search.subject;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

/**
 * A record that a related query has found.
 *
 * @param time it is at least a millisecond long, so that no record comes after itself
 * @param clock the local time of its start; empty if it is known only by the day
 * @param coversDays whether it is long enough to have the steps, sleep and other daily values of its days
 */
public record Anchor(
        String name,
        Optional<ItemId> id,
        Period time,
        LocalDate firstDay,
        LocalDate lastDay,
        Optional<LocalTime> clock,
        boolean coversDays) {}
