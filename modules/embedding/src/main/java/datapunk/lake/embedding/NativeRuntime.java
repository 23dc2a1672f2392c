package datapunk.lake.embedding;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** Starts ONNX Runtime and the tokenizer library once per process, with telemetry off. */
final class NativeRuntime {
    private static final String NAME = "lake";
    /** Errors arrive as exceptions; the native logger would repeat them on the console. */
    private static final OrtLoggingLevel LOG_LEVEL = OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL;

    private static @Nullable OrtEnvironment environment;

    private NativeRuntime() {}

    /** Throws {@link ModelException} if native code cannot run here. */
    static synchronized OrtEnvironment start(Path dataFolder) {
        Platform platform = Platform.current();
        if (environment == null) {
            // DJL's telemetry is not in the jar. These switches cover a class path that has it.
            System.setProperty("ai.djl.offline", "true");
            System.setProperty("OPT_OUT_TRACKING", "true");
            NativeLibraries.load(platform, dataFolder);
            environment = createEnvironment();
        }
        return environment;
    }

    /** Returns freed memory to the system. glibc would keep that of each model that was ever loaded. */
    static void trimMemory() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            new Object[0],
                            new String[0]);
        } catch (JMException _) {
            // This Java cannot do it.
        }
    }

    private static OrtEnvironment createEnvironment() {
        System.setProperty("onnxruntime.native.onnxruntime.skip", "true");
        System.setProperty("onnxruntime.native.onnxruntime4j_jni.skip", "true");
        try {
            OrtEnvironment created = OrtEnvironment.getEnvironment(LOG_LEVEL, NAME);
            created.setTelemetry(false);
            keepEnvironmentDuringShutdown();
            // The binding creates this empty folder and deletes it only on a normal exit.
            Files.deleteIfExists((Path) bindingField("tempDirectory"));
            return created;
        } catch (OrtException | IOException | ReflectiveOperationException | IllegalStateException | LinkageError e) {
            throw new ModelException(
                    "Cannot start ONNX Runtime: " + Messages.reason(e) + ". Check that the temporary folder "
                            + System.getProperty("java.io.tmpdir") + " is writable, and restart the lake.",
                    e);
        }
    }

    /**
     * The binding's shutdown hook releases the native environment while other threads may still use it, which would
     * crash the JVM. The environment is reference-counted, so a second reference keeps it alive.
     */
    private static void keepEnvironmentDuringShutdown() throws ReflectiveOperationException {
        Method create = OrtEnvironment.class.getDeclaredMethod("createHandle", long.class, int.class, String.class);
        create.setAccessible(true);
        create.invoke(null, bindingField("ortApiHandle"), LOG_LEVEL.getValue(), NAME);
    }

    private static Object bindingField(String name) throws ReflectiveOperationException {
        Field field = Class.forName("ai.onnxruntime.OnnxRuntime").getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }
}
