package datapunk.lake.app.cli.options;

import picocli.CommandLine.Option;

/** Whether the pictures and files of messages and notes go with them. */
public final class AttachmentsOption {
    @Option(
            names = "--attachments",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Take along the pictures and files of messages and notes. This is the default.")
    private boolean isWanted = true;

    /** Whether they go. */
    public boolean isWanted() {
        return isWanted;
    }
}
