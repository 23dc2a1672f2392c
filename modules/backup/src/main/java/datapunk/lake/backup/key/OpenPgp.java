package datapunk.lake.backup.key;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.bcpg.UnsupportedPacketVersionException;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPEncryptedDataList;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.PGPPBEEncryptedData;
import org.bouncycastle.openpgp.jcajce.JcaPGPObjectFactory;
import org.bouncycastle.openpgp.operator.PGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.jcajce.JcaPGPDigestCalculatorProviderBuilder;
import org.bouncycastle.openpgp.operator.jcajce.JcePBEDataDecryptorFactoryBuilder;
import org.bouncycastle.openpgp.operator.jcajce.JcePBEKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.jcajce.JcePGPDataEncryptorBuilder;

/**
 * OpenPGP messages with the recovery key as their passphrase: AES-256 with integrity protection, which every GnuPG reads.
 * The ciphers are those of the JDK, which uses the processor's AES and SHA instructions.
 */
final class OpenPgp {
    /** Packets stay in the processor's cache while they are hashed and encrypted. */
    private static final int PACKET_BYTES = 1 << 14;

    private static final int BUFFER_BYTES = 1 << 18;

    /** The fewest rounds. Stretching protects weak passwords, and the key has 160 random bits. */
    private static final int S2K_COUNT = 0;

    private static final SecureRandom RANDOM = new SecureRandom();

    private OpenPgp() {}

    /** Closing the result finishes the message and closes {@code target}. */
    static OutputStream encrypt(OutputStream target, RecoveryKey key) throws IOException {
        try {
            var generator =
                    new PGPEncryptedDataGenerator(new JcePGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256)
                            .setWithIntegrityPacket(true)
                            .setSecureRandom(RANDOM));
            generator.addMethod(new JcePBEKeyEncryptionMethodGenerator(
                            key.text().toCharArray(), digests().get(HashAlgorithmTags.SHA256), S2K_COUNT)
                    .setSecureRandom(RANDOM));
            var buffered = new BufferedOutputStream(target, BUFFER_BYTES);
            OutputStream encrypted = generator.open(buffered, new byte[PACKET_BYTES]);
            OutputStream literal = new PGPLiteralDataGenerator()
                    .open(encrypted, PGPLiteralData.BINARY, "", Date.from(Instant.EPOCH), new byte[PACKET_BYTES]);
            return new FilterOutputStream(literal) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length);
                }

                @Override
                public void close() throws IOException {
                    try (buffered;
                            encrypted) {
                        literal.close();
                    }
                }
            };
        } catch (PGPException e) {
            throw new IllegalStateException("every Java has AES and SHA-256", e);
        }
    }

    /** The result fails at its end, at the latest, if the message was changed. Closing it closes {@code source}. */
    static InputStream decrypt(InputStream source, RecoveryKey key) throws IOException {
        try {
            if (new JcaPGPObjectFactory(new BufferedInputStream(source, BUFFER_BYTES)).nextObject()
                            instanceof PGPEncryptedDataList list
                    && list.size() == 1
                    && list.get(0) instanceof PGPPBEEncryptedData message
                    && message.isIntegrityProtected()) {
                InputStream clear = message.getDataStream(new JcePBEDataDecryptorFactoryBuilder(digests())
                        .build(key.text().toCharArray()));
                if (new JcaPGPObjectFactory(clear).nextObject() instanceof PGPLiteralData literal) {
                    return new Checked(literal.getInputStream(), message, source);
                }
            }
            throw new PGPException("not a message of the lake");
        } catch (PGPException
                | UnsupportedPacketVersionException
                | IllegalArgumentException
                | IllegalStateException
                | IndexOutOfBoundsException
                | ClassCastException e) {
            throw new IOException("it cannot be decrypted", e);
        }
    }

    private static PGPDigestCalculatorProvider digests() throws PGPException {
        return new JcaPGPDigestCalculatorProviderBuilder().build();
    }

    /** Checks the integrity of a message when its content has been read. */
    private static final class Checked extends InputStream {
        private final InputStream content;
        private final PGPPBEEncryptedData message;
        private final InputStream source;
        private boolean isVerified;

        Checked(InputStream content, PGPPBEEncryptedData message, InputStream source) {
            this.content = content;
            this.message = message;
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                int count = isVerified ? -1 : content.read(target, offset, length);
                if (count < 0 && !isVerified) {
                    isVerified = message.verify();
                    if (!isVerified) {
                        throw new PGPException("the integrity check failed");
                    }
                }
                return count;
            } catch (PGPException e) {
                throw new IOException("it was changed after it was encrypted", e);
            }
        }

        @Override
        public void close() throws IOException {
            source.close();
        }
    }
}
