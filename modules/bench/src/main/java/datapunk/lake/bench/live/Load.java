package datapunk.lake.bench.live;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Phones that send, each on a connection of its own and one message at a time, and again what was not acknowledged. */
public final class Load implements AutoCloseable {
    private static final long RETRY_NANOS = 200_000_000;

    private final Wire.Opener opener;
    private final Plan plan;
    private final List<Thread> threads;
    private final Queue<Acknowledgement> acknowledgements = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> failures = new ConcurrentHashMap<>();
    private final LongAdder points = new LongAdder();
    private volatile boolean stopped;

    /**
     * How each phone sends.
     *
     * @param batch points of a message: 1 is sent as OwnTracks, more as Overland
     * @param pause from one message to the next; zero for as fast as they are acknowledged
     * @param last number of points after which it ends
     * @param hostile whether one message in a hundred is garbage, and one in five hundred loses its connection
     */
    public record Plan(int batch, Duration pause, int last, boolean hostile) {
        /** As fast as possible, without end. */
        public static Plan flatOut(int batch) {
            return new Plan(batch, Duration.ZERO, Integer.MAX_VALUE, false);
        }
    }

    /** A message was acknowledged; times of {@link System#nanoTime}. */
    public record Acknowledgement(long sent, long answered) {
        /** The milliseconds within which 99 of 100 came. */
        public static double p99(List<Acknowledgement> all) {
            return all.stream()
                            .mapToLong(a -> a.answered - a.sent)
                            .sorted()
                            .skip(all.size() * 99L / 100)
                            .findFirst()
                            .orElseThrow()
                    / 1e6;
        }
    }

    /** Begins to send. */
    public Load(List<Phone> phones, Wire.Opener opener, Plan plan) {
        this.opener = opener;
        this.plan = plan;
        this.threads = phones.stream()
                .map(phone -> Thread.ofPlatform().daemon().start(() -> run(phone)))
                .toList();
    }

    private void run(Phone phone) {
        var random = new SplittableRandom(phone.id().hashCode());
        long due =
                System.nanoTime() + (long) (random.nextDouble() * plan.pause().toNanos());
        while (goesOn(phone)) {
            try (Wire wire = opener.open(phone)) {
                while (goesOn(phone)) {
                    LockSupport.parkNanos(due - System.nanoTime());
                    if (System.nanoTime() - due >= 0) {
                        due += plan.pause().toNanos();
                        send(phone, wire, random);
                    }
                }
            } catch (IOException e) {
                failures.merge(
                        e instanceof Wire.Refusal ? String.valueOf(e.getMessage()) : "disconnected", 1L, Long::sum);
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private boolean goesOn(Phone phone) {
        return !stopped && phone.acknowledged() < plan.last();
    }

    private void send(Phone phone, Wire wire, SplittableRandom random) throws IOException {
        boolean garbage = plan.hostile() && random.nextInt(100) == 0;
        String text = garbage
                ? phone.garbage()
                : plan.batch() == 1 ? phone.ownTracks(phone.acknowledged()) : phone.overland(plan.batch());
        byte[] message = text.getBytes(StandardCharsets.UTF_8);
        if (plan.hostile() && random.nextInt(500) == 0) {
            wire.send(message, random.nextBoolean() ? message.length : random.nextInt(message.length));
            throw new Wire.Refusal("hung up");
        }
        long sent = System.nanoTime();
        wire.send(message, message.length);
        wire.awaitAcknowledgement();
        acknowledgements.add(new Acknowledgement(sent, System.nanoTime()));
        if (garbage) {
            phone.acknowledgeGarbage();
        } else {
            phone.acknowledge(plan.batch());
            points.add(plan.batch());
        }
    }

    /** Number of the points that were acknowledged so far. */
    public long points() {
        return points.sum();
    }

    /** The acknowledgements that came between two times of {@link System#nanoTime}. */
    public List<Acknowledgement> between(long from, long to) {
        return acknowledgements.stream()
                .filter(a -> a.answered() - from >= 0 && to - a.answered() > 0)
                .toList();
    }

    /** How often a message was not acknowledged, by what happened instead. */
    public Map<String, Long> failures() {
        return new TreeMap<>(failures);
    }

    /** Waits until every phone has ended. */
    public void await() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Lets every phone end after its present message. */
    @Override
    public void close() throws InterruptedException {
        stopped = true;
        threads.forEach(LockSupport::unpark);
        await();
    }
}
