package datapunk.lake.app.patterns;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the regular expressions of compiled classes: literals, constants, and those within constant tables. */
final class UsedPatterns {
    private static final Set<String> ANCHORED = Set.of("matches", "lookingAt", "asMatchPredicate");
    private static final Set<String> SEARCHING = Set.of(
            "find",
            "results",
            "replaceAll",
            "replaceFirst",
            "split",
            "splitAsStream",
            "splitWithDelimiters",
            "asPredicate");
    private static final int MAX_DEPTH = 4;

    /** @param isSearched whether it is tried at each position of a text, and not only at the first */
    record Use(String owner, Pattern pattern, boolean isSearched) {}

    private final Map<String, Use> uses = new LinkedHashMap<>();
    private final Map<String, Use> tableEntries = new LinkedHashMap<>();

    private UsedPatterns() {}

    static List<Use> list(List<Path> classFolders, Predicate<String> isWanted)
            throws IOException, ReflectiveOperationException {
        var found = new UsedPatterns();
        for (Path folder : classFolders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(one -> one.toString().endsWith(".class"))
                        .sorted()
                        .toList()) {
                    byte[] bytes = Files.readAllBytes(file);
                    String owner = folder.relativize(file)
                            .toString()
                            .replace(".class", "")
                            .replace('/', '.');
                    if (isWanted.test(owner) && mayUsePatterns(bytes)) {
                        found.addClass(owner, ClassFile.of().parse(bytes));
                    }
                }
            }
        }
        found.tableEntries.forEach(found.uses::putIfAbsent);
        return List.copyOf(found.uses.values());
    }

    /** Saves parsing most classes. */
    private static boolean mayUsePatterns(byte[] classFile) {
        String names = new String(classFile, StandardCharsets.ISO_8859_1);
        return Stream.of("java/util/regex", "matches", "replaceAll", "replaceFirst", "split")
                .anyMatch(names::contains);
    }

    private void addClass(String owner, ClassModel model) throws ReflectiveOperationException {
        boolean compiles = false;
        boolean searches = false;
        for (MethodModel method : model.methods()) {
            List<Instruction> code = new ArrayList<>();
            for (CodeElement element :
                    method.code().map(body -> body.elementList()).orElse(List.of())) {
                if (element instanceof Instruction instruction) {
                    code.add(instruction);
                }
            }
            boolean usesConstant = false;
            for (int at = 0; at < code.size(); at++) {
                addUse(owner, code, at);
                String call = nameRegexCall(code.get(at));
                usesConstant |= isConstant(code.get(at));
                compiles |= call.equals("compile");
                searches |= SEARCHING.contains(call) && !usesConstant;
            }
        }
        for (Field field : compiles ? Class.forName(owner).getDeclaredFields() : new Field[0]) {
            if (Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                addTable(owner, field.get(null), searches, 0);
            }
        }
    }

    private void addUse(String owner, List<Instruction> code, int at) throws ReflectiveOperationException {
        switch (code.get(at)) {
            case FieldInstruction read
            when isConstant(read) -> {
                Field field = Class.forName(read.owner().asInternalName().replace('/', '.'))
                        .getDeclaredField(read.name().stringValue());
                field.setAccessible(true);
                add(uses, new Use(owner, (Pattern) field.get(null), isSearchedAfter(code, at)));
            }
            case InvokeInstruction call
            when call.owner().name().equalsString("java/lang/String") -> {
                String name = call.name().stringValue();
                if (name.equals("matches") || SEARCHING.contains(name)) {
                    findLiteral(code, at - call.typeSymbol().parameterCount())
                            .ifPresent(regex ->
                                    add(uses, new Use(owner, Pattern.compile(regex), SEARCHING.contains(name))));
                }
            }
            case InvokeInstruction call
            when nameRegexCall(call).equals("compile") && call.typeSymbol().parameterCount() == 1 ->
                findLiteral(code, at - 1)
                        .ifPresent(regex ->
                                add(tableEntries, new Use(owner, Pattern.compile(regex), isSearchedAfter(code, at))));
            default -> {}
        }
    }

    private static boolean isConstant(Instruction instruction) {
        return instruction instanceof FieldInstruction read
                && read.opcode() == Opcode.GETSTATIC
                && read.type().equalsString("Ljava/util/regex/Pattern;");
    }

    private void addTable(String owner, Object value, boolean isSearched, int depth) throws IllegalAccessException {
        List<Object> parts = new ArrayList<>();
        switch (value) {
            case null -> {}
            case Pattern pattern -> tableEntries.put(identify(pattern), new Use(owner, pattern, isSearched));
            case Collection<?> elements -> parts.addAll(elements);
            case Map<?, ?> map -> parts.addAll(map.entrySet());
            case Map.Entry<?, ?> entry ->
                Stream.of(entry.getKey(), entry.getValue()).forEach(parts::add);
            default -> {
                for (Field field : value.getClass().getName().startsWith("datapunk.")
                        ? value.getClass().getDeclaredFields()
                        : new Field[0]) {
                    if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                        parts.add(field.get(value));
                    }
                }
            }
        }
        for (Object part : depth < MAX_DEPTH ? parts : List.of()) {
            addTable(owner, part, isSearched, depth + 1);
        }
    }

    private static void add(Map<String, Use> known, Use use) {
        known.merge(identify(use.pattern()), use, (first, next) -> first.isSearched() ? first : next);
    }

    private static String identify(Pattern pattern) {
        return pattern.flags() + " " + pattern.pattern();
    }

    /** Goes by the next call that matches. A pattern that is only passed on may be searched for. */
    private static boolean isSearchedAfter(List<Instruction> code, int at) {
        return code.subList(at, code.size()).stream()
                .map(UsedPatterns::nameRegexCall)
                .filter(call -> ANCHORED.contains(call) || SEARCHING.contains(call))
                .findFirst()
                .map(SEARCHING::contains)
                .orElse(true);
    }

    private static String nameRegexCall(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                        && call.owner().asInternalName().startsWith("java/util/regex/")
                ? call.name().stringValue()
                : "";
    }

    private static Optional<String> findLiteral(List<Instruction> code, int at) {
        return code.get(at) instanceof ConstantInstruction load && load.constantValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }
}
