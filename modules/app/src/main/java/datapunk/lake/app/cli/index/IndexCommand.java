package datapunk.lake.app.cli.index;

import picocli.CommandLine.Command;

/** The {@code index} command. */
@Command(name = "index", description = "List, check and rebuild indexes.")
public final class IndexCommand {}
