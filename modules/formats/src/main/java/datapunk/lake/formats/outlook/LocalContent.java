package datapunk.lake.formats.outlook;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.TemporaryFolders;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.archive.SteadyFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.function.IOConsumer;

/** Gives random access to a content: in place if it is a file of its own, and otherwise through a temporary copy. */
final class LocalContent {
    private static final int BUFFER = 1 << 18;

    private LocalContent() {}

    static void use(Content content, IOConsumer<SteadyFile> reader) throws IOException {
        Optional<SteadyFile> inPlace = content.workspace().file();
        if (inPlace.isPresent()) {
            reader.accept(inPlace.get());
            return;
        }
        try (TemporaryFolders.Folder folder = createFolder(content);
                SteadyFile copy = copy(content, folder)) {
            reader.accept(copy);
        }
    }

    private static TemporaryFolders.Folder createFolder(Content content) throws WorkspaceException {
        try {
            return content.workspace().temporary().create();
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private static SteadyFile copy(Content content, TemporaryFolders.Folder folder) throws WorkspaceException {
        Path path = folder.path().resolve("copy");
        try {
            folder.requireSpace(Math.max(content.size(), 0));
            try (OutputStream out = Files.newOutputStream(path)) {
                byte[] buffer = new byte[BUFFER];
                for (int length = read(content, buffer); length >= 0; length = read(content, buffer)) {
                    folder.requireSpace(length);
                    out.write(buffer, 0, length);
                }
            }
            return SteadyFile.open(path);
        } catch (IOException e) {
            throw explain(e);
        }
    }

    /** Damage in the archive ends the copy. Its reader then finds it truncated, and keeps what it can. */
    private static int read(Content content, byte[] buffer) {
        try {
            return content.bytes().read(buffer);
        } catch (IOException _) {
            return -1;
        }
    }

    private static WorkspaceException explain(IOException e) {
        return new WorkspaceException(
                "An Outlook file in an archive needs a temporary copy, which could not be made. Extract the file and import it again. "
                        + e.getMessage(),
                e);
    }
}
