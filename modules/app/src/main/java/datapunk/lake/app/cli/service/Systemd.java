package datapunk.lake.app.cli.service;

import com.sun.security.auth.module.UnixSystem;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.servers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/** One service in the systemd of whoever runs the command: that of the system for root, else the user's own. */
final class Systemd {
    private static final long POLL_NANOS = 250_000_000L;
    private static final Duration USER_START = Duration.ofSeconds(10);

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Service name, for running several lakes on one machine. Default: datapunk-lake.")
    private String name = "datapunk-lake";

    private static String uid() {
        return Long.toString(new UnixSystem().getUid());
    }

    static boolean isRoot() {
        return uid().equals("0");
    }

    static boolean isPresent() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    ServiceUnit unit() {
        String own = variable("XDG_CONFIG_HOME").orElse(System.getProperty("user.home") + "/.config");
        return new ServiceUnit(name, isRoot(), Path.of(isRoot() ? "/etc" : own));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    /** Whether services of this user run while nobody is logged in. */
    static boolean lingers() {
        return isRoot()
                || Shell.run("loginctl", "show-user", uid(), "--property=Linger")
                        .output()
                        .equals("Linger=yes");
    }

    static String lingerCommand() {
        return "sudo loginctl enable-linger " + System.getProperty("user.name");
    }

    /** Asks that this user's systemd runs from boot on, and waits until it answers. */
    static void wake() {
        if (!lingers()) {
            Shell.run("loginctl", "--no-ask-password", "enable-linger", uid());
        }
        if (!within(
                lingers() ? USER_START : Duration.ZERO,
                () -> systemctl("show", "--property=Version").ok())) {
            throw new CommandException(
                    isRoot()
                            ? "systemd is not responding. Check it with: systemctl status"
                            : "systemd is not running for your user. Run this, then try again: " + lingerCommand());
        }
    }

    /** Waits for something of which no event tells. @return whether it came true */
    static boolean within(Duration patience, BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begun > patience.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Such as {@code running}, {@code dead}, or {@code auto-restart} after a failure. */
    String state() {
        Shell.Result result = systemctl("show", "--property=SubState", "--value", name);
        return isPresent() && result.ok() ? result.output() : "dead";
    }

    boolean startsAtBoot() {
        return isPresent() && systemctl("is-enabled", name).ok() && lingers();
    }

    /** Does something to the service, such as {@code start}. */
    void order(String verb) {
        require(systemctl(verb, name));
    }

    static void reload() {
        require(systemctl("daemon-reload"));
    }

    /** A command about the service, for people to type. */
    String command(String program, String word) {
        return program + (isRoot() ? " " : " --user ") + word + " " + name;
    }

    private static void require(Shell.Result result) {
        if (!result.ok()) {
            throw new CommandException("systemctl failed: " + result.output());
        }
    }

    /** After {@code su} or {@code sudo -u}, the environment does not say where the user's systemd listens. */
    private static Shell.Result systemctl(String... words) {
        var command = new ArrayList<>(
                isRoot()
                        ? List.of("systemctl")
                        : List.of(
                                "env",
                                "XDG_RUNTIME_DIR=" + variable("XDG_RUNTIME_DIR").orElse("/run/user/" + uid()),
                                "systemctl",
                                "--user"));
        command.addAll(List.of(words));
        return Shell.run(command);
    }
}
