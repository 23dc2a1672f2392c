package datapunk.lake.ingest.job;

import datapunk.lake.model.Owner;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Decides which imports run. Beside the regular slots there is a spare one, which only an account without a running
 * import gets, so one account never holds them all. Accounts take turns, and the imports of each start in order.
 * Thread-safe.
 */
final class ImportQueue {
    private final int slots;

    /** The accounts that have tickets, in the order of their turns. */
    private final SequencedMap<Owner, Account> accounts = new LinkedHashMap<>();

    private int running;

    /** The place of one import in the queue. */
    static final class Ticket {
        private final Owner owner;
        private final CountDownLatch admitted = new CountDownLatch(1);

        private Ticket(Owner owner) {
            this.owner = owner;
        }

        /** Waits at most this long, and returns whether the import may run. */
        boolean await(long millis) throws InterruptedException {
            return admitted.await(millis, TimeUnit.MILLISECONDS);
        }
    }

    private static final class Account {
        final SequencedSet<Ticket> waiting = new LinkedHashSet<>();
        final Set<Ticket> running = new HashSet<>();

        int size() {
            return waiting.size() + running.size();
        }
    }

    /** @param slots how many imports run at once, not counting the spare slot */
    ImportQueue(int slots) {
        this.slots = slots;
    }

    /** Queues an import. Every ticket must be passed to {@link #leave}. */
    synchronized Ticket enter(Owner owner) {
        var ticket = new Ticket(owner);
        accounts.computeIfAbsent(owner, _ -> new Account()).waiting.add(ticket);
        admit();
        return ticket;
    }

    /** Removes an import, whether it has run or not. If it has, the turn of its account is over. */
    synchronized void leave(Ticket ticket) {
        Account account = accounts.get(ticket.owner);
        if (account == null) {
            return;
        }
        account.waiting.remove(ticket);
        if (account.running.remove(ticket)) {
            running--;
            accounts.putLast(ticket.owner, account);
        }
        if (account.size() == 0) {
            accounts.remove(ticket.owner);
        }
        admit();
    }

    /** How many imports of an account are waiting or running. */
    synchronized int size(Owner owner) {
        Account account = accounts.get(owner);
        return account == null ? 0 : account.size();
    }

    private void admit() {
        for (Optional<Account> next = next(); next.isPresent(); next = next()) {
            Ticket ticket = next.get().waiting.removeFirst();
            next.get().running.add(ticket);
            running++;
            ticket.admitted.countDown();
        }
    }

    private Optional<Account> next() {
        return accounts.values().stream()
                .filter(account -> running <= slots && account.running.isEmpty())
                .findFirst()
                .or(() -> accounts.values().stream()
                        .filter(account -> running < slots && !account.waiting.isEmpty())
                        .findFirst());
    }
}
