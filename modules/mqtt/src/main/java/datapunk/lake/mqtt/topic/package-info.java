/** Topics, and what the lake publishes on them about its devices. */
@NullMarked
package datapunk.lake.mqtt.topic;

import org.jspecify.annotations.NullMarked;
