package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.ConfigException;
import datapunk.lake.app.config.SystemLocale;
import datapunk.lake.backup.BackupException;
import datapunk.lake.bus.FaultException;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.ServerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The message for a failed command. Only unexpected errors are logged with their stack trace. */
final class ErrorMessages {
    private ErrorMessages() {}

    static String of(Exception error) {
        return switch (error) {
            case InvalidPathException e -> SystemLocale.fileNameWarning().orElse(String.valueOf(e.getMessage()));
            case CommandException _,
                    LakeClientException _,
                    ConfigException _,
                    BackupException _,
                    ClusterException _,
                    ServerException _,
                    IllegalArgumentException _ -> String.valueOf(error.getMessage());
            case FaultException e -> e.fault().detail();
            case UncheckedIOException e -> disk(Objects.requireNonNull(e.getCause()));
            case IOException e -> disk(e);
            default -> {
                Logger.getLogger(ErrorMessages.class.getName()).log(Level.SEVERE, "event=command-failed", error);
                yield "Unexpected error: " + error + ". See the logs in the data folder for details.";
            }
        };
    }

    private static String disk(IOException error) {
        String otherFolder = "set LAKE_DATA to another folder.";
        return switch (error) {
            case NoSuchFileException e -> e.getFile() + " does not exist and could not be created.";
            case AccessDeniedException e ->
                "Permission denied: " + e.getFile() + ". Change its permissions, or " + otherFolder;
            case FileSystemException e
            when e.getReason() != null -> "Cannot use " + e.getFile() + ": " + e.getReason() + ". Check LAKE_DATA.";
            default ->
                String.valueOf(error.getMessage()).contains("No space left")
                        ? "The disk of the data folder is full. Free some space, or " + otherFolder
                        : "I/O error: " + error.getMessage();
        };
    }
}
