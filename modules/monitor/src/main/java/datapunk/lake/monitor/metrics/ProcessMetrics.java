package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Values of the Java process and its disks, read at each scrape. */
public final class ProcessMetrics {
    private ProcessMetrics() {}

    /** Heap, threads and CPU time. */
    public static List<Metric> jvm() {
        List<Metric> all = new ArrayList<>();
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        all.add(Metric.of("lake_heap_used_bytes", (double) heap.getUsed()));
        all.add(Metric.of("lake_heap_max_bytes", (double) heap.getMax()));
        double peak = 0;
        for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
            peak += pool.getType() == MemoryType.HEAP
                    ? (double) pool.getPeakUsage().getUsed()
                    : 0;
        }
        all.add(Metric.of("lake_heap_peak_bytes", peak));
        all.add(Metric.of("lake_threads", ManagementFactory.getThreadMXBean().getThreadCount()));
        all.add(Metric.of(
                "lake_uptime_seconds", ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean os) {
            all.add(Metric.of("lake_cpu_seconds_total", os.getProcessCpuTime() / 1e9));
        }
        return all;
    }

    /** The space on the file systems of those folders that exist. Blocks while a network share does not respond. */
    public static List<Metric> disks(Map<String, Path> folders) {
        List<Metric> all = new ArrayList<>();
        folders.forEach((name, path) -> {
            File folder = path.toFile();
            long size = folder.getTotalSpace();
            if (size > 0) {
                all.add(Metric.of("lake_disk_size_bytes", (double) size, "folder", name));
                all.add(Metric.of("lake_disk_free_bytes", (double) folder.getUsableSpace(), "folder", name));
            }
        });
        return all;
    }
}
