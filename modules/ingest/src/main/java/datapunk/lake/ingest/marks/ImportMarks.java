package datapunk.lake.ingest.marks;

import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.MarkApi.Candidates;
import datapunk.lake.bus.store.removal.MarkApi.ContentRead;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.ConversationNames;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the files of one import so that what the user has removed stays removed. Not thread-safe. */
public final class ImportMarks {
    private final Owner owner;
    private final MarkStore store;
    private final Transformer transformer;

    /** The content that was opened last, and those made of several files, by path. */
    private final Map<String, ContentRead> contents = new HashMap<>();

    private final Map<String, Candidates> candidates = new HashMap<>();
    private MarkApi.@Nullable Summary summary;

    /** @param transformer must mask secrets as the pipeline does */
    public ImportMarks(Owner owner, MarkStore store, Transformer transformer) {
        this.owner = owner;
        this.store = store;
        this.transformer = transformer;
    }

    /** What the account had removed when the import began. */
    public MarkApi.Summary readSummary() {
        if (summary == null) {
            summary = store.ask(MarkApi.SUMMARY, new MarkApi.Account(owner));
        }
        return summary;
    }

    /** Whether the user has hidden or deleted a file as a document. */
    public boolean isRemovedDocument(String path, long size, ContentHead head) {
        Set<UUID> removed = readSummary().documents();
        return !removed.isEmpty() && removed.contains(DocumentReader.computeId(path, size, head));
    }

    /** Notes a content that is going to be read, with the value of each option that its reader supports. */
    public void open(UUID content, ContentInfo info, Map<String, String> options) {
        Optional<Feed> chatFeed = ConversationNames.findFeed(info.format());
        if ((!options.isEmpty() || chatFeed.isPresent()) && readSummary().hasRemovals()) {
            contents.put(info.path(), new ContentRead(owner, content, info.format(), options, chatFeed));
            candidates.remove(info.path());
        }
    }

    /** Hides the trash of the sources, and removes the attachments of removed items. That needs all files stored. */
    public void finish(UUID importId) {
        store.ask(
                MarkApi.FINISH,
                new MarkApi.ImportEnd(owner, importId, readSummary().tookAttachments()));
    }

    /** Reads one file of a content. */
    public void read(ContentInfo info, FilePass reader, Content file, Sink sink) throws IOException {
        ContentRead read = info.isWholeFolder() ? contents.get(info.path()) : contents.remove(info.path());
        if (read == null) {
            reader.read(file, sink);
            return;
        }
        Candidates known = candidates.computeIfAbsent(info.path(), _ -> store.ask(MarkApi.CANDIDATES, read));
        if (new MarkedFile(store, transformer, read, known).read(reader, file, sink) || !info.isWholeFolder()) {
            candidates.remove(info.path());
        }
    }
}
