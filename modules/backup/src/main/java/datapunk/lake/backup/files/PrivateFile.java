package datapunk.lake.backup.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files for the secrets and the state of backups. */
public final class PrivateFile {
    private PrivateFile() {}

    /**
     * Writes a text durably to a new temporary file, which the caller gives its name. Only the owner of the folder can read
     * it, also if root runs the command, so that the lake can still use it.
     */
    public static Path create(Path folder, String text) throws IOException {
        Path file = Files.createTempFile(folder, "backup", ".new");
        try {
            Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            if (Files.getOwner(file).getName().equals("root")) {
                Files.setOwner(file, Files.getOwner(folder));
            }
            return file;
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }
}
