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
    private static final int SIZEABLE_BYTES = 200_000;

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
     * @param isBrief whether to vary only the largest call of a paged list, and repeat only calls with sizeable results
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

    /** Every variant is called alone. Eight at once are the base call, the largest variant and each large kind. */
    private List<CallResult> callVariants(ReadCall base, boolean isLargest) throws IOException, InterruptedException {
        List<CallResult> results = new ArrayList<>(List.of(callAlone(base, isLargest)));
        if (!scope.isBrief() || base.operation().hasNext()) {
            for (ReadCall variant : base.listVariants()) {
                results.add(callAlone(variant, isLargest));
            }
        }
        CallResult first = results.getFirst();
        CallResult largest = Collections.max(results, Comparator.comparingLong(CallResult::bytes));
        for (CallResult result : results.stream().filter(CallResult::isSuccess).toList()) {
            ReadCall call = result.call();
            boolean isLarge = result.bytes() >= LARGE_BYTES
                    && (result.equals(largest) || call.values().containsKey("kind"));
            boolean isChosen = result.equals(first) || isLarge;
            if (isChosen && (!scope.isBrief() || result.bytes() >= SIZEABLE_BYTES)) {
                report.addCalls(
                        client.sendTogether(IntStream.rangeClosed(1, AT_ONCE)
                                .mapToObj(call::vary)
                                .toList()),
                        isLargest);
            }
            if (isChosen
                    && isLargest
                    && call.operation().hasNext()
                    && !call.values().containsKey("format")) {
                new PagingCheck(client, scope.pagingLimit()).check(call, report);
            }
        }
        return results;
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
