package datapunk.lake.monitor.traces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.DiagnosticsApi.TraceDetail;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceSummary;
import datapunk.lake.bus.trace.Trace;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.bus.trace.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentTracesTest {
    private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-00";

    private static TraceRecorder recorder(Duration slow) {
        return new TraceRecorder(new TraceConfig(true, slow, Optional.empty()), "test");
    }

    private static List<TraceSummary> kept(TraceRecorder recorder) {
        return recorder.recent().list().traces();
    }

    @Test
    void fastRequestsAreKeptOnlyIfTheyFail() {
        try (var recorder = recorder(Duration.ofDays(1))) {
            recorder.tracing(Tracing.ResponseListener.NONE)
                    .request("fast", null)
                    .end();
            TraceSpan failing = recorder.tracing(Tracing.ResponseListener.NONE).request("failing", null);
            failing.fail("503");
            failing.end();
            failing.end();
            recorder.tracing(Tracing.ResponseListener.NONE)
                    .ofImport(UUID.randomUUID())
                    .end();
            assertEquals(
                    List.of("failing FAILED", "import IMPORT"),
                    kept(recorder).stream()
                            .map(one -> one.name() + " " + one.reason())
                            .sorted()
                            .toList());
        }
    }

    @Test
    void oneBusyRouteDoesNotDisplaceOthersAndAllIsBounded() {
        try (var recorder = recorder(Duration.ZERO)) {
            recorder.tracing(Tracing.ResponseListener.NONE)
                    .request("rare", null)
                    .end();
            IntStream.range(0, 500)
                    .forEach(_ -> recorder.tracing(Tracing.ResponseListener.NONE)
                            .request("busy", null)
                            .end());
            assertEquals(RecentTraces.MAX_PER_NAME + 1, kept(recorder).size());
            IntStream.range(0, 500)
                    .forEach(i -> recorder.tracing(Tracing.ResponseListener.NONE)
                            .request("route " + i, null)
                            .end());
            assertEquals(RecentTraces.MAX_PER_REASON, kept(recorder).size());
        }
    }

    @Test
    void aLongTraceCountsWhatItOmitsAndAnEndedOneGrowsNoMore() {
        try (var recorder = recorder(Duration.ZERO)) {
            TraceSpan root = recorder.tracing(Tracing.ResponseListener.NONE).request("long", null);
            IntStream.range(0, 250).forEach(_ -> root.start("step").end());
            root.end();
            root.start("timer").end();
            TraceDetail trace =
                    recorder.recent().find(kept(recorder).getFirst().id()).orElseThrow();
            assertEquals(List.of(Trace.MAX_SPANS, 51), List.of(trace.spans().size(), trace.omitted()));
        }
    }

    /** The header is the example of the W3C recommendation, with the flag for "not sampled". */
    @Test
    void aValidTraceparentIsContinuedAndAnInvalidOneIgnored() {
        try (var recorder = recorder(Duration.ZERO)) {
            Tracing tracing = recorder.tracing(Tracing.ResponseListener.NONE);
            assertEquals(
                    Optional.of("4bf92f3577b34da6a3ce929d0e0e4736"),
                    tracing.request("a", PARENT).traceId());
            String fresh = tracing.request("b", PARENT.replace("00f067", "SECRET"))
                    .traceId()
                    .orElseThrow();
            assertTrue(fresh.matches("[0-9a-f]{32}") && !PARENT.contains(fresh), fresh);
        }
    }
}
