package datapunk.lake.model.export;

import datapunk.lake.model.Observation;
import java.io.IOException;
import java.util.List;

/** Writes records into one file. It never closes its stream, so that a failed export can be aborted instead. */
public interface RecordWriter {
    /** Writes the next page. All its records are of one kind and source, and in the order of time. */
    void write(List<Observation> page) throws IOException;

    /** Writes the end of the file. */
    void finish() throws IOException;
}
