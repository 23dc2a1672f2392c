package datapunk.lake.formats.live;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.gpx.GpxReader;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.App;
import java.util.Arrays;

/** A GPX file as a message. The records that begin at one byte of it are one element. */
final class GpxUpload implements Sink {
    private final Elements elements;
    private long offset = -1;

    private GpxUpload(Elements elements) {
        this.elements = elements;
    }

    static void read(byte[] bytes, Elements elements) {
        var reader = new GpxReader();
        if (reader.certainty(new ContentHead(Arrays.copyOf(bytes, Math.min(bytes.length, ContentHead.LENGTH)))) == 0) {
            elements.rejectUnknown(bytes);
        } else {
            elements.speaks(App.GPSLOGGER);
            FoundRecords.read(reader, bytes, new GpxUpload(elements));
        }
    }

    private int indexAt(long position) {
        boolean same = position == offset;
        offset = position;
        return same ? elements.index() : elements.next("");
    }

    @Override
    public void record(SourceRecord record) {
        elements.record(record.restated(Elements.FEED, null, indexAt(record.position())));
    }

    @Override
    public void count(String name, long count) {
        elements.count(name, count);
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        elements.reject(reason, field, indexAt(position), fragment);
    }

    @Override
    public void partial(String why) {
        elements.partial(why);
    }
}
