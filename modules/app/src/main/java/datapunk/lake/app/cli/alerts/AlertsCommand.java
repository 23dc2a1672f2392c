package datapunk.lake.app.cli.alerts;

import picocli.CommandLine.Command;

/** The {@code alerts} command. */
@Command(name = "alerts", description = "List alerts and test their receivers.")
public final class AlertsCommand {}
