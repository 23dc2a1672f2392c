package datapunk.lake.web.auth;

import datapunk.lake.bus.Fault;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Supplier;

/** Limits the paused requests with a large body, because Vert.x holds a megabyte of each. For one event loop. */
public final class WaitingUploads {
    private static final int MOST_WAITING = 16;

    private final Fault busy;
    private int waiting;

    /** A limit that refuses further requests with this code and detail. */
    public WaitingUploads(String code, String detail) {
        this.busy = new Fault(Fault.Category.CAPACITY, code, detail);
    }

    /** What a request waits for, or a failure if too many are waiting. */
    public <T> Future<T> limit(HttpServerRequest request, Future<T> wait) {
        return wait.isComplete() ? wait : start(request, () -> wait);
    }

    /** Starts what a request will wait for, unless too many are waiting. */
    public <T> Future<T> start(HttpServerRequest request, Supplier<Future<T>> work) {
        if (!mayBeLarge(request)) {
            return work.get();
        }
        if (waiting == MOST_WAITING) {
            return Future.failedFuture(busy.exception());
        }
        Future<T> wait = work.get();
        waiting++;
        return wait.andThen(_ -> waiting--);
    }

    private static boolean mayBeLarge(HttpServerRequest request) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        return request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
                || (length != null && !length.matches("\\d{1,4}"));
    }
}
