package datapunk.lake.app.client;

import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.edge.Certificate;
import datapunk.lake.model.program.CommandName;
import java.time.Duration;
import java.util.Optional;

/**
 * A link to the map. Unless the lake is open, it has a code that signs one browser in. The code is in the fragment, which
 * browsers send to no server.
 *
 * @param url the whole link
 * @param validity how long the code works, if there is one
 * @param process serves it
 */
public record MapLink(String url, Optional<Duration> validity, RunningProcess process) {

    /** A link with this code. */
    public static MapLink of(RunningProcess process, String code, Duration validity) {
        return new MapLink(process.address() + "/#code=" + code, Optional.of(validity), process);
    }

    /** A link without a code, for a lake that is open. */
    public static MapLink open(RunningProcess process) {
        return new MapLink(process.address().toString(), Optional.empty(), process);
    }

    /** A new link to a running lake. */
    public static MapLink ask(RunningProcess process, LakeClient lake) {
        if (process.open()) {
            return open(process);
        }
        var made = lake.createCode();
        return of(process, made.getString("code"), Duration.ofSeconds(made.getLong("seconds")));
    }

    /** Prints the link, and as a QR code if a phone can open it. */
    public void print(Terminal out) {
        out.say("");
        out.say("  Your map: " + url);
        validity.ifPresent(time -> out.say("  The link signs in one browser and expires in " + text(time)
                + ". Get a new one with: " + CommandName.with("link")));
        process.findLocalAddress()
                .ifPresent(local -> out.say("  On this computer: " + local + url.substring(url.indexOf("/#"))));
        readFingerprint().ifPresent(fingerprint -> explainWarning(fingerprint, out));
        if (process.inNetwork()) {
            out.say("");
            out.qrCode(url);
        }
    }

    /** The SHA-256 of the certificate, if the lake has made it. */
    public Optional<String> readFingerprint() {
        return process.ownCertificate().map(Certificate::readFingerprint);
    }

    private static void explainWarning(String fingerprint, Terminal out) {
        out.say("");
        out.say("  The lake encrypts this link with a certificate that it has made itself, so each browser warns once");
        out.say("  that the connection is not private. Go on only if its certificate has this SHA-256 fingerprint:");
        out.say("    " + fingerprint);
    }

    private static String text(Duration time) {
        return time.toHours() > 0 ? time.toHours() + " hours" : time.toMinutes() + " minutes";
    }
}
