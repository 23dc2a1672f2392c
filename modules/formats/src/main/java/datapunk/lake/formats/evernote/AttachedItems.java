package datapunk.lake.formats.evernote;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.BankTableReader;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.formats.mail.EmlReader;
import datapunk.lake.formats.mail.MboxReader;
import datapunk.lake.formats.media.PhotoReader;
import datapunk.lake.formats.media.SoundReader;
import datapunk.lake.formats.media.VideoReader;
import datapunk.lake.formats.xlsx.BankWorkbookReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Gives an attachment the record that it would have as a file of its own: a photo, video, sound, email or document. */
final class AttachedItems implements Sink {
    private static final FormatReaders READERS = new FormatReaders(
            List.of(new PhotoReader(), new VideoReader(), new SoundReader(), new MboxReader(), new EmlReader()));
    private static final FormatReaders TABLES =
            new FormatReaders(List.of(new BankTableReader(), new BankWorkbookReader()));

    private final Content notebook;
    private final Sink sink;
    private Optional<ItemRecord> first = Optional.empty();
    private long position;

    AttachedItems(Content notebook, Sink sink) {
        this.notebook = notebook;
        this.sink = sink;
    }

    /** Writes the records of an attachment that starts at a byte offset, and returns the first one. */
    Optional<ItemRecord> write(Resource resource, long offset) throws IOException {
        first = Optional.empty();
        position = offset;
        try (var in = new BufferedInputStream(resource.open())) {
            in.mark(ContentHead.LENGTH);
            var head = new ContentHead(in.readNBytes(ContentHead.LENGTH));
            Optional<FormatReader> reader = READERS.find(head);
            in.reset();
            // The gallery shows the folder of a picture, which here is its notebook.
            String around = reader.isPresent() ? EvernoteReader.nameNotebook(notebook) : notebook.path() + "!";
            var file = new Content(in, resource.getSize(), around + "/" + resource.getName(), _ -> false, true);
            reader.orElseGet(DocumentReader::new)
                    .read(
                            file.asPossibleStatement(
                                    reader.isEmpty() && TABLES.mayBeStatement(resource.getName(), head)),
                            this);
        }
        return first;
    }

    @Override
    public void record(SourceRecord record) {
        if (record instanceof ItemRecord item) {
            first = first.or(() -> Optional.of(item));
            sink.record(item.withPosition(position + item.position()));
        }
    }

    /** The notebook counts its attachments itself. */
    @Override
    public void count(String name, long count) {}

    @Override
    public void reject(String reason, String field, long offset, String fragment) {
        sink.reject(reason, field, position, fragment);
    }

    @Override
    public void partial(String why) {
        sink.assumed("Some attachments are damaged, and were read as far as possible.");
    }

    @Override
    public void assumed(String sentence) {
        sink.assumed(sentence);
    }
}
