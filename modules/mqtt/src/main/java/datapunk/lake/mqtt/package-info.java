/** MQTT: the broker of the lake, and its client for those who run a broker themselves. */
@NullMarked
package datapunk.lake.mqtt;

import org.jspecify.annotations.NullMarked;
