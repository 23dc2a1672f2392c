package datapunk.lake.ingest.transform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Counts the characters that masking reads. It loads a copy of this package in which the methods of {@link Counted}
 * replace those of {@link String} and {@link Pattern}.
 */
final class MaskingSteps extends ClassLoader {
    private static final Set<String> REPLACED = Arrays.stream(Counted.class.getDeclaredMethods())
            .map(Method::getName)
            .collect(Collectors.toSet());
    private static final MaskingSteps LOADER = new MaskingSteps();
    private static long steps;

    private MaskingSteps() {
        super(MaskingSteps.class.getClassLoader());
    }

    /** Asserts that twice as many repetitions of a part take about twice the work, not four times. */
    static void assertLinear(String part) throws ReflectiveOperationException {
        String text = part.repeat(20_000 / part.length());
        long once = count(text);
        long twice = count(text + text);
        assertTrue(twice < 2.2 * once, () -> part + " takes " + once + " steps, and doubled " + twice);
        String large = text.repeat(50);
        assertEquals(SecretMask.text(text).equals(text), SecretMask.text(large).equals(large), part);
    }

    private static long count(String text) throws ReflectiveOperationException {
        Method mask = LOADER.loadClass(SecretMask.class.getName()).getDeclaredMethod("text", String.class);
        mask.setAccessible(true);
        steps = 0;
        assertEquals(SecretMask.text(text), mask.invoke(null, text));
        return steps;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(SecretMask.class.getPackageName())
                || name.equals(Counted.class.getName())
                || findLoadedClass(name) != null) {
            return super.loadClass(name, resolve);
        }
        try (var original = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] copy = ClassFile.of()
                    .transformClass(
                            ClassFile.of().parse(original.readAllBytes()),
                            ClassTransform.transformingMethodBodies(MaskingSteps::redirect));
            return defineClass(name, copy, 0, copy.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && call.owner().asInternalName().matches("java/lang/String|java/util/regex/Pattern")
                && REPLACED.contains(call.name().stringValue())) {
            code.invokestatic(
                    ClassDesc.of(Counted.class.getName()),
                    call.name().stringValue(),
                    call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
        } else {
            code.with(element);
        }
    }

    /** A {@link NoSuchMethodError} means that masking uses an overload that is missing here. */
    public static final class Counted {
        private Counted() {}

        public static char charAt(String text, int index) {
            steps++;
            return text.charAt(index);
        }

        public static int indexOf(String text, int sought) {
            return indexOf(text, sought, 0);
        }

        public static int indexOf(String text, int sought, int from) {
            return countSearch(text.indexOf(sought, from), from, text.length());
        }

        public static int indexOf(String text, int sought, int from, int to) {
            return countSearch(text.indexOf(sought, from, to), from, to);
        }

        public static int indexOf(String text, String sought) {
            return indexOf(text, sought, 0);
        }

        public static int indexOf(String text, String sought, int from) {
            return countSearch(text.indexOf(sought, from), from, text.length());
        }

        public static int indexOf(String text, String sought, int from, int to) {
            return countSearch(text.indexOf(sought, from, to), from, to);
        }

        public static String substring(String text, int from) {
            return substring(text, from, text.length());
        }

        public static String substring(String text, int from, int to) {
            steps += to - from;
            return text.substring(from, to);
        }

        public static Matcher matcher(Pattern pattern, CharSequence text) {
            return pattern.matcher(new CountedText(text.toString()));
        }

        private static int countSearch(int found, int from, int to) {
            steps += (found < 0 ? to : found) - from;
            return found;
        }
    }

    private record CountedText(String text) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            return Counted.charAt(text, index);
        }

        @Override
        public CharSequence subSequence(int from, int to) {
            return Counted.substring(text, from, to);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
