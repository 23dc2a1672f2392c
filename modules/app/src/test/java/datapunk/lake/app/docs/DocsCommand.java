package datapunk.lake.app.docs;

import datapunk.lake.app.SourceFiles;
import java.util.List;

/** {@code ./lake docs build} and {@code ./lake docs check}. */
public final class DocsCommand {
    private DocsCommand() {}

    /** Takes {@code build} or {@code check}. Exits with 1 if there is a problem. */
    public static void main(String[] args) throws Exception {
        var docs = new Docs(SourceFiles.MODULES.getParent(), GeneratedPages.all());
        List<String> problems = args[0].equals("build") ? docs.build(System.out::println) : docs.check();
        problems.forEach(System.err::println);
        System.out.println(problems.isEmpty() ? "The documentation is up to date." : "Problems: " + problems.size());
        System.exit(problems.isEmpty() ? 0 : 1);
    }
}
