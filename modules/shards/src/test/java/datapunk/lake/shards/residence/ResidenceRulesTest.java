package datapunk.lake.shards.residence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.shards.residence.ResidenceRules.Evidence;
import datapunk.lake.shards.residence.ResidenceRules.MoveStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One account on three simulated shards, with moves that stop anywhere, late messages, outages and restores. */
class ResidenceRulesTest {
    private static final int SHARDS = 3;

    /** What a shard has: {@code writes} counts those that its rows contain. */
    private record Copy(Residence residence, int writes) {}

    private static final class Attempt {
        int source;
        int target;
        long epoch;
        int next;
        int snapshot;
    }

    private static final class Simulation {
        final Random random;
        final Copy[] copies = new Copy[SHARDS];
        final Copy[] backups = new Copy[SHARDS];
        final List<Attempt> attempts = new ArrayList<>();
        Attempt open;
        long clock;
        int acknowledged;

        Simulation(int seed) {
            random = new Random(seed);
            copies[0] = new Copy(create(Fence.NONE, 0), 0);
            backups[0] = copies[0];
        }

        static Residence create(Fence fence, long epoch) {
            return new Residence(2, 1, fence, epoch, 0, "", fence == Fence.GONE, fence == Fence.GONE);
        }

        List<Integer> findWritable() {
            return IntStream.range(0, SHARDS)
                    .filter(shard ->
                            copies[shard] != null && copies[shard].residence().isWritable())
                    .boxed()
                    .toList();
        }

        void act(boolean restores) {
            int shard = random.nextInt(SHARDS);
            switch (random.nextInt(restores ? 16 : 14)) {
                case 0 ->
                    findWritable().forEach(home -> copies[home] = new Copy(copies[home].residence(), ++acknowledged));
                case 1 -> begin(shard);
                case 2 -> open = random.nextBoolean() ? null : open;
                case 3, 4, 5 -> check(shard, random.nextInt(2 * SHARDS));
                case 14 -> backups[shard] = copies[shard];
                case 15 -> restore(shard);
                default -> {
                    if (!attempts.isEmpty()) {
                        advance(attempts.get(Math.max(0, attempts.size() - 1 - random.nextInt(5) / 4)));
                    }
                }
            }
        }

        void begin(int target) {
            if (open == null && !findWritable().isEmpty() && !findWritable().contains(target)) {
                open = new Attempt();
                open.source = findWritable().getFirst();
                open.target = target;
                clock += 1000;
                open.epoch = clock;
                attempts.add(open);
            }
        }

        /** The next step of an attempt, if its shard accepts it. */
        void advance(Attempt attempt) {
            Residence source = copies[attempt.source] == null ? null : copies[attempt.source].residence();
            Residence target = copies[attempt.target] == null ? null : copies[attempt.target].residence();
            boolean offered = source != null && source.moveEpoch() == attempt.epoch;
            Fence there = target != null && target.epoch() == attempt.epoch ? target.fence() : null;
            int step = attempt.next++;
            if (step == 0 && source != null && source.isWritable() && source.latestEpoch() < attempt.epoch) {
                set(attempt.source, source.movingTo("target", attempt.epoch));
            } else if (step == 1 && (target == null || isReplaceable(target, attempt.epoch))) {
                copies[attempt.target] = new Copy(create(Fence.RECEIVING, attempt.epoch), -1);
            } else if (step == 2 && offered && source.isWritable()) {
                set(attempt.source, source.with(Fence.LEAVING));
            } else if (step == 3 && offered && source.fence() == Fence.LEAVING) {
                attempt.snapshot = copies[attempt.source].writes();
            } else if (step == 4 && there == Fence.RECEIVING) {
                copies[attempt.target] = new Copy(target.with(Fence.ARRIVING), attempt.snapshot);
            } else if (step == 5 && offered && source.fence() == Fence.LEAVING) {
                set(attempt.source, source.with(Fence.LEFT));
            } else if (step == 6 && there == Fence.ARRIVING) {
                set(attempt.target, target.with(Fence.NONE));
            } else {
                attempt.next = 99;
                open = open == attempt ? null : open;
            }
        }

        static boolean isReplaceable(Residence target, long epoch) {
            return target.epoch() < epoch
                    && Set.of(Fence.GONE, Fence.RECEIVING, Fence.ARRIVING).contains(target.fence());
        }

        void set(int shard, Residence to) {
            boolean gone = to.fence() == Fence.GONE;
            copies[shard] = new Copy(
                    new Residence(2, 1, to.fence(), to.epoch(), to.moveEpoch(), to.moveShard(), gone, gone),
                    gone ? -1 : copies[shard].writes());
        }

        void restore(int shard) {
            copies[shard] = backups[shard];
            if (copies[shard] != null
                    && Set.of(Fence.NONE, Fence.LEAVING)
                            .contains(copies[shard].residence().fence())) {
                set(shard, copies[shard].residence().movingTo("", 0).with(Fence.UNCONFIRMED));
            }
        }

        /** Shard 0 is the coordinator. */
        void check(int shard, int down) {
            if (copies[shard] == null || down == shard) {
                return;
            }
            Residence own = copies[shard].residence();
            List<Residence> others = IntStream.range(0, SHARDS)
                    .filter(other -> other != shard && other != down && copies[other] != null)
                    .mapToObj(other -> copies[other].residence())
                    .toList();
            boolean isOpen =
                    open != null && (own.moveEpoch() > 0 ? open.epoch == own.moveEpoch() : open.target == shard);
            MoveStatus known = isOpen ? MoveStatus.OPEN : MoveStatus.NONE;
            var evidence =
                    new Evidence(others, down >= SHARDS, down == 0 ? MoveStatus.UNKNOWN : known, Duration.ofHours(1));
            set(shard, ResidenceRules.decide(own, evidence));
        }

        void recover() {
            open = null;
            for (int round = 0; round < 5 * SHARDS; round++) {
                check(round % SHARDS, SHARDS);
            }
        }

        @Override
        public String toString() {
            return Arrays.toString(copies);
        }
    }

    @Test
    void crashesLeaveExactlyOneHomeWithEveryWrite() {
        int moved = 0;
        for (int seed = 0; seed < 5_000; seed++) {
            var lakes = new Simulation(seed);
            for (int action = 0; action < 120; action++) {
                lakes.act(false);
                List<Integer> homes = lakes.findWritable();
                assertTrue(homes.size() <= 1, seed + ": " + homes);
                homes.forEach(home -> assertEquals(lakes.acknowledged, lakes.copies[home].writes(), lakes::toString));
            }
            lakes.recover();
            assertEquals(1, lakes.findWritable().size(), seed + ": " + lakes);
            int home = lakes.findWritable().getFirst();
            assertEquals(lakes.acknowledged, lakes.copies[home].writes(), seed + ": " + lakes);
            assertEquals(
                    1,
                    Stream.of(lakes.copies)
                            .filter(copy -> copy != null && !copy.residence().deleted())
                            .count(),
                    seed + ": " + lakes);
            moved += home == 0 ? 0 : 1;
        }
        assertTrue(moved > 1_000, "only " + moved + " accounts have moved");
    }

    @Test
    void restoresNeverCreateASecondHome() {
        for (int seed = 0; seed < 20_000; seed++) {
            var lakes = new Simulation(seed);
            for (int action = 0; action < 120; action++) {
                lakes.act(true);
                assertTrue(lakes.findWritable().size() <= 1, "seed " + seed);
            }
            lakes.recover();
            boolean usable = Stream.of(lakes.copies)
                    .anyMatch(copy -> copy != null
                            && copy.writes() >= 0
                            && copy.residence().fence() != Fence.SUPERSEDED);
            assertEquals(usable ? 1 : 0, lakes.findWritable().size(), seed + ": " + lakes);
        }
    }

    @Test
    void aWritableCopyFromASnapshotIsFencedButKept() {
        var evidence = new Evidence(List.of(Simulation.create(Fence.NONE, 7)), false, MoveStatus.NONE, Duration.ZERO);

        assertEquals(
                Fence.SUPERSEDED,
                ResidenceRules.decide(Simulation.create(Fence.NONE, 0), evidence)
                        .fence());
    }
}
