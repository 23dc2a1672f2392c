package datapunk.lake.app.run;

import datapunk.lake.model.program.BuildCommit;
import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The version of the lake, read from its jar. */
public final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        // Scripts read the first two lines, so the commit comes last.
        return new String[] {
            "Datapunk Lake " + text(),
            "Java " + Runtime.version(),
            "Commit " + BuildCommit.read().orElse("unknown")
        };
    }

    /** The number only. */
    public static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("development");
    }
}
