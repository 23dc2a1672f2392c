package datapunk.lake.web.download;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** The running and the last ended exports of this process. Limits how many run, because each needs memory. */
public final class RecentExports {
    private static final int MAX_RUNNING = 3;
    private static final int MAX_PER_ACCOUNT = 2;
    private static final int MAX_KEPT = 100;

    private final Deque<ExportProgress> exports = new ArrayDeque<>();

    /** Fails with {@code exports-busy} unless this account can start an export now. */
    synchronized void requireRoom(Owner owner) {
        List<Owner> running = exports.stream()
                .filter(ExportProgress::isRunning)
                .map(ExportProgress::owner)
                .toList();
        if (running.size() >= MAX_RUNNING || Collections.frequency(running, owner) >= MAX_PER_ACCOUNT) {
            throw new Fault(
                            Fault.Category.CAPACITY,
                            "exports-busy",
                            "Too many exports are running. Try again when one has finished.")
                    .exception();
        }
    }

    /** Starts an export. An ID can be used only once. */
    synchronized ExportProgress start(Owner owner, UUID id) {
        if (exports.stream().anyMatch(one -> one.id().equals(id))) {
            throw ExportLinks.INVALID.exception();
        }
        requireRoom(owner);
        if (exports.size() >= MAX_KEPT) {
            exports.stream().filter(one -> !one.isRunning()).findFirst().ifPresent(exports::remove);
        }
        exports.add(new ExportProgress(owner, id));
        return exports.getLast();
    }

    /** The exports of an account, the latest first. */
    synchronized List<ExportProgress> list(Owner owner) {
        return exports.reversed().stream()
                .filter(one -> one.owner().equals(owner))
                .toList();
    }
}
