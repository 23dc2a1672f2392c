package datapunk.lake.formats;

import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.model.SourceRecord;
import java.util.Optional;

/**
 * All files in one folder of an archive that one reader reads, or all in the whole archive: together they are one content.
 * A file that is damaged is one rejected record, and the others are read. Rejected records begin with the name of their
 * file, or its path where the files may lie anywhere.
 */
final class WholeFolder {
    private final ContentInfo info;
    private final Optional<Sink> sink;
    private String file = "";
    private long bytes;

    /** @param sink receives the records, empty to skip all files */
    WholeFolder(ContentInfo info, Optional<Sink> sink) {
        this.info = info;
        this.sink = sink.map(FileSink::new);
    }

    /** The content that its files form. */
    ContentInfo info() {
        return info;
    }

    /** Whether this reader reads its files. */
    boolean isReadBy(FormatReader reader) {
        return info.format().equals(reader.format());
    }

    /** The sink for the next file, or empty to skip it. @param path of the file within the archive */
    Optional<Sink> begin(String path) {
        file = info.path().endsWith(ContentInfo.WHOLE_FOLDER) ? path.substring(path.lastIndexOf('/') + 1) : path;
        return sink;
    }

    /** Ends the file that was begun. @return why it is damaged, if it is */
    Optional<String> end(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Complete complete -> {
                bytes += complete.bytes();
                yield Optional.empty();
            }
            case Outcome.Partial partial -> {
                bytes += partial.bytes();
                yield damaged(partial.bytes(), partial.why());
            }
            case Outcome.Failed failed -> damaged(0, failed.why());
            case Outcome.Skipped _ -> Optional.empty();
        };
    }

    private Optional<String> damaged(long position, String why) {
        sink.ifPresent(s -> s.reject("file-damaged", "", position, why));
        return Optional.of(why);
    }

    /** Leaves the content after its last file. */
    void leave(ContentVisitor visitor) {
        visitor.leave(info, sink.isEmpty() ? new Outcome.Skipped() : new Outcome.Complete(bytes));
    }

    private final class FileSink implements Sink {
        private final Sink all;

        FileSink(Sink all) {
            this.all = all;
        }

        @Override
        public void record(SourceRecord record) {
            all.record(record);
        }

        @Override
        public void count(String name, long count) {
            all.count(name, count);
        }

        @Override
        public void reject(String reason, String field, long position, String fragment) {
            all.reject(reason, field, position, file + ": " + fragment);
        }

        @Override
        public void partial(String why) {
            // The outcome of the file says it too.
        }

        @Override
        public void assumed(String sentence) {
            all.assumed(sentence);
        }

        @Override
        public void noteExportTime(long millis) {
            all.noteExportTime(millis);
        }
    }
}
