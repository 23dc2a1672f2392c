package datapunk.lake.embedding;

import java.util.List;
import java.util.Locale;

/** The platforms whose native libraries are in the jar. The shade filters in the POM of {@code app} must agree. */
enum Platform {
    LINUX_X64("linux-x64", "linux-x86_64", ".so"),
    LINUX_ARM("linux-aarch64", "linux-aarch64", ".so"),
    MACOS_ARM("osx-aarch64", "osx-aarch64", ".dylib");

    private final String code;
    private final String tokenizersFolder;
    private final String suffix;

    Platform(String code, String tokenizersFolder, String suffix) {
        this.code = code;
        this.tokenizersFolder = tokenizersFolder;
        this.suffix = suffix;
    }

    /** Throws {@link ModelException} on an unsupported platform. */
    static Platform current() {
        String os = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).replace("mac os x", "osx");
        String processor = System.getProperty("os.arch", "").replaceFirst("^(amd64|x86_64)$", "x64");
        String code = System.getProperty(EmbeddingModels.PLATFORM_PROPERTY, os + "-" + processor);
        for (Platform platform : values()) {
            if (platform.code.equals(code)) {
                return platform;
            }
        }
        throw new ModelException(
                "Search by meaning is not supported on " + Messages.quote(code)
                        + ". It needs Linux on x86-64 or 64-bit Arm, or macOS on Apple silicon.",
                null);
    }

    /** The resource names of the libraries, each after those that it links to. */
    List<String> libraries() {
        return List.of(
                "/ai/onnxruntime/native/" + code + "/libonnxruntime" + suffix,
                "/ai/onnxruntime/native/" + code + "/libonnxruntime4j_jni" + suffix,
                "/native/lib/" + tokenizersFolder + "/cpu/libtokenizers" + suffix);
    }
}
