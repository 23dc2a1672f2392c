package datapunk.lake.app.cli;

import datapunk.lake.app.cli.media.DecoderFindings;
import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.recovery.ArchiveFindings;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.ServerUrls;
import datapunk.lake.app.run.DiskEncryption;
import datapunk.lake.app.run.ManagedPostgres;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.dump.DumpCheck;
import datapunk.lake.bus.FaultException;
import datapunk.lake.media.document.DocumentTools;
import datapunk.lake.media.image.Tools;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSearch.Finding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks the programs that the lake needs, an external database, and whether a backup is possible. */
@Command(name = "doctor", description = "Check the required software and show how to install what is missing.")
final class DoctorCommand implements Callable<Integer> {
    private static final String DATABASE = "postgresql";
    /** The lake works without Redis, so its absence is not an error. */
    private static final String REDIS = "redis";
    /** It also works on a disk without encryption. */
    private static final String DISK = "disk";

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Option(names = "--rebuild", description = "Recompute all derived data of an account, such as the map index.")
    private boolean rebuild;

    @Override
    public Integer call() {
        if (rebuild) {
            try (var lake = options.requireRunning()) {
                lake.rebuild();
            }
            options.terminal()
                    .say("Rebuild started. Your data stays available. Check progress with: "
                            + CommandName.with("status"));
            return 0;
        }
        if (AccountOption.selected().isPresent()) {
            throw new UsageException("--account works only together with --rebuild.");
        }
        LakeConfig config = options.config();
        ServerUrls.check(config, notice -> options.terminal().say("  Notice: " + notice));
        List<Finding> findings = new ArrayList<>();
        findings.add(new Finding("Java", true, "Java " + Runtime.version() + ".", ""));
        for (Finding found : ServerSearch.ofThisMachine().findings()) {
            if (found.what().equals(DATABASE)) {
                findings.add(config.databaseUrl()
                        .map(DoctorCommand::database)
                        .or(new ManagedPostgres(config)::check)
                        .orElse(found));
            } else {
                findings.add(config.redisUrl().isPresent() ? redis() : found);
            }
        }
        if (findings.stream().allMatch(f -> f.fit() || f.what().equals(REDIS))) {
            findings.add(backups(config));
        }
        findings.addAll(ArchiveFindings.of(config));
        findings.add(disk(config));
        findings.addAll(DecoderFindings.of(Tools.installed()));
        findings.addAll(DecoderFindings.of(DocumentTools.installed()));
        boolean fit = true;
        var json = new JsonArray();
        for (Finding f : findings) {
            fit &= f.fit() || isOptional(f);
            say(f);
            json.add(new JsonObject()
                    .put("what", f.what())
                    .put("fit", f.fit())
                    .put("sentence", f.sentence())
                    .put("mend", f.mend()));
        }
        if (options.json) {
            System.out.println(
                    new JsonObject().put("fit", fit).put("findings", json).encode());
        }
        return fit ? 0 : 1;
    }

    private static boolean isOptional(Finding finding) {
        return Set.of(REDIS, DISK).contains(finding.what()) || DecoderFindings.NAMES.contains(finding.what());
    }

    private static Finding database(String url) {
        Database database = Database.at(url);
        try (Connection connection = database.openChecked()) {
            String version = connection.getMetaData().getDatabaseProductVersion();
            String mode = database.address().options().tls().mode().value;
            return new Finding(
                    DATABASE,
                    true,
                    "PostgreSQL " + version + " at " + database.address() + ", sslmode=" + mode + ".",
                    "");
        } catch (SQLException | FaultException e) {
            return new Finding(DATABASE, false, database.explain(e).fault().detail(), "");
        }
    }

    private static Finding redis() {
        return new Finding(
                REDIS, true, "External server (lake.redis.url). Check it with: " + CommandName.with("status"), "");
    }

    private static Finding disk(LakeConfig config) {
        String disk = "the disk of " + config.data();
        String risk = "Whoever takes an unencrypted disk can read all your data; LUKS or FileVault prevents that.";
        return switch (DiskEncryption.of(config.data())) {
            case ENCRYPTED -> new Finding(DISK, true, "The system encrypts " + disk + ".", "");
            case NOT_ENCRYPTED -> new Finding(DISK, false, "The system does not encrypt " + disk + ".\n" + risk, "");
            case UNKNOWN -> new Finding(DISK, false, "Cannot tell whether " + disk + " is encrypted.\n" + risk, "");
        };
    }

    private static Finding backups(LakeConfig config) {
        BackupTarget target = config.backupPlaces().preferred();
        return config.databaseUrl()
                .map(url -> DumpCheck.programs(DatabaseAddress.parse(url), true))
                .orElseGet(() -> DumpCheck.privatePrograms(config.data()))
                .or(() -> target.problem(config.data()))
                .or(() -> unreadable(target))
                .map(problem -> new Finding("backups", false, "Backups are unavailable. " + problem, ""))
                .orElseGet(
                        () -> new Finding("backups", true, "Backups can be written to " + target.location() + ".", ""));
    }

    private static Optional<String> unreadable(BackupTarget target) {
        try {
            target.entries();
            return Optional.empty();
        } catch (IOException | BackupException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void say(Finding f) {
        String mark = f.fit() ? "ok" : f.what().equals(DISK) ? "warning" : isOptional(f) ? "absent" : "missing";
        String[] lines = f.sentence().split("\n", -1);
        options.terminal().say(String.format(Locale.ROOT, "  %-8s %s: %s", mark, f.what(), lines[0]));
        Stream.of(lines).skip(1).forEach(line -> options.terminal().say("             " + line));
        if (!f.fit() && !f.mend().isEmpty()) {
            options.terminal().say("             fix it with: " + f.mend());
        }
    }
}
