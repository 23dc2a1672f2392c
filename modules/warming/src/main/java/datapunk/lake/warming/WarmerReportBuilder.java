package datapunk.lake.warming;

import datapunk.lake.warming.WarmerReport.ControlReport;
import datapunk.lake.warming.WarmerReport.Group;
import datapunk.lake.warming.WarmerReport.Learning;
import datapunk.lake.warming.WarmerReport.SourceReport;
import datapunk.lake.warming.WarmerReport.Status;
import datapunk.lake.warming.guard.ControlComparison;
import datapunk.lake.warming.guard.UsefulnessGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** Builds the {@link WarmerReport}. */
record WarmerReportBuilder(
        WarmerConfig config, PrefetchScheduler scheduler, PrefetchTracker tracker, ControlComparison comparison) {

    WarmerReport build(UsefulnessGuard[] guards, int left, long restUntil, long now, Learning learning) {
        List<SourceReport> sources = sources(guards, now);
        Status status = status(sources, now < restUntil);
        return new WarmerReport(
                status,
                sentence(status, now < restUntil),
                scheduler.counts(),
                learning,
                config.budget().perMinute(),
                left,
                sources,
                controlReport());
    }

    private List<SourceReport> sources(UsefulnessGuard[] guards, long now) {
        var sources = new ArrayList<SourceReport>();
        for (CandidateSource source : CandidateSource.values()) {
            UsefulnessGuard guard = guards[source.ordinal()];
            sources.add(new SourceReport(
                    source, tracker.loads(source), tracker.useful(source), guard.threshold(), guard.isOff(now)));
        }
        return sources;
    }

    private Status status(List<SourceReport> sources, boolean resting) {
        if (!config.moves() && !config.background()) {
            return Status.OFF;
        }
        boolean allOff = sources.stream()
                .filter(s -> s.source().followsUser() ? config.moves() : config.background())
                .allMatch(SourceReport::off);
        return resting || allOff ? Status.RESTING : scheduler.paused() ? Status.PAUSED : Status.ON;
    }

    private String sentence(Status status, boolean idle) {
        WarmerReport.PrefetchCounts counts = scheduler.counts();
        OptionalDouble share = counts.usefulShare();
        return switch (status) {
            case OFF -> "Warming is off.";
            case PAUSED -> "Warming is paused because the database is busy.";
            case RESTING ->
                idle
                        ? "Warming is suspended: its hit ratio is not noticeably higher than that of the control group."
                        : "Warming is suspended: too few prefetched results were read.";
            case ON ->
                counts.loads() == 0
                        ? "Warming is on and learning. Nothing has been worth prefetching yet."
                        : String.format(
                                Locale.ROOT,
                                "Warming is on: %,d results prefetched%s.",
                                counts.loads(),
                                share.isPresent()
                                        ? String.format(Locale.ROOT, ", %.0f%% of them read", share.getAsDouble() * 100)
                                        : "");
        };
    }

    private ControlReport controlReport() {
        OptionalDouble gain = comparison.gain();
        String sentence = gain.isEmpty()
                ? "One key in twenty is never prefetched, as a control group. It has too few requests for a"
                        + " comparison yet."
                : String.format(
                        Locale.ROOT,
                        "Hit ratio compared with the control group, which is never prefetched: %+.1f percentage"
                                + " points (± %.1f).",
                        gain.getAsDouble() * 100,
                        comparison.errorMargin() * 100);
        return new ControlReport(group(false), group(true), toPoints(gain), sentence);
    }

    private static OptionalDouble toPoints(OptionalDouble share) {
        return share.isEmpty() ? share : OptionalDouble.of(share.getAsDouble() * 100);
    }

    private Group group(boolean spared) {
        return new Group(comparison.requests(spared), comparison.hits(spared));
    }
}
