package datapunk.lake.media.document;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.Decoder;
import datapunk.lake.media.serve.MediaFiles;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Serves the bytes of documents, and the pages of PDFs as images, so that no browser opens a document. Blocks. */
record DocumentPages(Workspace workspace, DocumentTools tools, DocumentQueries queries) {
    static final Fault POPPLER_MISSING = Fault.user(MediaFaults.TOOL_MISSING, TextState.NEEDS_POPPLER.explain());

    /** The height of a preview, which is then a little wider than its size on an upright page. */
    private static final int PREVIEW_PIXELS = 400;

    MediaApi.MediaFile open(DocumentApi.FindDocument request) throws IOException {
        DocumentSummary document = queries.find(request);
        DocumentId id = document.id();
        if (id.number() == 0) {
            return new MediaFiles(workspace).open(new MediaApi.Item(request.owner(), id.item()));
        }
        Path file = workspace
                .cache()
                .get(new FileCache.Key(request.owner(), id.item().item(), id.toJson()), target -> {
                    try (var files = new DocumentFiles(workspace, request.owner())) {
                        Files.move(files.provide(id), target);
                    }
                });
        return new MediaApi.MediaFile(
                file,
                0,
                Files.size(file),
                document.type() == FileType.PDF ? "application/pdf" : "application/octet-stream",
                document.name());
    }

    MediaApi.Thumbnail render(DocumentApi.RenderPage request) throws IOException {
        Owner owner = request.document().owner();
        DocumentSummary document = queries.find(request.document());
        if (!tools.has("pdftoppm") && document.type() == FileType.PDF) {
            throw POPPLER_MISSING.exception();
        }
        if (!document.hasPreview() || request.page() < 1 || request.page() > document.pages()) {
            throw Fault.missing(
                            "page-unknown",
                            document.hasPreview()
                                    ? "This document has pages 1 to " + document.pages() + "."
                                    : ("This document cannot be shown as images. "
                                                    + document.state().explain())
                                            .strip())
                    .exception();
        }
        DocumentId id = document.id();
        String time = DocumentRow.formatTime(id.item());
        boolean isPreview = request.page() == 1 && request.size() == MediaApi.SIZES.getFirst();
        List<byte[]> stored = isPreview
                ? workspace
                        .catalogue()
                        .read(
                                "document_preview",
                                row -> row.getBuffer(0).getBytes(),
                                owner.shard(),
                                id.item().item(),
                                time,
                                id.number())
                : List.of();
        Body image = Body.wrap(stored.isEmpty() ? draw(id, request) : stored.getFirst());
        if (isPreview && stored.isEmpty()) {
            // A database that cannot be written to must not keep the page from being shown.
            workspace
                    .catalogue()
                    .update(
                            "document_preview_add",
                            _ -> true,
                            owner.shard(),
                            id.item().item(),
                            time,
                            id.number(),
                            image.buffer())
                    .otherwiseEmpty();
        }
        return new MediaApi.Thumbnail(image);
    }

    private byte[] draw(DocumentId id, DocumentApi.RenderPage request) throws IOException {
        if (request.abandoned().getAsBoolean()) {
            throw MediaFaults.ABANDONED.exception();
        }
        try (var files = new DocumentFiles(workspace, request.document().owner())) {
            files.provide(id);
            Decoder.Exit exit = tools.run(
                    files.getFolder(),
                    false,
                    "pdftoppm",
                    "-jpeg -jpegopt quality=82,optimize=y -cropbox -scale-to "
                            + Math.max(PREVIEW_PIXELS, request.size()) + " -f " + request.page() + " -l "
                            + request.page() + " file");
            byte[] image = Files.readAllBytes(files.getFolder().resolve(DocumentTools.OUTPUT));
            if (!exit.succeeded() || image.length == 0) {
                throw exit.fault().exception();
            }
            return image;
        }
    }
}
