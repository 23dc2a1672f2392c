package datapunk.lake.recovery.restore;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The log of one run of PostgreSQL's recovery, in English and UTC. Nothing else says where a failed run ended. */
record ReplayLog(String text) {
    private static final Pattern LAST_COMMIT =
            Pattern.compile("last completed transaction was at log time (\\S+ [\\d:.]+)\\+00");
    private static final Pattern END = Pattern.compile("redo done at ([0-9A-F]+/[0-9A-F]+)");
    private static final Pattern ERROR = Pattern.compile("(?:ERROR|FATAL|PANIC): +(.*)");

    /** Whether recovery has succeeded and the server is a primary. */
    boolean promoted() {
        return text.contains("database system is ready to accept connections");
    }

    /** Whether the WAL has no commit after the target. */
    boolean endedBeforeTarget() {
        return text.contains("recovery ended before configured recovery target was reached");
    }

    /**
     * Whether the base backup was made on a timeline that a failover has abandoned. If it began after the fork, its
     * checkpoint is not found. Missing WAL looks the same, and the replay of an earlier backup then stops at that gap.
     */
    boolean backupIsOffTimeline() {
        return text.contains("is not a child of this server's history")
                || text.contains("could not locate required checkpoint record")
                || text.contains("does not contain minimum recovery point");
    }

    /** The time of the last commit that was replayed. */
    Optional<Instant> lastCommit() {
        return first(LAST_COMMIT).map(time -> Instant.parse(time.replace(' ', 'T') + "Z"));
    }

    /** The position of the last record that was replayed; 0 if there is none. */
    long end() {
        return first(END).map(ReplayLog::position).orElse(0L);
    }

    /** Reads a position in the WAL, such as {@code 0/2000028}. */
    static long position(String lsn) {
        int slash = lsn.indexOf('/');
        return Long.parseLong(lsn.substring(0, slash), 16) << 32 | Long.parseLong(lsn.substring(slash + 1), 16);
    }

    /** The first errors, or else the last lines. */
    String failure() {
        if (text.contains("No space left on device")) {
            return "the disk of the data folder is full";
        }
        List<String> errors = ERROR.matcher(text)
                .results()
                .map(error -> error.group(1))
                .limit(2)
                .toList();
        List<String> lines = text.lines().toList();
        return String.join(
                "; ", errors.isEmpty() ? lines.subList(Math.max(0, lines.size() - 3), lines.size()) : errors);
    }

    private Optional<String> first(Pattern pattern) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }
}
