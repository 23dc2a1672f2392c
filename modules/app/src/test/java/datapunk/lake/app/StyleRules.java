package datapunk.lake.app;

import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnionTypeTree;
import com.sun.source.util.TreePathScanner;
import datapunk.lake.app.SourceFiles.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;

/** Style rules that need the source; each returns the violations. */
final class StyleRules {
    private static final int METHOD_LINES = 60;
    private static final int CONSTRUCTOR_ARGUMENTS = 5;
    private static final Set<String> BROAD = Set.of("Exception", "Throwable", "RuntimeException", "Error");
    /** As a whole string, the last marker is the code of ISO 4217 for "no currency". */
    private static final Pattern UNFINISHED = Pattern.compile("\\b(TODO|FIXME|XXX)\\b(?!(?<=\"X{3})\")");

    /** Classes that may catch every exception, and why. */
    private static final Map<String, String> MAY_CATCH_ALL = Map.ofEntries(
            Map.entry(
                    "app/run/RunningLake.java",
                    "stops what has started when a module fails to start, and all modules at the end"),
            Map.entry("app/run/Umask.java", "Java declares that a C function may throw anything"),
            Map.entry("bus/Bus.java", "turns what a handler throws into a fault"),
            Map.entry("formats/crash/CrashGuard.java", "whatever a reader throws must cost only its item"),
            Map.entry("edge/PemPair.java", "Vert.x declares that reading a key may throw anything"),
            Map.entry("embedding/Tokenizer.java", "the native library throws plain RuntimeExceptions at invalid files"),
            Map.entry(
                    "formats/archive/UnpackGuard.java",
                    "the library for archives throws unchecked exceptions at damaged bytes"),
            Map.entry(
                    "formats/xml/XmlCursor.java", "the parser of the JDK throws unchecked exceptions at damaged bytes"),
            Map.entry(
                    "ingest/job/ImportJob.java",
                    "a mistake in a reader is damage of one file; a failed run ends as failed, once"),
            Map.entry("media/MediaVerticle.java", "hands what a task throws to whoever waits for it"),
            Map.entry("media/source/FileCache.java", "deletes a half-written file, whatever has failed"),
            Map.entry("media/work/AccountLanes.java", "an account that fails must not hinder the others"),
            Map.entry("media/work/ImportScan.java", "a file that breaks its reader must not hinder the others"),
            Map.entry("pg/job/Job.java", "a round that fails is reported and repeated"),
            Map.entry("search/JobQueue.java", "hands what a task throws to whoever waits for it"),
            Map.entry("search/index/IndexFolder.java", "Lucene throws unchecked exceptions at damaged bytes"),
            Map.entry("store/consumer/Consumers.java", "a consumer that fails must not hinder the others"),
            Map.entry("store/live/Fold.java", "what one device has sent must not hinder the others"),
            Map.entry("store/throttle/SqlThreads.java", "hands what a task throws to whoever waits for it"),
            Map.entry(
                    "testkit/TestHome.java", "stops every server at the end of the tests, whatever one of them does"));

    /** Packages and classes that may write to the terminal. */
    private static final Set<String> MAY_PRINT =
            Set.of("/lake/boot/", "/app/cli/", "/app/output/Terminal.java", "/lake/bench/");

    private StyleRules() {}

    /** Public types without a doc comment. */
    static List<String> unexplainedTypes(Source source) {
        var found = new ArrayList<String>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitClass(ClassTree type, Void nothing) {
                boolean open = type.getModifiers().getFlags().contains(Modifier.PUBLIC);
                if (open && source.comment(getCurrentPath()).isEmpty()) {
                    found.add(source.at(type) + " " + type.getSimpleName());
                }
                return super.visitClass(type, nothing);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** Packages whose {@code package-info} does not say what they are. */
    static List<String> unexplainedPackages(Source source) {
        boolean info = source.name().endsWith("package-info.java");
        return info && !source.text().contains("/**") ? List.of(source.name()) : List.of();
    }

    /** Methods that are too long. */
    static List<String> longMethods(Source source) {
        var found = new ArrayList<String>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void nothing) {
                if (source.lines(method) > METHOD_LINES) {
                    found.add(source.at(method) + " " + method.getName() + " " + source.lines(method));
                }
                return super.visitMethod(method, nothing);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** Constructors with too many parameters. */
    static List<String> wideConstructors(Source source) {
        var found = new ArrayList<String>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void nothing) {
                boolean ofClass = getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.CLASS;
                boolean open = !method.getModifiers().getFlags().contains(Modifier.PRIVATE);
                boolean constructor = method.getName().contentEquals("<init>");
                if (constructor && ofClass && open && method.getParameters().size() > CONSTRUCTOR_ARGUMENTS) {
                    found.add(source.at(method) + " " + method.getParameters().size());
                }
                return super.visitMethod(method, nothing);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** Code that catches every exception without permission. */
    static List<String> catchesOfAll(Source source) {
        var found = new ArrayList<String>();
        if (MAY_CATCH_ALL.keySet().stream().anyMatch(source.name()::endsWith)) {
            return found;
        }
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitCatch(CatchTree caught, Void nothing) {
                Tree type = caught.getParameter().getType();
                List<? extends Tree> types =
                        type instanceof UnionTypeTree union ? union.getTypeAlternatives() : List.of(type);
                if (types.stream().anyMatch(t -> BROAD.contains(t.toString()))) {
                    found.add(source.at(caught) + " " + type);
                }
                return super.visitCatch(caught, nothing);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** Code that writes to the terminal without permission. */
    static List<String> printing(Source source) {
        boolean may = MAY_PRINT.stream().anyMatch(source.name()::contains);
        return may ? List.of() : mentions(source, Set.of("System.out", "System.err"));
    }

    /** Code that waits by sleeping or prints stack traces. */
    static List<String> sleeping(Source source) {
        return mentions(source, Set.of("Thread.sleep", "e.printStackTrace"));
    }

    private static List<String> mentions(Source source, Set<String> members) {
        var found = new ArrayList<String>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void visitMemberSelect(MemberSelectTree member, Void nothing) {
                if (members.contains(member.toString())) {
                    found.add(source.at(member) + " " + member);
                }
                return super.visitMemberSelect(member, nothing);
            }
        }.scan(source.unit(), null);
        return found;
    }

    /** Comments that postpone work. */
    static List<String> unfinished(Source source) {
        return UNFINISHED.matcher(source.text()).find() ? List.of(source.name()) : List.of();
    }
}
