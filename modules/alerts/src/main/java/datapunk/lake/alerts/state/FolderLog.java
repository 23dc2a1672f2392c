package datapunk.lake.alerts.state;

import datapunk.lake.bus.trace.ErrorText;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The alerts in a file of the data folder, which needs no database. The file is padded and overwritten in place, so that
 * it stays writable on a full disk. While it cannot be written all the same, the alerts are kept in memory.
 */
public final class FolderLog implements AlertLog {
    private static final Logger LOG = Logger.getLogger(FolderLog.class.getName());
    private static final int RESERVED_BYTES = 32 * 1024;
    private static final int RESOLVED_KEPT = 30;

    private final Path file;
    private List<Alert> alerts = List.of();
    private boolean unsaved;

    /** The alerts in this file, which is created on first use. */
    public FolderLog(Path file) {
        this.file = file;
    }

    @Override
    public List<Alert> read() {
        return change(UnaryOperator.identity());
    }

    @Override
    public boolean add(Alert alert) {
        return change(all -> all.stream()
                                .anyMatch(other -> other.isActive() && other.isAbout(alert.rule(), alert.subject()))
                        ? all
                        : Stream.concat(withoutOld(all), Stream.of(alert)).toList())
                .contains(alert);
    }

    @Override
    public boolean replace(Alert next) {
        var replaced = new AtomicBoolean();
        change(all -> all.stream()
                .map(alert -> {
                    boolean previous = alert.id().equals(next.id()) && alert.version() == next.version() - 1;
                    replaced.compareAndSet(false, previous);
                    return previous ? next : alert;
                })
                .toList());
        return replaced.get();
    }

    private static Stream<Alert> withoutOld(List<Alert> all) {
        List<Alert> old = all.reversed().stream()
                .filter(alert -> !alert.isActive())
                .skip(RESOLVED_KEPT)
                .toList();
        return all.stream().filter(alert -> !old.contains(alert));
    }

    /** File locks exclude other processes, but not other threads. */
    private List<Alert> change(UnaryOperator<List<Alert>> change) {
        synchronized (FolderLog.class) {
            boolean applied = false;
            try (var channel = FileChannel.open(
                            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                    FileLock _ = channel.lock()) {
                List<Alert> before = unsaved ? alerts : load(channel);
                alerts = change.apply(before);
                applied = true;
                if (unsaved || !alerts.equals(before) || channel.size() < RESERVED_BYTES) {
                    save(channel);
                }
                unsaved = false;
            } catch (IOException e) {
                if (!unsaved) {
                    LOG.warning(() -> "event=alerts-unsaved detail=\"" + ErrorText.of(e) + "\"");
                }
                unsaved = true;
                alerts = applied ? alerts : change.apply(alerts);
            }
            return alerts;
        }
    }

    private List<Alert> load(FileChannel channel) throws IOException {
        String text = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            var array = new JsonArray(text.isEmpty() ? "[]" : text);
            return IntStream.range(0, array.size())
                    .mapToObj(array::getJsonObject)
                    .map(Alert::of)
                    .flatMap(Optional::stream)
                    .toList();
        } catch (DecodeException _) {
            LOG.warning("event=alerts-file-damaged");
            unsaved = true;
            return alerts;
        }
    }

    private void save(FileChannel channel) throws IOException {
        byte[] json = new JsonArray(alerts.stream().map(Alert::json).toList())
                .toBuffer()
                .getBytes();
        byte[] padded = Arrays.copyOf(json, Math.max(json.length, Math.max(RESERVED_BYTES, (int) channel.size())));
        Arrays.fill(padded, json.length, padded.length, (byte) ' ');
        Channels.newOutputStream(channel.position(0)).write(padded);
        channel.force(false);
    }
}
