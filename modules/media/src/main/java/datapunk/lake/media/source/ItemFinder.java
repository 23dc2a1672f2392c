package datapunk.lake.media.source;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.archive.CountingInputStream;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.formats.documents.HashedFile;
import datapunk.lake.formats.mail.EmlReader;
import datapunk.lake.formats.mail.MboxReader;
import datapunk.lake.formats.media.MediaReader;
import datapunk.lake.formats.media.PhotoReader;
import datapunk.lake.formats.media.SoundReader;
import datapunk.lake.formats.media.VideoReader;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.kind.EmailRecords;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the photo, video, sound, document or emails in a file, with the readers of the import. Thread-safe. */
public final class ItemFinder {
    private static final int SHORT_HEAD = 512;
    private static final int KEY_HEAD = 4096;

    /** An item and its range in the file. */
    public record Found(ItemRecord record, String type, long start, long length) {}

    private final FormatReaders media =
            new FormatReaders(List.of(new PhotoReader(), new VideoReader(), new SoundReader()));
    private final FormatReaders mail = new FormatReaders(List.of(new MboxReader(), new EmlReader()));

    private final LongPredicate needsChecksum;

    /** Hashes all documents and emails, and those photos, videos and sounds whose size passes a test. */
    public ItemFinder(LongPredicate needsChecksum) {
        this.needsChecksum = needsChecksum;
    }

    /**
     * Passes on the items of a file. It is read only as far as necessary.
     *
     * @param bytes its size, or -1 if unknown
     * @param options gives the read options of a format, or nothing to skip that format
     * @param crashes guards work in the background, which would be repeated after a crash
     */
    public void find(
            InputStream content,
            long bytes,
            String path,
            Function<String, Optional<ReadOptions>> options,
            Optional<SourceGuard> crashes,
            Consumer<Found> found)
            throws IOException {
        var read = new AtomicLong();
        int capacity = bytes < 0 ? ContentHead.LENGTH : Math.clamp(bytes, 1, ContentHead.LENGTH);
        var in = new PushbackInputStream(new CountingInputStream(content, read::set), capacity);
        Optional<FormatReader> reader = media.find(peek(in, Math.min(capacity, SHORT_HEAD)));
        if (reader.isEmpty()) {
            reader = mail.find(peek(in, capacity));
        }
        Optional<ReadOptions> chosen = reader.flatMap(one -> options.apply(one.format()));
        if (chosen.isEmpty()) {
            if (options.apply("document").isPresent()) {
                findDocument(peek(in, Math.min(capacity, KEY_HEAD)).named(path), in, bytes, found);
            }
            return;
        }
        var ranges = new Ranges(reader.get().format(), found);
        var file = new Content(in, bytes, path, _ -> false, false, chosen.get());
        FilePass pass = reader.get() instanceof MediaReader mediaReader && bytes >= 0 && !needsChecksum.test(bytes)
                ? mediaReader::readMetadata
                : reader.get()::read;
        if (crashes.isPresent()) {
            crashes.get().guard().read(crashes.get().identify(reader.get(), path), pass, file, ranges, () -> true);
        } else {
            pass.read(file, ranges);
        }
        if (bytes < 0) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        ranges.end(bytes < 0 ? read.get() : bytes);
    }

    /** Passes on what the file would be as a document. Only the stored item tells whether it is one, and its type. */
    private static void findDocument(ContentHead head, InputStream in, long bytes, Consumer<Found> found)
            throws IOException {
        if (!DocumentReader.isMarkup(head)) {
            var file = new HashedFile(in, bytes);
            long length = file.finish();
            long size = bytes < 0 ? length : bytes;
            Stream.of(head.name(), ExportLayout.unescapeName(head.name()))
                    .distinct()
                    .forEach(name ->
                            found.accept(new Found(DocumentReader.identify(name, size, head, file), "", 0, size)));
            file.throwIfDamaged();
        }
    }

    private static ContentHead peek(PushbackInputStream in, int length) throws IOException {
        byte[] head = in.readNBytes(length);
        in.unread(head);
        return new ContentHead(head);
    }

    /** An item ends where the next one starts. */
    private static final class Ranges implements Sink {
        private final String format;
        private final Consumer<Found> found;
        private @Nullable ItemRecord last;
        private long start;

        Ranges(String format, Consumer<Found> found) {
            this.format = format;
            this.found = found;
        }

        @Override
        public void record(SourceRecord record) {
            if (record instanceof ItemRecord item && !EmailRecords.include(item.feed())) {
                boolean first = last == null;
                end(item.position());
                start = first && !format.equals("mbox") ? 0 : item.position();
                last = item;
            }
        }

        void end(long position) {
            if (last != null) {
                String type = switch (format) {
                    case "mbox" -> Location.MAILBOX;
                    case "eml" -> Location.EMAIL;
                    default -> new JsonObject(last.attributes()).getString("type");
                };
                found.accept(new Found(last, type, start, position - start));
            }
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {
            if (reason.equals(CrashGuard.SET_ASIDE) && last != null && position > last.position()) {
                end(position);
                last = null;
            }
        }

        @Override
        public void partial(String why) {}
    }
}
