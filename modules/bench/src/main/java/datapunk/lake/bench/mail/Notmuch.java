package datapunk.lake.bench.mail;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs notmuch with a configuration, a database and a home folder of its own, so it never touches the user's. */
public final class Notmuch {
    private Notmuch() {}

    /** Returns the seconds that {@code notmuch new} takes for the maildir, and fails unless it has every email. */
    public static double timeIndexing(MailCopies emails, Path folder) throws IOException {
        Path home = Files.createDirectory(folder.resolve("notmuch"));
        Files.writeString(
                home.resolve("config"), "[database]\npath=" + home + "\nmail_root=" + emails.maildir() + "\n");
        long start = System.nanoTime();
        run(home, "new");
        double seconds = (System.nanoTime() - start) / 1e9;
        String count = run(home, "count");
        if (!count.equals(Integer.toString(emails.count()))) {
            throw new IOException("notmuch has " + count + " of " + emails.count() + " emails.");
        }
        return seconds;
    }

    private static String run(Path home, String command) throws IOException {
        Shell.Result result = Shell.run(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "HOME=" + home,
                "NOTMUCH_CONFIG=" + home.resolve("config"),
                "notmuch",
                command);
        if (!result.ok()) {
            throw new IOException("notmuch " + command + " has failed: " + result.output());
        }
        return result.output();
    }
}
