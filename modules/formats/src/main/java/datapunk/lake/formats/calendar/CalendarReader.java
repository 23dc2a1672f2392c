package datapunk.lake.formats.calendar;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

/** Reads calendars (iCalendar), event by event. A rule that repeats an event is kept, but not followed. */
public final class CalendarReader implements FormatReader {
    private static final String BEGIN = "BEGIN:VCALENDAR";

    @Override
    public String format() {
        return "ics";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Calendar (iCalendar)",
                "Google Takeout, “Calendar”; Apple, Outlook, Nextcloud and most other calendars",
                "appointments with location, attendees and recurrence rule; tasks; journal entries",
                "free/busy information, embedded files (only their size is kept)");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 knows the display names of Windows time zones, and version 3 the export time and cancellations. */
    @Override
    public int version() {
        return 3;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        boolean may = head.startsWith('B') || head.startsWith('b');
        return may && head.text().regionMatches(true, 0, BEGIN, 0, BEGIN.length()) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new CalendarWalk(content.options(), sink).read(content.bytes());
    }

    /** Reads a calendar that is not part of an import. */
    public static void readStream(InputStream in, Sink sink) throws IOException {
        new CalendarWalk(ReadOptions.NONE, sink).read(in);
    }
}
