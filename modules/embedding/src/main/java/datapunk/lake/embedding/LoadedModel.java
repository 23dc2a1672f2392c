package datapunk.lake.embedding;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A model's tokenizer and graph in native memory. It must not be used during or after {@link #close}. */
final class LoadedModel implements AutoCloseable {
    private final Tokenizer tokenizer;
    private final Encoder encoder;
    private final String location;
    private float @Nullable [] centre;

    private LoadedModel(Tokenizer tokenizer, Encoder encoder, String location) {
        this.tokenizer = tokenizer;
        this.encoder = encoder;
        this.location = location;
    }

    /** Throws {@link ModelException} if the runtime or a file cannot be loaded. */
    static LoadedModel load(Manifest manifest, ModelFiles files, Path dataFolder) {
        OrtEnvironment environment = NativeRuntime.start(dataFolder);
        if (manifest.isPublished()) {
            List.of(manifest.tokenizer(), manifest.model()).forEach(file -> requireIntact(files, file));
        }
        Tokenizer tokenizer = loadTokenizer(manifest, files);
        String location = files.location(manifest.model().name());
        LoadedModel model;
        try (Arena arena = Arena.ofConfined()) {
            Encoder encoder = manifest.isPublished() && location.endsWith(".safetensors")
                    ? Encoder.loadSafetensors(environment, Path.of(location), manifest, arena)
                    : new Encoder(environment, files.read(manifest.model(), arena), manifest, null);
            model = new LoadedModel(tokenizer, encoder, location);
        } catch (OrtException | IOException e) {
            tokenizer.close();
            throw new ModelException("Cannot load " + location + " as an ONNX model: " + Messages.reason(e) + ".", e);
        } catch (ModelException e) {
            tokenizer.close();
            throw e;
        }
        if (files instanceof ModelFiles.Folder) {
            model.prepare(manifest);
        }
        return model;
    }

    private static void requireIntact(ModelFiles files, Manifest.HashedFile file) {
        try {
            if (!new Sha256().add(Path.of(files.location(file.name()))).hex().equals(file.sha256())) {
                throw new IOException("it is damaged");
            }
        } catch (IOException e) {
            throw explainUnreadable(e);
        }
    }

    private static ModelException explainUnreadable(IOException failure) {
        return new ModelException(
                "Cannot read a file of the multilingual model: " + Messages.reason(failure) + ". "
                        + PublishedModel.adviseAdding(),
                failure);
    }

    /** Computes the centre, and finds a token limit that is too high at once rather than at the first long text. */
    private void prepare(Manifest manifest) {
        try {
            embed(List.of("a ".repeat(manifest.maxTokens())), false);
            if (manifest.isPublished()) {
                centre = run(manifest.centre(), false, mean -> mean);
            }
        } catch (ModelException e) {
            close();
            throw e;
        }
    }

    private static void addScaled(float[] sum, float[] vector, float factor) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += factor * vector[i];
        }
    }

    private static Tokenizer loadTokenizer(Manifest manifest, ModelFiles files) {
        byte[] json;
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer bytes = files.read(manifest.tokenizer(), arena);
            json = new byte[bytes.remaining()];
            bytes.get(json);
        }
        try {
            return new Tokenizer(new String(json, StandardCharsets.UTF_8), manifest.maxTokens());
        } catch (IllegalArgumentException e) {
            throw new ModelException(
                    "Cannot load " + files.location(manifest.tokenizer().name()) + " as a Hugging Face tokenizer: "
                            + Messages.reason(e) + ".",
                    e);
        }
    }

    /** Returns the direction from the centre to the mean of some texts. */
    float[] embed(List<String> texts, boolean condense) {
        return run(texts, condense, mean -> {
            if (centre != null) {
                addScaled(mean, centre, -1);
            }
            return Pooling.normalise(mean);
        });
    }

    private float[] run(List<String> texts, boolean condense, UnaryOperator<float[]> finish) {
        try {
            float[] mean = new float[encoder.getDimensions()];
            for (String text : texts) {
                addScaled(mean, encoder.encode(tokenizer.encode(text, condense)), 1f / texts.size());
            }
            return finish.apply(mean);
        } catch (IOException e) {
            throw explainUnreadable(e);
        } catch (OrtException | IllegalArgumentException e) {
            throw new ModelException(
                    "Cannot run " + location + ": " + Messages.reason(e)
                            + ". Check \"dimensions\" and \"max_tokens\" in the manifest, and that the tokenizer"
                            + " belongs to this model.",
                    e);
        }
    }

    @Override
    public void close() {
        tokenizer.close();
        try {
            encoder.close();
        } catch (OrtException | IOException e) {
            throw new ModelException("Cannot unload " + location + ": " + Messages.reason(e) + ".", e);
        }
    }
}
