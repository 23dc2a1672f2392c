package datapunk.lake.ingest;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.SourceRecord;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** A real reader that stops after some records and says so, until it is released. */
record StallingReader(FormatReader real, int records, CountDownLatch stalled, CountDownLatch released)
        implements FormatReader {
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
    public Set<ReadOptions.Option> options() {
        return real.options();
    }

    @Override
    public int certainty(ContentHead head) {
        return real.certainty(head);
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        real.read(content, new Sink() {
            private int seen;

            @Override
            public void record(SourceRecord record) {
                if (++seen == records) {
                    stall();
                }
                sink.record(record);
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
        });
    }

    private void stall() {
        stalled.countDown();
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
