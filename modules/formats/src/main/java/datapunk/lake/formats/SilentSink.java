package datapunk.lake.formats;

import datapunk.lake.model.SourceRecord;

/** A sink for reading a content again, whose records and problems the import has already received. */
public final class SilentSink implements Sink {
    @Override
    public void record(SourceRecord record) {}

    @Override
    public void count(String name, long count) {}

    @Override
    public void reject(String reason, String field, long position, String fragment) {}

    @Override
    public void partial(String why) {}
}
