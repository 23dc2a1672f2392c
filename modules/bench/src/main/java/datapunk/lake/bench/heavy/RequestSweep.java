package datapunk.lake.bench.heavy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Calls every read operation with default and with the largest parameters, alone and eight at once. */
public final class RequestSweep {
    private static final int AT_ONCE = 8;
    private static final int LARGE_BYTES = 1_000_000;
    private static final int SIZEABLE_BYTES = 400_000;

    /** The schemas do not give the longest period, so these numbers of days are tried until one is accepted. */
    private static final List<Integer> LONGEST_PERIODS = List.of(3_653, 366, 365, 92, 32, 31, 14);

    private final SweepClient client;
    private final SweepReport report;
    private final Scope scope;

    /**
     * How much a sweep does.
     *
     * @param only selects the operations in whose name it is found
     * @param pagingLimit the time for one walk through a list
     * @param isBrief whether to vary only the kind and format of paged lists, and repeat only sizeable results
     */
    public record Scope(Pattern only, Duration pagingLimit, boolean isBrief) {}

    private RequestSweep(SweepClient client, SweepReport report, Scope scope) {
        this.client = client;
        this.report = report;
        this.scope = scope;
    }

    /** Sweeps a lake that holds this life, and adds the results to a report. */
    public static void run(HeavyLake lake, HeavyLife life, Scope scope, SweepReport report)
            throws IOException, InterruptedException {
        var fixtures = new CallFixtures(lake, life);
        try (var client = new SweepClient(lake, fixtures, report)) {
            var sweep = new RequestSweep(client, report, scope);
            for (ReadOperation operation : ReadOperation.listAll(lake.process())) {
                if (scope.only().matcher(operation.name()).find()) {
                    sweep.callOperation(operation, fixtures);
                    client.checkServer();
                }
            }
        }
    }

    private void callOperation(ReadOperation operation, CallFixtures fixtures)
            throws IOException, InterruptedException {
        Optional<String> exclusion = CallFixtures.findExclusion(operation);
        if (exclusion.isPresent()) {
            report.addSkipped(operation, exclusion.get());
            return;
        }
        ReadCall plain;
        try {
            plain = fixtures.prepare(operation);
        } catch (IOException e) {
            report.addSkipped(operation, Objects.requireNonNullElse(e.getMessage(), e.toString()));
            return;
        }
        ReadCall largest = plain.enlarge();
        List<CallResult> results = new ArrayList<>();
        if (largest.equals(plain) && !plain.acceptsPeriod()) {
            results.addAll(callVariants(plain, false));
        } else {
            results.addAll(scope.isBrief() ? List.of(callAlone(plain, false)) : callVariants(plain, false));
            results.addAll(callVariants(largest, true));
        }
        if (results.stream().allMatch(CallResult::isRefusal)) {
            report.addSkipped(
                    operation,
                    "Every call was refused, such as " + results.getFirst().describe());
        } else {
            report.countCalled();
        }
    }

    /** Sends a call and each of its variants alone. The heaviest are then sent eight at once, and paged through. */
    private List<CallResult> callVariants(ReadCall base, boolean isLargest) throws IOException, InterruptedException {
        boolean hasNext = base.operation().hasNext();
        List<CallResult> results = new ArrayList<>(List.of(callAlone(base, isLargest)));
        for (ReadCall variant : base.listVariants()) {
            if (!scope.isBrief() || (hasNext && (variant.sets("kind") || variant.sets("format")))) {
                results.add(callAlone(variant, isLargest));
            }
        }
        for (CallResult result : selectHeaviest(results)) {
            ReadCall call = result.call();
            if (!scope.isBrief() || result.bytes() >= SIZEABLE_BYTES) {
                List<ReadCall> calls =
                        IntStream.rangeClosed(1, AT_ONCE).mapToObj(call::vary).toList();
                report.addCalls(client.sendTogether(calls), isLargest);
            }
            if (isLargest && hasNext && !call.sets("format")) {
                new PagingCheck(client, scope.pagingLimit()).check(call, report);
            }
        }
        return results;
    }

    /** Selects the base call, each large kind and the largest variant. A file format is heaviest without a limit. */
    private static List<CallResult> selectHeaviest(List<CallResult> results) {
        CallResult largest = Collections.max(results, Comparator.comparingLong(CallResult::bytes));
        return results.stream()
                .filter(result -> result.isSuccess()
                        && !(result.call().sets("format") && result.call().sets("limit")))
                .filter(result -> result.equals(results.getFirst())
                        || (result.bytes() >= LARGE_BYTES
                                && (result.equals(largest) || result.call().sets("kind"))))
                .toList();
    }

    /** A call without a period covers all time, so a period is added only where the operation demands one. */
    private CallResult callAlone(ReadCall call, boolean isLargest) throws IOException, InterruptedException {
        Iterator<Integer> periods = (isLargest ? LONGEST_PERIODS : List.of(LONGEST_PERIODS.getLast())).iterator();
        CallResult result = client.send(call.requiresPeriod() ? call.selectDays(periods.next()) : call);
        while (result.isRefusal() && call.acceptsPeriod() && periods.hasNext()) {
            result = client.send(call.selectDays(periods.next()));
        }
        report.addCalls(List.of(result), isLargest);
        return result;
    }
}
