package datapunk.lake.formats.bank;

import datapunk.lake.formats.Sink;
import datapunk.lake.model.SourceRecord;
import java.util.HashSet;
import java.util.Set;

/** Masks the account numbers in rejected records, and passes on each assumption once. */
final class MaskingSink implements Sink {
    private final Sink sink;
    private final Set<String> assumptions = new HashSet<>();

    MaskingSink(Sink sink) {
        this.sink = sink;
    }

    @Override
    public void record(SourceRecord record) {
        sink.record(record);
    }

    @Override
    public void count(String name, long count) {
        sink.count(name, count);
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        sink.reject(reason, field, position, AccountNumbers.maskStrictly(fragment.replace("\0", "")));
        if (reason.equals("value-too-long")) {
            assumed(
                    "Some entries are too long, and were rejected. The limit is 100,000 characters for an entry, and 1,000 for a name.");
        }
    }

    @Override
    public void partial(String why) {
        sink.partial(why);
    }

    @Override
    public void assumed(String sentence) {
        if (assumptions.add(sentence)) {
            sink.assumed(sentence);
        }
    }
}
