import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;

/**
 * Converts the class files of one package of a jar to the format of Java 8, without changing their instructions.
 *
 * <p>picocli is compiled for Java 5, whose class files have no stack maps. Java 25 leaves such classes out of its
 * ahead-of-time cache, together with every class that implements one of their interfaces, so each command would load
 * and verify them again. Usage: {@code java UpgradeClassFiles.java lake.jar picocli}.
 */
@SuppressWarnings("DefaultPackage") // It is run as a source file.
final class UpgradeClassFiles {
    private static final ClassTransform TO_JAVA_8 = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element));

    private UpgradeClassFiles() {}

    public static void main(String[] args) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(args[0]));
                Stream<Path> files = Files.walk(jar.getPath(args[1]))) {
            var hierarchy = ClassHierarchyResolver.defaultResolver()
                    .orElse(ClassHierarchyResolver.ofResourceParsing(type -> open(jar, type)));
            var format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
            for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
                var original = format.parse(file);
                if (original.majorVersion() < ClassFile.JAVA_6_VERSION) {
                    FileTime modified = Files.getLastModifiedTime(file);
                    Files.write(file, format.transformClass(original, TO_JAVA_8));
                    Files.setLastModifiedTime(file, modified);
                }
            }
        }
    }

    private static InputStream open(FileSystem jar, ClassDesc type) {
        try {
            // The descriptor of a class looks like "Lpicocli/CommandLine;".
            return Files.newInputStream(jar.getPath(type.descriptorString().replaceFirst("^L(.*);$", "$1.class")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
