package datapunk.lake.acceptance.connections;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.mail.MboxReader;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads mailboxes, and fills the heap at each email with "deadly" in its subject while a file of that name exists. */
public final class DeadlyMailReader implements FormatReader {
    static final String DEADLY = "deadly";

    private final FormatReader real = new MboxReader();

    @Override
    public String format() {
        return real.format();
    }

    @Override
    public FormatDescription description() {
        return real.description();
    }

    @Override
    public int version() {
        return real.version();
    }

    @Override
    public int certainty(ContentHead head) {
        return real.certainty(head);
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        real.read(content, new DeadlySink(sink));
    }

    private record DeadlySink(Sink sink) implements Sink {
        @Override
        public void record(SourceRecord record) {
            List<long[]> heap = new ArrayList<>();
            while (((ItemRecord) record).texts().title().contains(DEADLY) && Files.exists(Path.of(DEADLY))) {
                heap.add(new long[(1 << 20) + heap.size()]);
            }
            sink.record(record);
        }

        @Override
        public <E extends Exception> void readPart(long position, Part<E> part, PartName<E> name) throws E {
            sink.readPart(position, part, name);
        }

        @Override
        public void count(String name, long count) {
            sink.count(name, count);
        }

        @Override
        public void reject(String reason, String field, long position, String fragment) {
            sink.reject(reason, field, position, fragment);
        }

        @Override
        public void partial(String why) {
            sink.partial(why);
        }
    }
}
