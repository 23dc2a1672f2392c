package datapunk.lake.acceptance.upgrading;

import datapunk.lake.app.cli.LakeCommand;
import datapunk.lake.app.config.Setting;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** What the program on the class path offers to other programs, as one line for each fact. */
public final class ProgramInterface {
    /** The types that docs/development/extending.md and docs/development/architecture.md tell people to build on. */
    private static final List<String> EXTENSION_POINTS = List.of(
            "formats.FormatReader",
            "formats.FormatDescription",
            "formats.Content",
            "formats.ContentHead",
            "formats.Sink",
            "formats.json.JsonOutline",
            "formats.xml.XmlRoot",
            "formats.csv.CsvHead",
            "model.Feed",
            "model.PositionRecord",
            "model.MeasurementRecord",
            "model.ItemRecord",
            "model.ItemRecord$Builder",
            "model.ObservationKind",
            "bus.store.Change",
            "bus.store.Scope",
            "bus.store.StoreApi",
            "store.consumer.DayConsumer");

    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(\\{.*})? \\S+");
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private ProgramInterface() {}

    /** Prints the facts of a release. Arguments: a file with its metrics, a JDBC URL, its settings file. */
    public static void main(String[] args) throws IOException, SQLException, ClassNotFoundException {
        try (Connection database = DriverManager.getConnection(args[1])) {
            of(Files.readString(Path.of(args[0])), database, Path.of(args[2])).forEach(System.out::println);
        }
    }

    /** All facts, given the text of {@code /metrics}, the database of a lake and the documented settings. */
    public static Set<String> of(String metrics, Connection database, Path settings)
            throws IOException, SQLException, ClassNotFoundException {
        Set<String> facts = new TreeSet<>();
        commands(new CommandLine(new LakeCommand()), facts);
        for (Setting setting : Setting.values()) {
            facts.add("setting " + setting.key() + "=" + setting.defaultValue());
            facts.add("variable " + setting.variable());
        }
        Files.readAllLines(settings).stream()
                .filter(line -> line.startsWith("#lake.cache."))
                .forEach(line -> facts.add("setting " + line.substring(1)));
        metrics.lines().forEach(line -> metric(line, facts));
        views(database, facts);
        for (String type : EXTENSION_POINTS) {
            members(Class.forName("datapunk.lake." + type), facts);
        }
        return facts;
    }

    private static void commands(CommandLine command, Set<String> facts) {
        var spec = command.getCommandSpec();
        String name = "command " + spec.qualifiedName();
        facts.add(name);
        spec.options()
                .forEach(option -> Stream.of(option.names()).forEach(flag -> {
                    String fact = name + " " + flag + argument(option);
                    facts.add(fact);
                    // A flag that can also be left undecided is typed in the same way.
                    facts.add(fact.replace(": Boolean ", ": boolean "));
                }));
        spec.positionalParameters().forEach(parameter -> {
            String fact = name + " #" + parameter.index() + argument(parameter);
            facts.add(fact);
            // An optional argument accepts every call that a required one does.
            facts.add(fact.replaceFirst(" 0\\.\\.1$", " 1 required"));
        });
        command.getSubcommands().values().forEach(sub -> commands(sub, facts));
    }

    private static String argument(ArgSpec argument) {
        return ": " + argument.type().getSimpleName() + " " + argument.arity()
                + (argument.required() ? " required" : "");
    }

    private static void metric(String line, Set<String> facts) {
        var sample = SAMPLE.matcher(line);
        if (line.startsWith("# TYPE ")) {
            facts.add("metric type " + line.substring("# TYPE ".length()));
        } else if (sample.matches()) {
            facts.add("metric " + sample.group(1));
            LABEL.matcher(line)
                    .results()
                    .forEach(label -> facts.add("metric " + sample.group(1) + " label " + label.group(1)));
        }
    }

    private static void views(Connection database, Set<String> facts) throws SQLException {
        try (var statement = database.createStatement();
                var rows = statement.executeQuery("""
                        select format('view %s column %s %s: %s', c.relname, a.attnum, a.attname, format_type(a.atttypid, null))
                        from pg_class c join pg_attribute a on a.attrelid = c.oid
                        where c.relkind = 'v' and c.relnamespace = 'public'::regnamespace
                          and not exists (select from pg_depend d where d.objid = c.oid and d.deptype = 'e')""")) {
            while (rows.next()) {
                facts.add(rows.getString(1));
            }
        }
    }

    private static void members(Class<?> type, Set<String> facts) {
        String name = "java " + type.getName() + " ";
        List<Executable> members = new ArrayList<>(List.of(type.getDeclaredMethods()));
        members.addAll(List.of(type.getDeclaredConstructors()));
        for (Executable member : members) {
            if ((member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0 && !member.isSynthetic()) {
                String head = member instanceof Method method
                        ? method.getReturnType().getSimpleName() + " " + method.getName()
                        : "new";
                facts.add(name
                        + head
                        + Stream.of(member.getParameterTypes())
                                .map(Class::getSimpleName)
                                .collect(Collectors.joining(", ", "(", ")")));
            }
        }
        Stream.of(type.getFields()).forEach(field -> facts.add(name + field.getName()));
        // As one fact, so that a further method which implementers would have to write is a change too.
        facts.add(name + "abstract "
                + Stream.of(type.getDeclaredMethods())
                        .filter(method -> Modifier.isAbstract(method.getModifiers()))
                        .map(Method::getName)
                        .sorted()
                        .toList());
    }
}
