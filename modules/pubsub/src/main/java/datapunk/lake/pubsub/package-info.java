/** Google Pub/Sub as a source: the lake pulls one subscription. */
@NullMarked
package datapunk.lake.pubsub;

import org.jspecify.annotations.NullMarked;
