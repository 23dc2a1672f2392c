package datapunk.lake.store.query.scan;

import datapunk.lake.model.table.FixTable;

/** The fixes of one block, sorted. @param key the stream and the day */
public record DayFixes(DayKey key, FixTable table) {}
