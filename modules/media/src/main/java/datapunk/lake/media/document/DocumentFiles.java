package datapunk.lake.media.document;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.formats.mail.MailBytes;
import datapunk.lake.formats.mail.MimeMessage;
import datapunk.lake.formats.mail.MimePart;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.serve.MediaFiles;
import datapunk.lake.media.source.Sources;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives the files of one item to programs: its own, or its attachments. All methods block. */
final class DocumentFiles implements Closeable {
    private final Workspace workspace;
    private final MediaApi.Item item;
    private final Scratch scratch;
    private @Nullable List<MimePart> attachments;

    DocumentFiles(Workspace workspace, Owner owner, ItemId item) throws IOException {
        this.workspace = workspace;
        this.item = new MediaApi.Item(owner, item);
        this.scratch = workspace.scratch();
    }

    /** Returns the temporary folder. */
    Path getFolder() {
        return scratch.path();
    }

    /** Writes or links {@link DocumentTools#INPUT} in the folder. A fault says why the file is not available. */
    Path provide(int number) throws IOException {
        Path file = getFolder().resolve(DocumentTools.INPUT);
        Files.deleteIfExists(file);
        if (number == 0) {
            workspace.sources().linkOrCopy(locate(), file);
            return file;
        }
        if (attachments == null) {
            attachments = readAttachments();
        }
        if (number > attachments.size()) {
            throw MediaFaults.DAMAGED.exception();
        }
        MimePart part = attachments.get(number - 1);
        Scratch.requireSpace(getFolder(), part.size(), "unpack an attachment");
        try (InputStream in = part.open()) {
            Files.copy(in, file);
        }
        return file;
    }

    Location locate() throws IOException {
        List<Location> locations = workspace.catalogue().locations(item.owner(), item.id());
        if (locations.isEmpty()) {
            throw MediaFaults.UNKNOWN.exception();
        }
        return new MediaFiles(workspace).readable(locations);
    }

    private List<MimePart> readAttachments() throws IOException {
        Location location = locate();
        Sources.Range range = workspace.sources().inPlace(location).orElse(null);
        if (range == null) {
            range = new Sources.Range(getFolder().resolve("email"), 0, location.length());
            workspace.sources().copy(location, range.path());
        }
        boolean isQuoted = location.type().equals(Location.MAILBOX);
        range = isQuoted ? Sources.withoutSeparator(range) : range;
        return MimeMessage.read(new MailBytes(range.path(), range.offset(), range.length(), isQuoted), "")
                .orElseThrow(MediaFaults.DAMAGED::exception)
                .parts()
                .stream()
                .filter(part -> !part.isBody())
                .toList();
    }

    /** Says why a file cannot be read. A fault that is not about the file, such as that of the database, is thrown. */
    static TextState explain(Exception error) {
        Fault fault = error instanceof FaultException known ? known.fault() : MediaFiles.fault((IOException) error);
        if (!fault.code().startsWith("media-")) {
            throw fault.exception();
        }
        return switch (fault.code()) {
            case "media-damaged" -> TextState.DAMAGED;
            case "media-too-large" -> TextState.TOO_LARGE;
            case "media-timeout" -> TextState.TIMEOUT;
            case "media-unsupported" -> TextState.UNSUPPORTED;
            default -> TextState.UNAVAILABLE;
        };
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
