package datapunk.lake.timeline.track;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which device a person had with them, day by day. It is one that travels: a tablet stays at home, and a lent phone
 * travels less than its owner's. Among those that travel it is the one that recorded most, and it changes seldom.
 * Another one that travelled on the same day may fill its silences, and so may a watch that recorded a sport, which also
 * tells where the person was while the first one rested. A device that the person calls their own need not have
 * travelled yet: it tells the days that no other one tells, and the rest of the last day of the one before it.
 */
public final class PersonalDevice {
    /** Days before and after that are compared. */
    private static final int NEAR = 7;
    /** Farther travels count no more, metres. */
    private static final double FAR = 30_000;
    /** A device that leaves its place on fewer days is not carried: a share of those of the one that does most. */
    private static final double LEAST_CARRIED = 0.1;

    private static final double LEAVES = 500;
    /** Share of the travels of the one that travels most. */
    private static final double LEAST_TRAVELLED = 0.5;
    /** How much more another device must record to take over. */
    private static final double CHANGE = 1.5;

    private final Map<Integer, List<Long>> devices = new TreeMap<>();

    /** Chooses among the days of all devices, in any order. */
    public static PersonalDevice choose(Collection<DeviceDay> days) {
        return choose(days, Set.of());
    }

    /** The same, where the person has called some devices their own. */
    public static PersonalDevice choose(Collection<DeviceDay> days, Set<Long> claimed) {
        Map<Long, TreeMap<Integer, DeviceDay>> all = days.stream()
                .collect(Collectors.groupingBy(
                        DeviceDay::device,
                        TreeMap::new,
                        Collectors.toMap(DeviceDay::day, d -> d, (a, _) -> a, TreeMap::new)));
        Map<Long, TreeMap<Integer, DeviceDay>> successors = new TreeMap<>(all);
        successors.keySet().retainAll(claimed);
        all.keySet().retainAll(carried(all));
        PersonalDevice chosen = new PersonalDevice();
        Set<Integer> everyDay = new TreeSet<>();
        all.values().forEach(d -> everyDay.addAll(d.keySet()));
        long current = 0;
        for (int day : everyDay) {
            Map<Long, Double> scores = scores(all, day);
            if (scores.isEmpty()) {
                continue;
            }
            double least = scores.getOrDefault(current, 0.0) * CHANGE;
            Map.Entry<Long, Double> best = best(scores).orElseThrow();
            current = best.getValue() > least ? best.getKey() : current;
            long own = current;
            Map<Long, Double> others = new TreeMap<>(scores);
            others.keySet().removeIf(device -> device == own || !leaves(all, device, day));
            Set<Long> used = new LinkedHashSet<>(List.of(own));
            best(others).map(Map.Entry::getKey).ifPresent(used::add);
            all.forEach((device, recorded) -> {
                DeviceDay here = recorded.get(day);
                if (here != null && here.isRecording()) {
                    used.add(device);
                }
            });
            chosen.devices.put(day, List.copyOf(used));
        }
        successors.entrySet().removeIf(s -> !all.containsKey(s.getKey()) && chosen.wasLeftBehind(s.getValue(), all));
        successors.values().stream()
                .flatMap(recorded -> recorded.values().stream())
                .sorted(Comparator.comparingDouble(DeviceDay::metres).reversed())
                .forEach(day -> chosen.continueWith(day, all));
        return chosen;
    }

    /** Whether the person went out without a device, after the day on which it was set up. */
    private boolean wasLeftBehind(
            TreeMap<Integer, DeviceDay> recorded, Map<Long, TreeMap<Integer, DeviceDay>> carried) {
        return recorded.values().stream()
                .skip(1)
                .filter(d -> d.metres() <= LEAVES)
                .anyMatch(d -> devices.getOrDefault(d.day(), List.of()).stream()
                        .anyMatch(used -> leaves(carried, used, d.day())));
    }

    private void continueWith(DeviceDay next, Map<Long, TreeMap<Integer, DeviceDay>> carried) {
        List<Long> used = devices.getOrDefault(next.day(), List.of());
        TreeMap<Integer, DeviceDay> before = used.isEmpty() ? null : carried.get(used.getFirst());
        if (used.isEmpty() || (before != null && before.lastKey() == next.day())) {
            devices.put(
                    next.day(),
                    Stream.concat(used.stream(), Stream.of(next.device()))
                            .distinct()
                            .toList());
        }
    }

    private static Optional<Map.Entry<Long, Double>> best(Map<Long, Double> scores) {
        return scores.entrySet().stream()
                .max(Map.Entry.<Long, Double>comparingByValue().thenComparing(Map.Entry.comparingByKey()));
    }

    private static boolean leaves(Map<Long, TreeMap<Integer, DeviceDay>> all, long device, int day) {
        DeviceDay recorded = all.getOrDefault(device, new TreeMap<>()).get(day);
        return recorded != null && recorded.metres() > LEAVES;
    }

    private static List<Long> carried(Map<Long, TreeMap<Integer, DeviceDay>> all) {
        Map<Long, Double> shares = new HashMap<>();
        all.forEach((device, days) -> shares.put(
                device,
                (double) days.values().stream().filter(d -> d.metres() > LEAVES).count() / days.size()));
        double most = shares.values().stream().mapToDouble(s -> s).max().orElse(0);
        return shares.keySet().stream()
                .filter(d -> shares.getOrDefault(d, 0.0) >= LEAST_CARRIED * most)
                .toList();
    }

    /** Hours recorded around a day by each device that travels and recorded something on this day. */
    private static Map<Long, Double> scores(Map<Long, TreeMap<Integer, DeviceDay>> all, int day) {
        Map<Long, Double> travelled = new HashMap<>();
        all.forEach((device, days) -> travelled.put(
                device,
                days.subMap(day - NEAR, day + NEAR + 1).values().stream()
                        .mapToDouble(d -> Math.min(FAR, d.metres()))
                        .sum()));
        double most = travelled.values().stream().mapToDouble(t -> t).max().orElse(0);
        Map<Long, Double> scores = new HashMap<>();
        all.forEach((device, days) -> {
            if (days.containsKey(day) && travelled.getOrDefault(device, 0.0) >= LEAST_TRAVELLED * most) {
                scores.put(
                        device,
                        days.subMap(day - NEAR, day + NEAR + 1).values().stream()
                                .mapToDouble(DeviceDay::hours)
                                .sum());
            }
        });
        return scores;
    }

    /** The person's device on each day (days since 1970, UTC), and after it those that may fill its silences. */
    public Map<Integer, List<Long>> byDay() {
        return Map.copyOf(devices);
    }

    /** The fixes of the person's device on each day as one track, completed by the others. */
    public Track track(Map<Long, Track> tracks) {
        Track own =
                new Track(tracks.values().stream().mapToInt(Track::size).max().orElse(0));
        Map<Long, Track> others = new TreeMap<>();
        devices.forEach((day, used) -> {
            for (long device : used) {
                Track track = tracks.get(device);
                if (track != null) {
                    Track part = device == used.getFirst() ? own : others.computeIfAbsent(device, _ -> new Track(0));
                    part.addDay(track, day);
                }
            }
        });
        return TrackMerger.merge(own, others.values());
    }
}
