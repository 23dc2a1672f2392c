package datapunk.lake.app.cli;

import datapunk.lake.app.run.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root command without its subcommands, which {@link LakeCommand} adds. The help lists them in {@link CommandGroups}. */
@Command(
        name = "lake",
        description = "Datapunk Lake keeps your places, photos, emails, chats, documents and health data in one"
                + " private history that you can search.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "LAKE_DATA sets the data folder and LAKE_PORT the port. The settings command lists all settings.",
            "Exit codes: 0 success, 1 failure or unreadable file, 2 invalid usage."
        })
class RootCommand {
    @Spec
    void groupCommands(CommandSpec spec) {
        var sections = spec.usageMessage().sectionMap();
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }
}
