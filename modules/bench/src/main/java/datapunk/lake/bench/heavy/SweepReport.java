package datapunk.lake.bench.heavy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the results of a sweep, and prints a line for each as it arrives. */
public final class SweepReport {
    private final Consumer<String> out;
    private final JsonArray calls = new JsonArray();
    private final JsonArray paging = new JsonArray();
    private final JsonObject skipped = new JsonObject();
    private final List<String> crashes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> pagingProblems = new ArrayList<>();
    private final Set<String> failedAlone = new TreeSet<>();
    private int called;
    private int cutOff;
    private double peakMegabytes;

    /** Creates a report that passes its lines to a consumer. */
    public SweepReport(Consumer<String> out) {
        this.out = out;
    }

    /** Adds calls that were sent at once. Their line has the longest time and the largest body. */
    void addCalls(List<CallResult> results, boolean isLargest) {
        String parameters = isLargest ? "largest" : "default";
        for (CallResult result : results) {
            String operation = result.call().operation().name();
            calls.add(new JsonObject()
                    .put("operation", operation)
                    .put("request", result.call().formatTarget())
                    .put("parameters", parameters)
                    .put("at_once", results.size())
                    .put("status", result.status())
                    .put("ms", result.millis())
                    .put("bytes", result.bytes())
                    .put("digest", result.digest()));
            if (!result.isSuccess()) {
                (result.isFailure() ? failures : refusals).add(result.describe());
            }
            if (result.isFailure() && results.size() == 1 && !isLargest) {
                failedAlone.add(operation);
            }
            cutOff += result.status() == CallResult.INCOMPLETE ? 1 : 0;
        }
        out.accept(String.format(
                Locale.ROOT,
                "%s x%d %-7s %,7d ms %,12d B  %s",
                parameters,
                results.size(),
                results.stream()
                        .map(result -> Integer.toString(result.status()))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(",")),
                results.stream().mapToLong(CallResult::millis).max().orElseThrow(),
                results.stream().mapToLong(CallResult::bytes).max().orElseThrow(),
                results.getFirst().call().formatTarget()));
    }

    void addPaging(ReadCall call, List<UUID> rows, boolean isComplete, String problem) {
        String request = call.formatTarget();
        paging.add(JsonObject.of(
                "request",
                request,
                "rows",
                rows.size(),
                "complete",
                isComplete,
                "digest",
                Integer.toHexString(rows.hashCode())));
        if (!problem.isEmpty()) {
            pagingProblems.add(request + ": " + problem);
        }
        out.accept(
                "paged " + (isComplete ? "all " : "the first ") + rows.size() + " rows of " + request + " " + problem);
    }

    void countCalled() {
        called++;
    }

    void addSkipped(ReadOperation operation, String reason) {
        skipped.put(operation.name(), reason);
        out.accept("skipped " + operation.name() + ": " + reason);
    }

    void addCrash(String call) {
        crashes.add(call);
        out.accept("the server crashed after " + call);
    }

    void addMemory(double megabytes) {
        peakMegabytes = Math.max(peakMegabytes, megabytes);
    }

    /** Whether the server has an operation, and the sweep has included it. */
    public boolean hasCalled(String operation) {
        return IntStream.range(0, calls.size())
                .anyMatch(i -> calls.getJsonObject(i).getString("operation").equals(operation));
    }

    /** Returns the totals. */
    public JsonObject summarise() {
        int operations = called + skipped.size();
        return new JsonObject()
                .put("crashes", crashes.size())
                .put("failed_alone", failedAlone.size())
                .put("peak_rss_mb", Math.round(peakMegabytes))
                .put("failed_calls", failures.size())
                .put("cut_off", cutOff)
                .put("refused_calls", refusals.size())
                .put("paging_errors", pagingProblems.size())
                .put("operations", operations)
                .put("called_share", Math.floor(1000.0 * called / Math.max(1, operations)) / 1000);
    }

    /** Returns the totals and all details. */
    public JsonObject toJson() {
        return summarise()
                .put("crashed_after", crashes)
                .put("failed_alone_operations", List.copyOf(failedAlone))
                .put("failures", failures)
                .put("refusals", refusals)
                .put("paging_problems", pagingProblems)
                .put("skipped", skipped)
                .put("paging", paging)
                .put("calls", calls);
    }
}
