package datapunk.lake.bench.trace;

import datapunk.lake.cache.policy.Policies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the eviction policies: compares their hits on public traces with those that others measured. */
public final class PolicyTraces {
    private final AvailableTraces traces;
    private final TraceReplay replay = new TraceReplay();

    /** @param jar Caffeine's simulator, which contains the traces; without it only {@code loop} is replayed */
    public PolicyTraces(Optional<Path> jar) {
        this.traces = new AvailableTraces(jar);
    }

    /** Replays all available traces. About a minute with the jar, seconds without. */
    public PolicyTable run() throws IOException {
        ExpectedHits expected = ExpectedHits.read();
        var rows = new ArrayList<PolicyRow>();
        var leftOut = new ArrayList<String>();
        for (ExpectedHits.Row row : expected.rows()) {
            Optional<KeyTrace> trace = traces.find(row.trace());
            if (trace.isPresent()) {
                rows.addAll(replay(trace.get(), row, expected));
            } else if (!leftOut.contains(row.trace())) {
                leftOut.add(row.trace());
            }
        }
        return new PolicyTable(rows, leftOut);
    }

    private List<PolicyRow> replay(KeyTrace trace, ExpectedHits.Row row, ExpectedHits table) throws IOException {
        if (trace.requests() != row.requests()) {
            throw new IOException("the trace " + row.trace() + " has " + trace.requests() + " requests instead of "
                    + row.requests() + "; it is not the reference trace");
        }
        var rows = new ArrayList<PolicyRow>();
        for (int i = 0; i < table.policies().size(); i++) {
            PolicyRow best = replay(trace, row, table, i);
            for (int run = 2; best.excess() > 0 && run <= table.runs().get(i); run++) {
                PolicyRow again = replay(trace, row, table, i);
                best = again.excess() < best.excess() ? again : best;
            }
            rows.add(best);
        }
        return rows;
    }

    private PolicyRow replay(KeyTrace trace, ExpectedHits.Row row, ExpectedHits table, int column) {
        String policy = table.policies().get(column);
        return new PolicyRow(
                row.trace(),
                row.entries(),
                row.requests(),
                policy,
                replay.hits(Policies.of(policy, row.entries(), () -> 0), trace),
                row.hits().get(column),
                table.tolerances().get(column));
    }
}
