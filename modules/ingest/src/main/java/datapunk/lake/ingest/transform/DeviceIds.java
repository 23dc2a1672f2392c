package datapunk.lake.ingest.transform;

import datapunk.lake.model.Fix;
import datapunk.lake.model.hash.KnownDevice;
import org.jspecify.annotations.Nullable;

/** The ids of devices by their tags. The last one is remembered, because neighbours mostly share it. */
final class DeviceIds {
    private @Nullable String lastTag;
    private long last = Fix.NO_DEVICE;

    /** The id of a device, {@link Fix#NO_DEVICE} when there is no tag. */
    long of(@Nullable String tag) {
        if (tag == null || tag.isEmpty()) {
            return Fix.NO_DEVICE;
        }
        if (!tag.equals(lastTag)) {
            lastTag = tag;
            last = KnownDevice.id(tag);
        }
        return last;
    }
}
