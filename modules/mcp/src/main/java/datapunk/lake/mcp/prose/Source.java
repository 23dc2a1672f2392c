package datapunk.lake.mcp.prose;

/**
 * Something that a tool has returned, and that a citation can open.
 *
 * @param type record, place, person or trip
 * @param kind the kind of a record; like the title and the date, it may be empty
 */
public record Source(String type, String id, String kind, String title, String date) {}
