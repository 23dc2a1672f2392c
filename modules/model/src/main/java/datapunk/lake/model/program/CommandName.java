package datapunk.lake.model.program;

import java.util.function.UnaryOperator;

/** The command that runs this program, for hints in messages: {@code ./lake} or {@code java -jar lake.jar}. */
public final class CommandName {
    /** The system property that holds the command. The launcher or the jar's entry point sets it. */
    public static final String PROPERTY = "lake.command";

    /** While it is bound, it completes the arguments of every hint, for example with the account to act for. */
    public static final ScopedValue<UnaryOperator<String>> COMPLETION = ScopedValue.newInstance();

    private CommandName() {}

    /** The command as the user typed it, followed by the arguments: {@code ./lake backup --list}. */
    public static String with(String arguments) {
        return typed() + " " + COMPLETION.orElse(UnaryOperator.identity()).apply(arguments);
    }

    /** The command as the user typed it. */
    public static String typed() {
        return System.getProperty(PROPERTY, "./lake");
    }

    /** The command without directory names, which visitors who are not signed in must not see. */
    public static String withoutDirectories() {
        String command = typed();
        if (command.contains(" -jar ")) {
            return "java -jar lake.jar";
        }
        return command.contains("/") ? "./lake" : command;
    }

    /** A path or other word, quoted for a POSIX shell where necessary. */
    public static String quoted(Object word) {
        String text = word.toString();
        return text.matches("[\\w./:=+@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
