package datapunk.lake.media.document;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary.TextState;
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
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives documents and attachments to programs, in a temporary folder. All methods block. */
final class DocumentFiles implements Closeable {
    private final Workspace workspace;
    private final Owner owner;
    private final Scratch scratch;
    private Map<UUID, List<Location>> known = Map.of();
    private @Nullable ItemId email;
    private List<MimePart> attachments = List.of();

    DocumentFiles(Workspace workspace, Owner owner) throws IOException {
        this.workspace = workspace;
        this.owner = owner;
        this.scratch = workspace.scratch();
    }

    /** Returns the temporary folder. */
    Path getFolder() {
        return scratch.path();
    }

    /** Writes or links {@link DocumentTools#INPUT} in the folder. A fault says why the file is not available. */
    Path provide(DocumentId id) throws IOException {
        int number = id.number();
        Path file = getFolder().resolve(DocumentTools.INPUT);
        Files.deleteIfExists(file);
        if (number == 0) {
            workspace.sources().linkOrCopy(locate(id.item()), file);
            return file;
        }
        if (!id.item().equals(email)) {
            email = null;
            attachments = readAttachments(locate(id.item()));
            email = id.item();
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

    /** Looks up the locations of those documents that are no attachments, in one query. */
    void prefetch(Stream<DocumentId> ids) {
        UUID[] items =
                ids.filter(id -> id.number() == 0).map(id -> id.item().item()).toArray(UUID[]::new);
        known = workspace.catalogue().read("documents_locations", Location::of, owner.shard(), items).stream()
                .collect(Collectors.groupingBy(Location::item));
    }

    Location locate(ItemId item) throws IOException {
        List<Location> locations = Objects.requireNonNullElseGet(
                known.get(item.item()), () -> workspace.catalogue().locations(owner, item));
        if (locations.isEmpty()) {
            throw MediaFaults.UNKNOWN.exception();
        }
        return new MediaFiles(workspace).readable(locations);
    }

    private List<MimePart> readAttachments(Location location) throws IOException {
        Sources.Range range = workspace.sources().inPlace(location).orElse(null);
        if (range == null) {
            Path copy = getFolder().resolve("email");
            workspace.sources().copy(location, copy);
            range = new Sources.Range(copy, 0, Files.size(copy));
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
    static TextState explain(Throwable error) {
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
