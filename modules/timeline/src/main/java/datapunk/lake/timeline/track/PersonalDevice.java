package datapunk.lake.timeline.track;

import datapunk.lake.timeline.track.DeviceHistory.Usage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the sources of each day of a person's track; {@link TrackMerger} then chooses among them per interval.
 *
 * <p>The regular device is the one that recorded most hours among those that travel, and it changes seldom. Watches and
 * bike computers never compete with it. On a day without it another device steps in, so that adding a device removes no
 * day. The exception is a device that does not travel and was left in another town.
 */
public final class PersonalDevice {
    /** A device that goes out less often is not carried: a share of the days of the one that goes out most. */
    private static final double LEAST_CARRIED = 0.1;
    /** Share of the travel of the device that travels most. */
    private static final double LEAST_TRAVELLED = 0.5;
    /** How much more another device must record to take over. */
    private static final double CHANGE = 1.5;
    /** A day with fewer fixes shows next to nothing. */
    private static final int FEW_FIXES = 5;

    /** A device and its role on one day. */
    public record Source(long device, Role role) implements Comparable<Source> {
        @Override
        public int compareTo(Source other) {
            return role == other.role ? Long.compare(device, other.device) : role.compareTo(other.role);
        }
    }

    /** A device as it appears around one day. */
    private record Candidate(DeviceHistory device, Usage usage, boolean travels) {}

    private final Map<Integer, List<Source>> sources = new TreeMap<>();
    private final List<DeviceHistory> devices;
    private final List<DeviceHistory> carried;
    private final Set<Long> claimed;
    private @Nullable DeviceHistory regular;

    private PersonalDevice(Collection<DeviceDay> days, Set<Long> claimed) {
        this.claimed = claimed;
        devices = days.stream().collect(Collectors.groupingBy(DeviceDay::device)).entrySet().stream()
                .map(device -> new DeviceHistory(device.getKey(), device.getValue()))
                .sorted(Comparator.comparingLong(DeviceHistory::id))
                .toList();
        Map<DeviceHistory, Double> shares =
                devices.stream().collect(Collectors.toMap(d -> d, DeviceHistory::shareOfDaysOut));
        double most = shares.values().stream().mapToDouble(s -> s).max().orElse(0);
        carried = devices.stream()
                .filter(d -> shares.getOrDefault(d, 0.0) >= LEAST_CARRIED * most)
                .toList();
    }

    /** Chooses among the days of all devices, in any order. */
    public static PersonalDevice choose(Collection<DeviceDay> days) {
        return choose(days, Set.of());
    }

    /** The same, where some devices are known to be the person's: their live phones and their workout files. */
    public static PersonalDevice choose(Collection<DeviceDay> days, Set<Long> claimed) {
        var chosen = new PersonalDevice(days, claimed);
        Map<Integer, List<DeviceHistory>> present = new TreeMap<>();
        for (DeviceHistory device : chosen.devices) {
            device.days()
                    .forEach(d -> present.computeIfAbsent(d.day(), _ -> new ArrayList<>())
                            .add(device));
        }
        present.forEach(chosen::chooseDay);
        return chosen;
    }

    private void chooseDay(int day, List<DeviceHistory> present) {
        Map<DeviceHistory, Usage> travelling = travelling(day);
        updateRegular(travelling);
        List<Candidate> candidates = present.stream()
                .map(d -> new Candidate(d, d.usage(day), travelling.containsKey(d)))
                .filter(c -> !isLeftBehind(c, day))
                .toList();
        if (candidates.isEmpty()) {
            return;
        }
        Candidate primary = Collections.max(
                candidates,
                Comparator.comparing((Candidate c) -> fixes(c.device, day) >= FEW_FIXES)
                        .thenComparing(c -> c.device.equals(regular))
                        .thenComparing(c -> !c.usage.isRecorder())
                        .thenComparing(Candidate::travels)
                        .thenComparingInt(c -> c.usage.hours())
                        .thenComparingLong(c -> c.device.id()));
        List<Source> used = new ArrayList<>(List.of(new Source(primary.device.id(), Role.PRIMARY)));
        for (Candidate other : candidates) {
            long id = other.device.id();
            if (other.equals(primary)) {
                continue;
            }
            if (other.usage.isRecorder()) {
                used.add(new Source(id, claimed.contains(id) ? Role.OWN_RECORDER : Role.RECORDER));
            } else if (canFill(other.device, primary.device, day)) {
                used.add(new Source(id, Role.BACKUP));
            }
        }
        sources.put(day, List.copyOf(used));
    }

    /** The devices that could be the regular one around a day. */
    private Map<DeviceHistory, Usage> travelling(int day) {
        Map<DeviceHistory, Usage> found = new HashMap<>();
        for (DeviceHistory device : carried) {
            Usage usage = device.usage(day);
            if (usage.days() > 0 && !usage.isRecorder()) {
                found.put(device, usage);
            }
        }
        double most = found.values().stream().mapToDouble(Usage::metres).max().orElse(0);
        found.values().removeIf(usage -> usage.metres() < LEAST_TRAVELLED * most);
        return found;
    }

    private void updateRegular(Map<DeviceHistory, Usage> travelling) {
        Usage current = travelling.get(regular);
        travelling.entrySet().stream()
                .filter(e -> current == null || e.getValue().hours() > CHANGE * current.hours())
                .max(Comparator.comparingInt((Map.Entry<DeviceHistory, Usage> e) ->
                                e.getValue().hours())
                        .thenComparingLong(e -> e.getKey().id()))
                .ifPresent(best -> regular = best.getKey());
    }

    private boolean isLeftBehind(Candidate candidate, int day) {
        return regular != null
                && !candidate.travels
                && !candidate.usage.isRecorder()
                && !candidate.device.equals(regular)
                && candidate.device.wasLeftBehindBy(regular, day);
    }

    /** A device that rests all day only fills silences on the day one phone replaces another. */
    private static boolean canFill(DeviceHistory device, DeviceHistory primary, int day) {
        DeviceDay today = device.on(day);
        return (today != null && today.hasMoved())
                || (device.firstDay() == day && primary.lastDay() == day)
                || (device.lastDay() == day && primary.firstDay() == day);
    }

    private static int fixes(DeviceHistory device, int day) {
        DeviceDay today = device.on(day);
        return today == null ? 0 : today.fixes();
    }

    /** The sources of each day (days since 1970, UTC), the primary one first. */
    public Map<Integer, List<Source>> byDay() {
        return Map.copyOf(sources);
    }

    /** The person's track, made from the tracks of all devices. */
    public Track track(Map<Long, Track> tracks) {
        Track primary =
                new Track(tracks.values().stream().mapToInt(Track::size).max().orElse(0));
        Map<Source, Track> others = new HashMap<>();
        sources.forEach((day, used) -> {
            for (Source source : used) {
                Track track = tracks.get(source.device);
                if (track != null) {
                    Track part =
                            source.role == Role.PRIMARY ? primary : others.computeIfAbsent(source, _ -> new Track(0));
                    part.addDay(track, day);
                }
            }
        });
        return TrackMerger.merge(primary, others);
    }
}
