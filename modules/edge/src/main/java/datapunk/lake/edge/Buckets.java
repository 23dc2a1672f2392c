package datapunk.lake.edge;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The buckets of one limit, one for each sender. When there are too many, those of rare senders go. Thread-safe. */
final class Buckets {
    static final int MAX_SENDERS = 4096;

    private final String limit;
    private final Rate rate;
    private final TimeMeter time;
    private final Cache<String, Sender> senders;
    private final LongAdder granted = new LongAdder();
    private final LongAdder refused = new LongAdder();

    Buckets(String limit, Rate rate, TimeMeter time) {
        this.limit = limit;
        this.rate = rate;
        this.time = time;
        this.senders = Caffeine.newBuilder()
                .maximumSize(MAX_SENDERS)
                .expireAfterAccess(rate.window().multipliedBy(2))
                .ticker(time::currentTimeNanos)
                .executor(Runnable::run)
                .build();
    }

    Sender of(String name) {
        return senders.get(name, Sender::new);
    }

    /** Whether a sender has nothing left; makes no bucket for one that has none. */
    boolean isSpent(String name) {
        Sender sender = senders.getIfPresent(name);
        return sender != null && sender.bucket.getAvailableTokens() <= 0;
    }

    /** Those who have asked since they were shared last. */
    List<Sender> active() {
        return senders.asMap().values().stream().filter(sender -> sender.active).toList();
    }

    List<Metric> metrics() {
        return List.of(
                Metric.of("lake_limit_granted_total", granted.doubleValue(), "limit", limit),
                Metric.of("lake_limit_refused_total", refused.doubleValue(), "limit", limit),
                Metric.of("lake_limit_senders", (double) senders.estimatedSize(), "limit", limit));
    }

    /** The bucket of one sender. */
    final class Sender {
        private final String name;
        private final Bucket bucket = Bucket.builder()
                .addLimit(rate.bandwidth())
                .withCustomTimePrecision(time)
                .build();
        private long unshared;
        private int held;
        private volatile boolean active;

        private Sender(String name) {
            this.name = name;
        }

        /** The same in all processes that have the same limit. */
        String id() {
            return limit + ":" + rate.requests() + "/" + rate.window().toSeconds() + ":" + name;
        }

        Rate rate() {
            return rate;
        }

        synchronized Allowance take() {
            ConsumptionProbe probe = bucket.tryConsumeAndReturnRemaining(1);
            boolean taken = probe.isConsumed();
            (taken ? granted : refused).increment();
            unshared += taken ? 1 : 0;
            active = true;
            long nanos = taken ? probe.getNanosToWaitForReset() : probe.getNanosToWaitForRefill();
            return new Allowance(limit, rate, taken, probe.getRemainingTokens(), Math.ceilDiv(nanos, 1_000_000_000L));
        }

        /** Sets a request aside until its outcome is known. @throws LimitException if none is left */
        synchronized void hold() {
            if (bucket.getAvailableTokens() <= held) {
                refused.increment();
                active = true;
                long nanos = bucket.estimateAbilityToConsume(1).getNanosToWaitForRefill();
                throw new LimitException(
                        new Allowance(limit, rate, false, 0, Math.max(1, Math.ceilDiv(nanos, 1_000_000_000L))));
            }
            held++;
        }

        /** Ends a {@link #hold}, and counts the request if asked to. */
        synchronized void release(boolean counted) {
            held--;
            if (counted) {
                take();
            }
        }

        /** Takes a place in line. @return nanoseconds until its turn, or -1 if that is beyond the patience */
        synchronized long reserve(Duration patience) {
            boolean soon = bucket.estimateAbilityToConsume(1).getNanosToWaitForRefill() <= patience.toNanos();
            return soon ? bucket.consumeIgnoringRateLimits(1) : -1;
        }

        /** How many requests were granted since the last call. */
        synchronized long drain() {
            long used = unshared;
            unshared = 0;
            active = false;
            return used;
        }

        /** Takes over what other processes have used. @param left to all of them at the last drain; may be negative */
        synchronized void lowerTo(long left) {
            long usedElsewhere = bucket.getAvailableTokens() - (left - unshared);
            if (usedElsewhere > 0) {
                bucket.consumeIgnoringRateLimits(usedElsewhere);
            }
        }
    }
}
