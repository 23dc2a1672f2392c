package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * The account that PostgreSQL runs under, because it refuses to run as root. {@code prefix} is put before its command.
 * If the lake does not run as root, it is the lake's own account. Otherwise it is the owner of the data, if that is not
 * root; else an unmapped user namespace, in which files stay root's and no account is needed; else the account
 * `postgres`, which then becomes the owner of the folder.
 */
public record OsAccount(String how, List<String> prefix) {
    private static final String POSTGRES = "postgres";
    private static final int FOLDERS_ABOVE = 2;

    /** Chooses the account for a server folder and gives it access to the folder. */
    public static OsAccount of(Path folder, Path data) throws IOException {
        if (uid(Path.of("/proc/self"), System.getProperty("user.name").equals("root") ? 0 : 1) != 0) {
            return new OsAccount("self", List.of());
        }
        int owner = Files.exists(data) ? uid(data, 0) : 0;
        if (owner != 0) {
            int group = (Integer) Files.getAttribute(data, "unix:gid");
            return setpriv("owner", Integer.toString(owner), Integer.toString(group), folder);
        }
        if (hasNamespaces()) {
            return new OsAccount("namespace", List.of("unshare", "-U", "--"));
        }
        return postgresAccount(folder);
    }

    /** Whether root can run a server in a user namespace, where it cannot enter the private folders of others. */
    public static boolean hasNamespaces() {
        return Shell.run("unshare", "-U", "true").ok();
    }

    /** The command to run a program under this account. */
    public List<String> command(Path program, String... arguments) {
        var whole = new ArrayList<>(prefix);
        whole.add(program.toString());
        whole.addAll(List.of(arguments));
        return whole;
    }

    /** Makes the account the owner of a file. */
    void give(Path file) {
        if (how.equals("account")) {
            Shell.run("chown", POSTGRES + ":" + POSTGRES, file.toString());
        } else if (how.equals("owner")) {
            Shell.run("chown", "--reference=" + file.getParent(), file.toString());
        }
    }

    static OsAccount postgresAccount(Path folder) {
        if (!Shell.run("id", POSTGRES).ok()) {
            throw new ServerException(
                    "PostgreSQL cannot run as root, user namespaces are disabled, and there is no `postgres`"
                            + " user.",
                    "adduser --system --group postgres");
        }
        Shell.Result given = Shell.run("chown", "-R", POSTGRES + ":" + POSTGRES, folder.toString());
        if (!given.ok()) {
            throw new ServerException("Cannot change the owner of " + folder + " to `postgres`: " + given.output());
        }
        return setpriv("account", POSTGRES, POSTGRES, folder);
    }

    private static OsAccount setpriv(String how, String user, String group, Path folder) {
        var prefix = List.of("setpriv", "--reuid=" + user, "--regid=" + group, "--clear-groups", "--");
        var account = new OsAccount(how, prefix);
        letPass(folder, group);
        if (!Shell.run(account.command(Path.of("/usr/bin/test"), "-w", folder.toString()))
                .ok()) {
            throw new ServerException("PostgreSQL must run as the user " + user + ", who cannot write to " + folder
                    + ". Set LAKE_DATA to a folder that this user can access, such as /var/lib/lake.");
        }
        return account;
    }

    /**
     * Lets a group pass through the two private folders around a server folder, which are those of the lake: mode 0710
     * instead of 0700. The group cannot list them, and everybody else stays outside.
     */
    private static void letPass(Path folder, String group) {
        Path above = folder.toAbsolutePath().getParent();
        for (int i = 0; i < FOLDERS_ABOVE && above != null; i++) {
            if (isPrivate(above)) {
                Shell.run("chgrp", group, above.toString());
                Shell.run("chmod", "0710", above.toString());
            }
            above = above.getParent();
        }
    }

    private static boolean isPrivate(Path folder) {
        try {
            return Files.getPosixFilePermissions(folder).equals(PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            return false;
        }
    }

    private static int uid(Path path, int fallback) throws IOException {
        return Files.exists(path) ? (Integer) Files.getAttribute(path, "unix:uid") : fallback;
    }
}
