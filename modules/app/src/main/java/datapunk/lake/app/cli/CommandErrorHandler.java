package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.config.ConfigException;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.backup.BackupException;
import datapunk.lake.bus.FaultException;
import datapunk.lake.servers.ServerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Prints an error as one sentence; only unexpected ones are logged with their stack trace. */
public final class CommandErrorHandler implements IExecutionExceptionHandler {

    @Override
    public int handleExecutionException(Exception error, CommandLine command, ParseResult parsed) {
        String sentence = switch (error) {
            case CommandException e -> e.getMessage();
            case LakeClientException e -> e.getMessage();
            case ConfigException e -> e.getMessage();
            case BackupException e -> e.getMessage();
            case FaultException e -> e.fault().detail();
            case ServerException e -> e.getMessage();
            case UncheckedIOException e when e.getCause() instanceof IOException cause -> disk(cause);
            case IOException e -> disk(e);
            case IllegalArgumentException e -> e.getMessage();
            default -> {
                Logger.getLogger(CommandErrorHandler.class.getName()).log(Level.SEVERE, "event=command-failed", error);
                yield "Something unforeseen went wrong: " + error + ". The log under the data folder says more.";
            }
        };
        ("lake: " + sentence).lines().map(TextFormat::printable).forEach(command.getErr()::println);
        return error instanceof UsageException ? 2 : 1;
    }

    private static String disk(IOException error) {
        return switch (error) {
            case NoSuchFileException e -> e.getFile() + " is not there and could not be made.";
            case AccessDeniedException e -> e.getFile() + " may not be written; take another folder with LAKE_DATA.";
            case FileSystemException e
            when e.getReason() != null -> e.getFile() + " cannot be used: " + e.getReason() + ". Look at LAKE_DATA.";
            default ->
                String.valueOf(error.getMessage()).contains("No space left")
                        ? "The disk of the data folder is full; free some space, or take another folder with LAKE_DATA."
                        : "The disk does not do its work: " + error.getMessage();
        };
    }
}
