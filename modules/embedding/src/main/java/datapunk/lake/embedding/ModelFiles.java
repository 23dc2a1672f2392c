package datapunk.lake.embedding;

import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The files of one model, in the jar or in a folder. */
sealed interface ModelFiles {
    String MANIFEST = "manifest.json";

    /** Where a file is, for messages. */
    String location(String name);

    InputStream open(String name) throws IOException;

    long size(String name) throws IOException;

    /** Throws {@link ModelException} if a file is missing or too large to load. */
    default void require(String name) {
        try {
            if (size(name) > Integer.MAX_VALUE - 8) {
                throw new ModelException(location(name) + " is larger than 2 GB. Use a smaller model.", null);
            }
        } catch (IOException e) {
            throw new ModelException(
                    "Cannot read " + location(name) + ": " + Messages.reason(e)
                            + ". A model needs an ONNX file, tokenizer.json and manifest.json.",
                    e);
        }
    }

    /** Reads a file into memory outside the heap, and checks its hash. */
    default ByteBuffer read(Manifest.HashedFile file, Arena arena) {
        String name = file.name();
        require(name);
        try (InputStream in = open(name)) {
            ByteBuffer bytes = arena.allocate(size(name)).asByteBuffer();
            byte[] chunk = new byte[1 << 16];
            var hash = new Sha256();
            int count;
            while ((count = in.readNBytes(chunk, 0, Math.min(chunk.length, bytes.remaining()))) > 0) {
                bytes.put(chunk, 0, count);
                hash.add(chunk, count);
            }
            bytes.flip();
            String actual = hash.hex();
            if (!actual.equals(file.sha256())) {
                throw new ModelException(
                        location(name) + " has the SHA-256 " + actual + ", but its manifest says " + file.sha256()
                                + ". Download the file again, or correct the manifest.",
                        null);
            }
            return bytes;
        } catch (IOException e) {
            throw new ModelException("Cannot read " + location(name) + ": " + Messages.reason(e) + ".", e);
        }
    }

    /** A model that the user has added. */
    record Folder(Path folder) implements ModelFiles {
        @Override
        public String location(String name) {
            return folder.resolve(name).toString();
        }

        @Override
        public InputStream open(String name) throws IOException {
            return Files.newInputStream(folder.resolve(name));
        }

        @Override
        public long size(String name) throws IOException {
            Path file = folder.resolve(name);
            long size = Files.size(file);
            if (!Files.isRegularFile(file)) {
                throw new IOException("it is not a regular file");
            }
            return size;
        }
    }

    /** The model in the jar. */
    record Bundled() implements ModelFiles {
        @Override
        public String location(String name) {
            return name + " in the jar";
        }

        @Override
        public InputStream open(String name) throws IOException {
            return connect(name).getInputStream();
        }

        @Override
        public long size(String name) throws IOException {
            return connect(name).getContentLengthLong();
        }

        private static URLConnection connect(String name) throws IOException {
            URL resource = Bundled.class.getResource(name.equals(MANIFEST) ? name : "/" + name);
            if (resource == null) {
                throw new NoSuchFileException(name);
            }
            return resource.openConnection();
        }
    }
}
