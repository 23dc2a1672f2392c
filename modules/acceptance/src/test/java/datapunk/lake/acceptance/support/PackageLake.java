package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.TestHome;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * One lake with the default settings for the classes of a package that run in this JVM, each with an account of its
 * own. It starts when the first of them asks for it. It stops when a class of another package begins, which JUnit
 * reports because this listener is registered in {@code META-INF/services}.
 *
 * <p>A class needs a lake of its own if it restarts the lake, changes its settings, acts as the administrator, or
 * reads the database or the data folder without naming its account.
 */
public final class PackageLake implements TestExecutionListener {
    private static String currentPackage = "";
    private static LakeUnderTest running;

    /** Creates an empty account on the lake. Closing the result leaves the lake running. */
    public static synchronized LakeUnderTest newAccount() {
        if (running == null) {
            running = LakeUnderTest.fresh(TestHome.ofThisJvm().resolve("lake-" + System.nanoTime()));
            TestHome.atEnd("lake", PackageLake::stop);
        }
        return new LakeUnderTest(running);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source) {
            enterPackage(source.getJavaClass().getPackageName());
        }
    }

    private static synchronized void enterPackage(String name) {
        if (!name.equals(currentPackage)) {
            stop();
            currentPackage = name;
        }
    }

    private static synchronized void stop() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
