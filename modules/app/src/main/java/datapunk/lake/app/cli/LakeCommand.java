package datapunk.lake.app.cli;

import datapunk.lake.app.cli.accounts.AccountsCommand;
import datapunk.lake.app.cli.accounts.PasswordCommand;
import datapunk.lake.app.cli.accounts.SecondFactorCommand;
import datapunk.lake.app.cli.alerts.AlertsCommand;
import datapunk.lake.app.cli.ask.AskCommand;
import datapunk.lake.app.cli.ask.LlmCommand;
import datapunk.lake.app.cli.audit.AuditCommand;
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
import datapunk.lake.app.run.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root command; all others are its subcommands, which the help lists in {@link CommandGroups}. */
@Command(
        name = "lake",
        description = "Datapunk Lake keeps your places, photos, emails, chats, documents and health data in one"
                + " private history that you can search.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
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
        },
        footer = {
            "",
            "LAKE_DATA sets the data folder and LAKE_PORT the port. The settings command lists all settings.",
            "Exit codes: 0 success, 1 failure or unreadable file, 2 invalid usage."
        })
public final class LakeCommand {
    @Spec
    void groupCommands(CommandSpec spec) {
        var sections = spec.usageMessage().sectionMap();
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }
}
