package datapunk.lake.monitor.logs;

import datapunk.lake.bus.trace.ErrorText;
import datapunk.lake.bus.trace.TraceSpan;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/** Formats an event with the ids of its trace and import. It must run on the thread that logs. */
final class LogFormat extends Formatter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private final boolean json;

    LogFormat(boolean json) {
        this.json = json;
    }

    @Override
    public String format(LogRecord event) {
        Map<String, String> fields = new LinkedHashMap<>();
        String logger = String.valueOf(event.getLoggerName());
        fields.put("time", TIME.format(event.getInstant()));
        fields.put("level", event.getLevel().getName());
        fields.put("logger", logger);
        String message = String.valueOf(formatMessage(event));
        LogEntry.addPairs(oneLine(logger.startsWith("datapunk.lake") ? message : ErrorText.of(message)), fields);
        TraceSpan span = TraceSpan.current();
        span.importId().ifPresent(id -> fields.putIfAbsent("import", id.toString()));
        span.traceId().ifPresent(id -> fields.put("trace_id", id));
        if (event.getThrown() != null) {
            fields.put(LogEntry.EXCEPTION, stackTrace(event.getThrown()));
        }
        var entry = new LogEntry(fields);
        return (json ? entry.json() : entry.text()) + "\n";
    }

    private static String stackTrace(Throwable thrown) {
        var text = new StringBuilder();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable error = thrown; error != null && seen.add(error); error = error.getCause()) {
            text.append(text.isEmpty() ? "" : "\nCaused by: ").append(oneLine(ErrorText.of(error)));
            for (StackTraceElement frame : error.getStackTrace()) {
                text.append("\n\tat ").append(frame);
            }
        }
        return text.toString();
    }

    private static String oneLine(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }
}
