package datapunk.lake.formats;

/**
 * What a person should know of a format; {@code docs/reference/formats.md} is made of it. All parts are plain English without a
 * full stop at the end.
 *
 * @param title what people call it, for instance {@code Google Keep}
 * @param origin where a person gets such files, for instance {@code Google Takeout, “Keep”}
 * @param read what is read of them
 * @param unread what is left out; empty when that is nothing
 */
public record FormatDescription(String title, String origin, String read, String unread) {}
