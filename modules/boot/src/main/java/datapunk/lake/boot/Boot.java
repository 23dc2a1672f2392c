package datapunk.lake.boot;

import java.lang.reflect.InvocationTargetException;
import java.util.Objects;

/** Starts the program, or explains that this Java is too old for it. */
public final class Boot {
    private static final int REQUIRED_JAVA = 25;

    private Boot() {}

    /** Passes the arguments to the program, which it loads by name because an old Java cannot link to it. */
    public static void main(String[] args) throws Throwable {
        int version = majorVersion(System.getProperty("java.specification.version"));
        if (version < REQUIRED_JAVA) {
            System.err.println("Datapunk Lake needs Java " + REQUIRED_JAVA + " or newer. This is Java " + version
                    + " in " + System.getProperty("java.home") + ".");
            System.err.println("Install a newer Java with your package manager or from https://adoptium.net.");
            System.exit(1);
        }
        try {
            Class.forName("datapunk.lake.app.Main")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Java 8 calls itself 1.8. */
    static int majorVersion(String specification) {
        return Integer.parseInt(specification.replaceFirst("^1\\.", ""));
    }
}
