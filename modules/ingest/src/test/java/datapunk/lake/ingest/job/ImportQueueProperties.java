package datapunk.lake.ingest.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports arrive, end and are cancelled at random, and the first account sends most of them. */
class ImportQueueProperties {
    private static final int SLOTS = 2;
    private static final int STEPS = 3_000;

    private record Import(Owner owner, ImportQueue.Ticket ticket) {}

    private final ImportQueue queue = new ImportQueue(SLOTS);
    private final List<Import> waiting = new ArrayList<>();
    private final List<Import> running = new ArrayList<>();

    /** For each account that waits and runs nothing, the accounts that have started an import meanwhile. */
    private final Map<Owner, Set<Owner>> overtakenBy = new HashMap<>();

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 4", "6, 5", "7, 12"})
    void noAccountIsStarvedAndNoSlotIsWasted(long seed, int accounts) throws InterruptedException {
        var random = new Random(seed);
        int most = 0;
        for (int step = 0; step < STEPS || !running.isEmpty(); step++) {
            if (step < STEPS && random.nextInt(40) >= waiting.size()) {
                var owner = new Owner(random.nextBoolean() ? 1 : 1 + random.nextInt(accounts));
                waiting.add(new Import(owner, queue.enter(owner)));
            }
            noteStarts();
            List<Import> leaving = random.nextInt(5) == 0 ? waiting : running;
            if (!leaving.isEmpty() && random.nextInt(4) < (step / 300 % 2 == 0 ? 2 : 4)) {
                queue.leave(leaving.remove(random.nextInt(leaving.size())).ticket());
            }
            noteStarts();
            checkSlots();
            most = Math.max(most, running.size());
        }
        assertEquals(List.of(), waiting);
        assertEquals(accounts == 1 ? SLOTS : SLOTS + 1, most);
        assertEquals(0, queue.size(new Owner(1)));
    }

    private void noteStarts() throws InterruptedException {
        overtakenBy.keySet().retainAll(owners(waiting));
        Set<Owner> passedOver = new HashSet<>();
        for (Import one : List.copyOf(waiting)) {
            if (!one.ticket().await(0)) {
                passedOver.add(one.owner());
                continue;
            }
            assertTrue(!passedOver.contains(one.owner()), "an account's imports start in order");
            waiting.remove(one);
            running.add(one);
            overtakenBy.remove(one.owner());
            overtakenBy.values().forEach(others -> assertTrue(others.add(one.owner()), "overtaken twice"));
        }
        passedOver.removeAll(owners(running));
        passedOver.forEach(owner -> overtakenBy.putIfAbsent(owner, new HashSet<>()));
    }

    private void checkSlots() {
        assertTrue(running.size() <= SLOTS + 1, "too many run");
        assertTrue(waiting.isEmpty() || running.size() >= SLOTS, "a slot is wasted");
        assertTrue(running.size() <= SLOTS || owners(running).size() > 1, "one account holds all slots");
        assertTrue(overtakenBy.isEmpty() || running.size() == SLOTS + 1, "an account waits beside the spare slot");
    }

    private static Set<Owner> owners(List<Import> imports) {
        return imports.stream().map(Import::owner).collect(Collectors.toSet());
    }
}
