package datapunk.lake.cluster.local;

import datapunk.lake.cluster.setup.Layout;
import datapunk.lake.cluster.setup.Service;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.servers.Shell;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes of one host on this machine. They are found through files, so any process can control them. Methods
 * without arguments act on all services of the host. Unlike under systemd, nothing is restarted.
 *
 * @param folder holds the logs and the process ids
 * @param prefix is put before every command
 */
public record LocalHost(Host host, Layout layout, Path folder, List<String> prefix) {
    private static final long EXIT_MILLIS = 60_000;

    public LocalHost {
        prefix = List.copyOf(prefix);
    }

    /** The host's name. */
    public String name() {
        return host.name();
    }

    /** The output of a service. */
    public Path log(Service service) {
        return folder.resolve(service.id() + ".log");
    }

    /** Whether the main processes of all these services are running. */
    public boolean isRunning(Service... services) {
        return chosen(services).stream().allMatch(service -> main(service).isPresent());
    }

    /** Starts the services that are not running, with the script that the systemd units run. */
    public void start(Service... services) {
        for (Service service : chosen(services)) {
            if (!isRunning(service)) {
                spawn(service);
            }
        }
    }

    /** Kills services with all their processes, at one moment as in a power cut. */
    public void kill(Service... services) {
        freeze(services);
        List<ProcessHandle> processes = processes(services);
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(LocalHost::awaitExit);
        if (chosen(services).contains(Service.PATRONI)) {
            forgetPostmaster();
        }
    }

    /** Asks services to stop, in reverse order, and waits for each. */
    public void stop(Service... services) {
        for (Service service : chosen(services).reversed()) {
            main(service).ifPresent(process -> {
                process.destroy();
                awaitExit(process);
            });
        }
    }

    /** Suspends services, as if the machine hung. */
    public void freeze(Service... services) {
        signal("STOP", services);
        signal("STOP", services); // for children that were forked during the first pass
    }

    /** Lets frozen services continue. */
    public void thaw(Service... services) {
        signal("CONT", services);
    }

    private List<Service> chosen(Service... services) {
        return services.length == 0
                ? Service.of(host)
                : Service.of(host).stream().filter(List.of(services)::contains).toList();
    }

    private void spawn(Service service) {
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(prefix);
        command.addAll(
                List.of("/bin/sh", layout.configuration().resolve("start.sh").toString(), service.id()));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(service).toFile()));
        builder.environment().keySet().removeIf(name -> name.matches("(PG|LAKE_|PATRONI|ETCD).*"));
        try {
            long pid = builder.start().pid();
            Files.writeString(pidFile(service), pid + "\n" + ProcessLiveness.start(pid) + "\n");
        } catch (IOException e) {
            throw new ClusterException(
                    "Cannot start " + service.id() + " of host " + name() + ": " + e.getMessage(), e);
        }
    }

    private Path pidFile(Service service) {
        return folder.resolve(service.id() + ".pid");
    }

    private Optional<ProcessHandle> main(Service service) {
        List<String> lines = lines(pidFile(service));
        return process(lines)
                .filter(process -> ProcessLiveness.start(process.pid()).equals(lines.get(1)));
    }

    /** Patroni detaches PostgreSQL from itself. */
    private Optional<ProcessHandle> postmaster() {
        String data = layout.postgresData().toString();
        return process(lines(layout.postgresData().resolve("postmaster.pid")))
                .filter(process -> lines(Path.of("/proc", Long.toString(process.pid()), "cmdline")).stream()
                        .anyMatch(line -> line.contains(data)));
    }

    /** A killed postmaster may stay a zombie, which PostgreSQL takes for a running server; a reboot would end it. */
    private void forgetPostmaster() {
        try (var sockets = Files.newDirectoryStream(layout.sockets(), ".s.PGSQL.*")) {
            for (Path socket : sockets) {
                Files.deleteIfExists(socket);
            }
            Files.deleteIfExists(layout.postgresData().resolve("postmaster.pid"));
        } catch (NoSuchFileException _) {
            // The host has never run.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<ProcessHandle> process(List<String> pidFile) {
        return pidFile.size() < 2 || !pidFile.getFirst().matches("[0-9]{1,9}")
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(pidFile.getFirst()))
                        .filter(process -> ProcessLiveness.isAlive(process.pid()));
    }

    private List<ProcessHandle> processes(Service... services) {
        return chosen(services).stream()
                .flatMap(service -> Stream.concat(
                        main(service).stream(), service == Service.PATRONI ? postmaster().stream() : Stream.empty()))
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .toList();
    }

    private void signal(String signal, Service... services) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "kill -" + signal + " \"$@\"", "sh"));
        processes(services).forEach(process -> command.add(Long.toString(process.pid())));
        Shell.run(command);
    }

    private static void awaitExit(ProcessHandle process) {
        try {
            if (!ProcessLiveness.endsWithin(process.pid(), EXIT_MILLIS)) {
                throw new ClusterException("Process " + process.pid() + " did not exit within a minute.");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }
}
