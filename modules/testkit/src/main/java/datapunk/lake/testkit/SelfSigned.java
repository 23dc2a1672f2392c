package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** PEM files of a certificate that {@code openssl} has made, as a person would. It is good for 90 days. */
public record SelfSigned(Path certificate, Path key) {
    /** Writes an ECDSA certificate for a name and 127.0.0.1 into a folder, over the one that is there. */
    public static SelfSigned write(Path folder, String name) {
        return write(folder, name, "ec -pkeyopt ec_paramgen_curve:P-256");
    }

    /** The same with another key. @param kind such as {@code rsa:2048} */
    public static SelfSigned write(Path folder, String name, String kind) {
        var made = new SelfSigned(folder.resolve("fullchain.pem"), folder.resolve("privkey.pem"));
        String words =
                "openssl req -x509 -nodes -days 90 -newkey %s -subj /CN=%s -addext subjectAltName=DNS:%2$s,IP:127.0.0.1";
        var command = new ArrayList<>(List.of(words.formatted(kind, name).split(" ")));
        command.addAll(List.of("-out", made.certificate.toString(), "-keyout", made.key.toString()));
        Shell.Result result = Shell.run(command);
        assertTrue(result.ok(), result::output);
        return made;
    }

    /** For a client that trusts what the file holds now, and nothing else. */
    public SSLContext trust() throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "lake", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        var context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }
}
