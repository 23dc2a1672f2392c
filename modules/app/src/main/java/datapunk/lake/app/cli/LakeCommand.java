package datapunk.lake.app.cli;

import datapunk.lake.app.cli.accounts.AccountsCommand;
import datapunk.lake.app.cli.accounts.PasswordCommand;
import datapunk.lake.app.cli.accounts.SecondFactorCommand;
import datapunk.lake.app.cli.alerts.AlertsCommand;
import datapunk.lake.app.cli.ask.AskCommand;
import datapunk.lake.app.cli.ask.LlmCommand;
import datapunk.lake.app.cli.audit.AuditCommand;
import datapunk.lake.app.cli.backup.BackupCommand;
import datapunk.lake.app.cli.cluster.ClusterCommand;
import datapunk.lake.app.cli.connections.ConnectionsCommand;
import datapunk.lake.app.cli.diagnostics.LogsCommand;
import datapunk.lake.app.cli.diagnostics.ProfileCommand;
import datapunk.lake.app.cli.edit.EditCommand;
import datapunk.lake.app.cli.export.ExportCommand;
import datapunk.lake.app.cli.geofences.FamilyCommand;
import datapunk.lake.app.cli.geofences.GeofencesCommand;
import datapunk.lake.app.cli.imports.ImportCommand;
import datapunk.lake.app.cli.imports.ImportsCommand;
import datapunk.lake.app.cli.imports.PauseCommands;
import datapunk.lake.app.cli.imports.RemoveCommand;
import datapunk.lake.app.cli.imports.RereadCommand;
import datapunk.lake.app.cli.imports.UndoCommand;
import datapunk.lake.app.cli.imports.WatchCommand;
import datapunk.lake.app.cli.index.IndexCommand;
import datapunk.lake.app.cli.items.ItemsCommand;
import datapunk.lake.app.cli.media.DocumentsCommand;
import datapunk.lake.app.cli.media.ImmichCommand;
import datapunk.lake.app.cli.media.MediaCommand;
import datapunk.lake.app.cli.search.KeysCommand;
import datapunk.lake.app.cli.search.ListeningCommand;
import datapunk.lake.app.cli.search.ModelsCommand;
import datapunk.lake.app.cli.search.PeopleCommand;
import datapunk.lake.app.cli.search.SearchCommand;
import datapunk.lake.app.cli.search.SelectCommand;
import datapunk.lake.app.cli.service.ServiceCommand;
import datapunk.lake.app.cli.shard.ShardCommand;
import datapunk.lake.app.cli.share.ShareCommand;
import datapunk.lake.app.cli.sources.SourcesCommand;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The root command with all its subcommands. */
@Command(
        subcommands = {
            DemoCommand.class,
            UpCommand.class,
            LinkCommand.class,
            PasswordCommand.class,
            SecondFactorCommand.class,
            StopCommand.class,
            StatusCommand.class,
            ServiceCommand.class,
            ImportCommand.class,
            ImportsCommand.class,
            SourcesCommand.class,
            WatchCommand.class,
            ConnectionsCommand.class,
            ImmichCommand.class,
            DevicesCommand.class,
            GeofencesCommand.class,
            FamilyCommand.class,
            ShareCommand.class,
            PauseCommands.Pause.class,
            PauseCommands.Resume.class,
            RereadCommand.class,
            UndoCommand.class,
            RemoveCommand.class,
            SearchCommand.class,
            ModelsCommand.class,
            AskCommand.class,
            LlmCommand.class,
            PeopleCommand.class,
            LifeCommands.Day.class,
            LifeCommands.Year.class,
            ListeningCommand.class,
            EditCommand.class,
            DeleteCommand.class,
            ItemsCommand.class,
            SelectCommand.class,
            KeysCommand.class,
            AccountsCommand.class,
            AuditCommand.class,
            ExportCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            ClusterCommand.class,
            ShardCommand.class,
            CacheCommand.class,
            MediaCommand.class,
            DocumentsCommand.class,
            IndexCommand.class,
            AlertsCommand.class,
            LogsCommand.class,
            ProfileCommand.class,
            SettingsCommand.class,
            DbCommand.class,
            DoctorCommand.class
        })
public final class LakeCommand extends RootCommand {
    /**
     * Builds as much of the command tree as these arguments need. Reading the options of all commands takes longer than
     * most commands run, so {@code search hotel} gets only {@code search}, and {@code --version} gets no subcommand.
     * Help and unknown words get the whole tree.
     */
    static CommandLine createFor(String... args) {
        if (args.length == 1 && (args[0].equals("--version") || args[0].equals("-V"))) {
            return new CommandLine(new RootCommand());
        }
        return Stream.of(args)
                .findFirst()
                .flatMap(LakeCommand::createOnly)
                .orElseGet(() -> new CommandLine(new LakeCommand()));
    }

    /** Builds the root command with only the subcommand of this name, if there is one. */
    static Optional<CommandLine> createOnly(String name) {
        // A class is named after its command, which saves reading the annotations of the others.
        String prefix = name.replace("-", "");
        return Stream.of(LakeCommand.class.getAnnotation(Command.class).subcommands())
                .filter(type -> type.getSimpleName().toLowerCase(Locale.ROOT).startsWith(prefix))
                .filter(type -> type.getAnnotation(Command.class).name().equals(name))
                .findFirst()
                .map(type -> new CommandLine(new RootCommand()).addSubcommand(new CommandLine(type)));
    }
}
