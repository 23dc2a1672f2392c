package datapunk.lake.indexes.job;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.Resized;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The findings of this process's checks and advice that no later job has resolved. Thread-safe. */
final class OpenFindings {
    /** The catalogue shows these at any time, so they are not remembered. */
    private static final Set<Code> VISIBLE = Set.of(Code.MISSING, Code.INVALID, Code.CHANGED, Code.LEFTOVER);

    private final List<Reported> reported = new ArrayList<>();

    private record Reported(Action by, Finding finding) {}

    /**
     * Takes in the outcome of a job.
     *
     * @param visited the indexes that it has finished
     */
    synchronized void update(Action action, List<String> visited, IndexJob.Result result) {
        List<String> changed = result.changes().stream().map(Resized::index).toList();
        reported.removeIf(old -> {
            String index = old.finding().index();
            return changed.contains(index) || (old.by() == action && (index.isEmpty() || visited.contains(index)));
        });
        result.findings().stream()
                .filter(finding -> !VISIBLE.contains(finding.code()))
                .forEach(finding -> reported.add(new Reported(action, finding)));
    }

    /** Those about the whole database or one of these indexes. */
    synchronized List<Finding> about(Set<String> indexes) {
        return reported.stream()
                .map(Reported::finding)
                .filter(finding -> finding.index().isEmpty() || indexes.contains(finding.index()))
                .distinct()
                .toList();
    }
}
