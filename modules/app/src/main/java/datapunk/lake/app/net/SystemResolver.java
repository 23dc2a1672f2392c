package datapunk.lake.app.net;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lets Vert.x resolve host names as the system does, which also knows {@code .local} names. Vert.x itself offers only
 * its own DNS client, or a system lookup that blocks the event loop.
 */
public final class SystemResolver extends InetNameResolver {
    /** A lookup blocks in native code, where a virtual thread would hold its carrier. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("resolver").daemon().factory());

    private final Lookup lookup;

    /** Connections to one host share a lookup. */
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

    /** Finds the addresses of a host, and may block. */
    interface Lookup {
        InetAddress[] find(String host) throws UnknownHostException;
    }

    private SystemResolver(EventExecutor loop, Lookup lookup) {
        super(loop);
        this.lookup = lookup;
    }

    /** Applies to all clients and servers of a new Vert.x, and returns it. */
    public static Vertx install(Vertx vertx) {
        return install(vertx, InetAddress::getAllByName);
    }

    /** Vert.x has no option for this, so it fills Netty's table of the resolver for each event loop. */
    @SuppressWarnings("unchecked")
    static Vertx install(Vertx vertx, Lookup lookup) {
        var internal = (VertxInternal) vertx;
        try {
            Field field = AddressResolverGroup.class.getDeclaredField("resolvers");
            field.setAccessible(true);
            var table = (Map<EventExecutor, AddressResolver<?>>)
                    field.get(internal.nameResolver().nettyAddressResolverGroup());
            synchronized (table) {
                for (EventExecutor loop : internal.nettyEventLoopGroup()) {
                    table.put(loop, new SystemResolver(loop, lookup).asAddressResolver());
                }
            }
            return vertx;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Netty's AddressResolverGroup has changed", e);
        }
    }

    @Override
    protected void doResolve(String host, Promise<InetAddress> promise) {
        complete(host, promise, List::getFirst);
    }

    @Override
    protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
        complete(host, promise, all -> all);
    }

    private <T> void complete(String host, Promise<T> promise, Function<List<InetAddress>, T> choose) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            promise.trySuccess(choose.apply(List.of(literal)));
            return;
        }
        CompletableFuture<List<InetAddress>> shared = running.computeIfAbsent(host, this::start);
        var _ = shared.whenComplete((addresses, error) -> {
            running.remove(host, shared);
            if (error == null) {
                promise.trySuccess(choose.apply(addresses));
            } else {
                promise.tryFailure(error);
            }
        });
    }

    /** Keeps only the preferred address family, because a client may pick any address and many servers lack IPv6. */
    private CompletableFuture<List<InetAddress>> start(String host) {
        var result = new CompletableFuture<List<InetAddress>>();
        THREADS.execute(() -> {
            try {
                InetAddress[] all = lookup.find(host);
                result.complete(
                        Stream.of(all).filter(all[0].getClass()::isInstance).toList());
            } catch (UnknownHostException | IllegalArgumentException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
