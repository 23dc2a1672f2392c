package datapunk.lake.ingest.marks;

import datapunk.lake.model.ObservationKind;

/**
 * Where a record is in its file, whatever the read options.
 *
 * @param place its byte offset; if encodings differ, which changes offsets, the number of its row instead
 * @param number its number among the records of its kind at that place
 */
record RecordAnchor(long place, ObservationKind kind, int number) {}
