package datapunk.lake.media.source;

import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.objects.originals.OriginalKey;
import java.util.UUID;

/**
 * Guards the reading of one source against crashes. It names files as their import did, so that what has crashed the
 * import is skipped at once.
 *
 * @param stamp see {@link CrashGuard#identify}
 */
public record SourceGuard(CrashGuard guard, String stamp) {
    /** Guards the reading of this source. */
    public static SourceGuard of(CrashGuard guard, Source source) {
        return new SourceGuard(
                guard,
                source.key().isEmpty() ? source.bytes() + " " + source.modified() : OriginalKey.sha256(source.key()));
    }

    UUID identify(FormatReader reader, String path) {
        return CrashGuard.identify(reader, path, stamp);
    }
}
