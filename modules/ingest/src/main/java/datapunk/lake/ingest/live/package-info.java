/** From the message of a device to its commit: the stages of an import, and one commit for many messages. */
@NullMarked
package datapunk.lake.ingest.live;

import org.jspecify.annotations.NullMarked;
