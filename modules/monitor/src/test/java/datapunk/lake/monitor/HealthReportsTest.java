package datapunk.lake.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthReportsTest {
    private final ManualClock clock = new ManualClock();
    private final HealthReports healthReports = new HealthReports(clock);

    private static final class ManualClock extends Clock {
        Instant now = Instant.EPOCH;

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    private void report(String part, Status status) {
        healthReports.report(new Report(part, status, "says so", List.of(Metric.of("lake_x", 2.5, "a", "b\"c"))));
    }

    @Test
    void theLakeIsDownUntilTheDatabaseHasReported() {
        assertEquals(Status.DOWN, healthReports.health().status());
        report("cache", Status.UP);
        assertEquals(Status.DOWN, healthReports.health().status());
        report("postgres", Status.UP);
        assertEquals(Status.UP, healthReports.health().status());
    }

    @Test
    void aMissingRedisOnlyDegrades() {
        report("postgres", Status.UP);
        report("redis", Status.DOWN);
        assertEquals(Status.DEGRADED, healthReports.health().status());
    }

    @Test
    void aPartThatStopsReportingIsDown() {
        report("postgres", Status.UP);
        clock.now = Instant.EPOCH.plusSeconds(31);
        assertEquals(Status.DOWN, healthReports.health().status());
        assertTrue(healthReports.health().parts().getFirst().detail().contains("31 seconds"));
    }
}
