package datapunk.lake.bench.process;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Requests tiles as fast as a lake answers. It uses plain sockets, because it shares the lake's processors. */
public final class TileLoad {
    private static final int CONNECTIONS = 4;
    private static final String LENGTH = "content-length: ";

    private TileLoad() {}

    /** The number of responses within this time, to requests for these paths in turn. */
    public static long run(LakeProcess lake, Duration time, List<String> paths) {
        long end = System.nanoTime() + time.toNanos();
        try (var threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            return IntStream.range(0, CONNECTIONS)
                    .mapToObj(_ -> CompletableFuture.supplyAsync(() -> request(lake, end, paths), threads))
                    .toList()
                    .stream()
                    .mapToLong(CompletableFuture::join)
                    .sum();
        }
    }

    private static long request(LakeProcess lake, long end, List<String> paths) {
        String headers = " HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\nAuthorization: Bearer " + lake.key()
                + "\r\n\r\n";
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), lake.port())) {
            socket.setTcpNoDelay(true);
            var in = new BufferedInputStream(socket.getInputStream());
            long count = 0;
            while (System.nanoTime() - end < 0) {
                socket.getOutputStream()
                        .write(("GET " + paths.get((int) (count++ % paths.size())) + headers)
                                .getBytes(StandardCharsets.US_ASCII));
                skipResponse(in);
            }
            return count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void skipResponse(InputStream in) throws IOException {
        String status = line(in);
        if (!status.startsWith("HTTP/1.1 200")) {
            throw new IOException("a tile was answered with " + status);
        }
        long length = 0;
        for (String header = line(in); !header.isEmpty(); header = line(in)) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Long.parseLong(header.substring(LENGTH.length()));
            }
        }
        in.skipNBytes(length);
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the lake closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
