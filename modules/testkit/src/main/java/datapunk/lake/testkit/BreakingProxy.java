package datapunk.lake.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP proxy on loopback that breaks or delays connections on demand. It records the heads of HTTP requests. */
public final class BreakingProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 * 1024;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger breaks = new AtomicInteger();
    private volatile long responseLimit = Long.MAX_VALUE;
    private volatile long requestLimit = Long.MAX_VALUE;
    private volatile Duration delay = Duration.ZERO;
    private volatile Runnable beforeBreak = () -> {};

    /** Forwards to this port of 127.0.0.1. */
    public BreakingProxy(int target) throws IOException {
        Thread.startVirtualThread(() -> accept(target));
    }

    /** Its address. */
    public String url() {
        return "http://127.0.0.1:" + port();
    }

    /** Its port on 127.0.0.1. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Holds each response back until this long after the latest request of its connection. */
    public void delayResponses(Duration time) {
        delay = time;
    }

    /**
     * Breaks each connection when its responses exceed this size.
     *
     * @param before runs before each break
     */
    public void breakResponsesAfter(long bytes, Runnable before) {
        beforeBreak = before;
        responseLimit = bytes;
    }

    /** Breaks each connection when its requests exceed this size. With 0, the server seems to be down. */
    public void breakRequestsAfter(long bytes) {
        requestLimit = bytes;
    }

    /** Stops breaking connections. */
    public void repair() {
        breakResponsesAfter(Long.MAX_VALUE, () -> {});
        breakRequestsAfter(Long.MAX_VALUE);
    }

    /** How many connections it has broken. */
    public int breaks() {
        return breaks.get();
    }

    /** The request line and headers of each request. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(client, server));
                var due = new AtomicLong(System.nanoTime());
                Thread.startVirtualThread(() -> forward(client, server, true, due));
                Thread.startVirtualThread(() -> forward(server, client, false, due));
            }
        } catch (IOException e) {
            return; // closed
        }
    }

    private void forward(Socket from, Socket to, boolean isRequest, AtomicLong due) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            long total = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                total += count;
                if (total > (isRequest ? requestLimit : responseLimit)) {
                    breaks.incrementAndGet();
                    beforeBreak.run();
                    return;
                }
                String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                if (isRequest && text.matches("(?s)(GET|HEAD|PUT|POST|DELETE) /.*")) {
                    requests.add(text.split("\r\n\r\n", 2)[0]);
                }
                if (isRequest) {
                    due.set(System.nanoTime() + delay.toNanos());
                } else {
                    TimeUnit.NANOSECONDS.sleep(due.get() - System.nanoTime());
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException | InterruptedException e) {
            return; // the other direction has ended
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
