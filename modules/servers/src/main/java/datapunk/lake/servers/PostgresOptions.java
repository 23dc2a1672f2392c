package datapunk.lake.servers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of a private PostgreSQL as command line arguments, which take precedence over files in the data folder.
 */
final class PostgresOptions {
    private static final long MB = 1L << 20;

    /** Parallel queries fail when /dev/shm is full, and a container's has 64 MB. System V memory is not kept there. */
    private static final long MIN_SHM_BYTES = 512 * MB;

    private PostgresOptions() {}

    /** Arguments after `postgres -D DATA`. */
    static List<String> of(ServerSettings settings, int port, boolean linux) {
        var words = new ArrayList<>(List.of("-p", Integer.toString(port)));
        set(words, "listen_addresses", "127.0.0.1");
        set(words, "unix_socket_directories", "");
        set(words, "password_encryption", "scram-sha-256");
        set(words, "max_connections", Integer.toString(settings.maxConnections()));
        memory(words, settings.memoryBytes());
        set(words, "max_wal_size", "4GB");
        set(words, "checkpoint_timeout", "15min");
        set(words, "random_page_cost", "1.1");
        if (linux) {
            set(words, "effective_io_concurrency", "200");
        }
        if (linux && Path.of("/dev/shm").toFile().getTotalSpace() < MIN_SHM_BYTES) {
            set(words, "dynamic_shared_memory_type", "sysv");
        }
        set(words, "jit", "off");
        set(words, "timezone", "UTC");
        set(words, "log_timezone", "UTC");
        set(words, "logging_collector", "off");
        set(words, "log_destination", "stderr");
        String durable = settings.durable() ? "on" : "off";
        set(words, "fsync", durable);
        set(words, "synchronous_commit", durable);
        set(words, "full_page_writes", durable);
        return List.copyOf(words);
    }

    /**
     * Arguments that load pg_stat_statements, if the installation has it. Utility statements such as COPY would keep their
     * literals, so they are not tracked, and nothing is saved at shutdown.
     */
    static List<String> statementStatistics(Path bin) {
        var words = new ArrayList<String>();
        boolean isInstalled = Stream.of("../lib", "../lib/postgresql", "../lib64/pgsql")
                .flatMap(folder -> Stream.of(".so", ".dylib").map(type -> folder + "/pg_stat_statements" + type))
                .anyMatch(library -> Files.exists(bin.resolve(library)));
        if (isInstalled) {
            set(words, "shared_preload_libraries", "pg_stat_statements");
            set(words, "pg_stat_statements.track_utility", "off");
            set(words, "pg_stat_statements.save", "off");
        }
        return words;
    }

    private static void memory(List<String> words, long bytes) {
        set(words, "shared_buffers", megabytes(bytes / 4, 16, 1024));
        set(words, "effective_cache_size", megabytes(bytes / 2, 32, 65_536));
        set(words, "maintenance_work_mem", megabytes(bytes / 16, 16, 256));
        set(words, "work_mem", megabytes(bytes / 256, 4, 16));
    }

    private static String megabytes(long bytes, long min, long max) {
        return Math.clamp(bytes / MB, min, max) + "MB";
    }

    private static void set(List<String> words, String name, String value) {
        words.add("-c");
        words.add(name + "=" + value);
    }
}
