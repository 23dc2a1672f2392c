package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.PrintStream;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;

/** Prints messages and progress for people. */
public final class Terminal {
    private static final int BAR = 20;
    private static final int WIDTH = 80;
    private static final int MIN_WIDTH = 60;
    private static final int MAX_WIDTH = 200;
    private static final long EVERY_NANOS = 2_000_000_000L;

    private final PrintStream out;
    private final boolean live;
    private final int width;
    private boolean open;
    private boolean begun;
    private long lastLine;

    /** Prints to this stream. @param live whether it is a terminal, where lines can be rewritten */
    public Terminal(PrintStream out, boolean live) {
        this.out = out;
        this.live = live;
        this.width = width(System.getenv());
    }

    private static int width(Map<String, String> environment) {
        String columns = environment.getOrDefault("COLUMNS", "");
        return columns.matches("[0-9]{1,4}") ? Math.clamp(Integer.parseInt(columns), MIN_WIDTH, MAX_WIDTH) : WIDTH;
    }

    /** Characters per line. */
    public int width() {
        return width;
    }

    /** Prints a line; whatever imported text it holds cannot control the terminal. */
    public void say(String line) {
        finish();
        out.println(TextFormat.printable(line));
    }

    /** The same, in a terminal with the characters at these indexes in bold. */
    public void say(String line, BitSet bold) {
        finish();
        var text = new StringBuilder(TextFormat.printable(line));
        int last = live ? bold.previousSetBit(text.length() - 1) : -1;
        while (last >= 0) {
            int before = bold.previousClearBit(last);
            text.insert(last + 1, "\033[22m").insert(before + 1, "\033[1m");
            last = bold.previousSetBit(before);
        }
        out.println(text);
    }

    /** Prints a text as a QR code for a phone: white on black, whatever the colours of the terminal are. */
    public void qrCode(String text) {
        finish();
        for (String line : QrText.lines(text)) {
            out.println("  " + (live ? "\033[97;40m" + line + "\033[0m" : line));
        }
    }

    /**
     * Shows the progress of an import on one line that is rewritten; without a terminal, prints a line every few
     * seconds.
     */
    public void progress(JsonObject p) {
        progress(bar(p));
    }

    /** Shows a line of progress in the same way. */
    public void progress(String text) {
        String line = TextFormat.printable(text);
        long now = System.nanoTime();
        if (live) {
            out.print("\r\033[K" + line);
            out.flush();
            open = true;
        } else if (begun && now - lastLine > EVERY_NANOS) {
            lastLine = now;
            out.println(line);
        } else if (!begun) {
            lastLine = now;
        }
        begun = true;
    }

    /** The progress of an import as one line. @param p as JSON from the API */
    static String bar(JsonObject p) {
        long total = p.getLong("totalBytes", 0L);
        double share = total <= 0 ? 0 : Math.min(1.0, (double) p.getLong("bytes", 0L) / total);
        int full = (int) Math.round(share * BAR);
        return String.format(
                Locale.ROOT,
                "  %s%s %3d%%  %s  %s",
                "█".repeat(full),
                "░".repeat(BAR - full),
                (long) Math.floor(share * 100),
                TextFormat.number(p.getLong("records", 0L), "record"),
                outlook(p, share >= 1));
    }

    private static String outlook(JsonObject p, boolean isRead) {
        double eta = p.getDouble("etaSeconds", -1.0);
        return switch (p.getString("status", "")) {
            case "waiting" -> "waiting: " + p.getString("waitingFor", "the database");
            case "queued" -> "queued";
            case "paused" -> "paused, resume with: " + CommandName.with("resume");
            default -> isRead ? "building timeline" : speed(p) + left(eta);
        };
    }

    private static String speed(JsonObject p) {
        return String.format(Locale.ROOT, "%,d/s  ", Math.round(p.getDouble("recordsPerSecond", 0.0)));
    }

    private static String left(double eta) {
        if (eta < 0) {
            return "";
        }
        return eta < 1 ? "almost done" : TextFormat.seconds(Math.ceil(eta)).replace(".0 s", " s") + " left";
    }

    /** Ends the line that was rewritten. */
    public void finish() {
        if (open) {
            out.print("\r\033[K");
            out.flush();
            open = false;
        }
    }
}
