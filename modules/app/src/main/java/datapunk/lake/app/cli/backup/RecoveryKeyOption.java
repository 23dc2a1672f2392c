package datapunk.lake.app.cli.backup;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.backup.key.RecoveryKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Gets the recovery key from the user. It is never an argument, which other users of the machine could see. */
public final class RecoveryKeyOption {
    private static final int MAX_FILE_BYTES = 8192;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "A file with the recovery key. Default: the key in the data folder, or else a prompt or"
                    + " standard input.")
    private @Nullable Path file;

    /** Whether a file was named. */
    boolean isGiven() {
        return file != null;
    }

    /** Reads the key from the file, the terminal or standard input. */
    public RecoveryKey ask(GlobalOptions options) {
        if (file == null && !options.canAsk()) {
            System.err.println("lake: the recovery key is needed; reading it from standard input");
        }
        List<String> lines = file == null ? List.of(options.readSecret("Recovery key: ")) : read(file);
        if (lines.stream().allMatch(String::isBlank)) {
            throw new CommandException("The recovery key is needed. Type it at the prompt, pipe it in, or give a"
                    + " file that has it with --key-file. Nothing was changed.");
        }
        return lines.stream()
                .flatMap(line -> RecoveryKey.parse(line).stream())
                .findFirst()
                .orElseThrow(() -> new CommandException("That is not a recovery key. One has 32 letters and digits,"
                        + " in eight groups of four. Nothing was changed."));
    }

    /** A key is ASCII, so its line is the same in every encoding once the other bytes are left out. */
    private static List<String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        } catch (IOException _) {
            throw new CommandException("Cannot read the key file " + file + ". Check its path and owner.");
        }
    }
}
