package datapunk.lake.app.run;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The umask of this process. With 0077, whatever any module or child process creates is readable only for its owner.
 * Java has no method for it, so this calls the C function.
 */
final class Umask {
    private static final int OWNER_ONLY = 0077;
    private static final Path STATUS = Path.of("/proc/self/status");

    private Umask() {}

    /** Sets it to 0077, unless `./lake` has done so already, because the first call of a C function takes 0.2 s. */
    static void ownerOnly() {
        if (!isOwnerOnly()) {
            set();
        }
    }

    private static boolean isOwnerOnly() {
        try {
            return Files.exists(STATUS) && Files.readString(STATUS).contains("\nUmask:\t0077\n");
        } catch (IOException e) {
            return false;
        }
    }

    private static void set() {
        Linker linker = Linker.nativeLinker();
        linker.defaultLookup().find("umask").ifPresent(address -> {
            var signature = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
            try {
                int before = (int) linker.downcallHandle(address, signature).invokeExact(OWNER_ONLY);
                Logger.getLogger(Umask.class.getName())
                        .log(Level.FINE, () -> "event=umask before=" + Integer.toOctalString(before));
            } catch (Throwable e) {
                throw new IllegalStateException("Cannot set the umask.", e);
            }
        });
    }
}
