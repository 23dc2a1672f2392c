package datapunk.lake.bench;

import datapunk.lake.bench.cache.CacheBench;
import datapunk.lake.bench.cluster.ClusterBench;
import datapunk.lake.bench.formats.FormatsBench;
import datapunk.lake.bench.timeline.ModesBench;
import datapunk.lake.bench.timeline.TimelineBench;
import datapunk.lake.bench.web.WarmingBench;
import datapunk.lake.bench.web.WebBench;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lake bench}: measures the lake, mostly against plain PostgreSQL in the same run. */
@Command(
        name = "bench",
        description = "Run benchmarks, most of them against a plain PostgreSQL baseline in the same run.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            IngestBench.class,
            RecordsBench.class,
            FilesBench.class,
            CalendarBench.class,
            PeopleBench.class,
            ChatsBench.class,
            ListeningBench.class,
            MailBench.class,
            SyncBench.class,
            AccountsBench.class,
            SignInBench.class,
            ShareBench.class,
            ShardsBench.class,
            ExportBench.class,
            BackupBench.class,
            MediaBench.class,
            DocumentsBench.class,
            NotesBench.class,
            OutlookBench.class,
            SelectBench.class,
            RewriteBench.class,
            TicketsBench.class,
            HostileBench.class,
            SeriesBench.class,
            LiveBench.class,
            SoakBench.class,
            LargeBench.class,
            HeavyBench.class,
            FormatsBench.class,
            TimelineBench.class,
            ModesBench.class,
            CacheBench.class,
            ClusterBench.class,
            SearchBench.class,
            PhotoSearchBench.class,
            AskBench.class,
            WarmingBench.class,
            ObserveBench.class,
            StartBench.class,
            CommandsBench.class,
            WebBench.class
        })
public final class Main {
    private Main() {}

    /** Runs a benchmark and ends the process with its exit code. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }
}
