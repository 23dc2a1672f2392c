/** The lake as a client of another broker. All of it runs on one event loop. */
@NullMarked
package datapunk.lake.mqtt.client;

import org.jspecify.annotations.NullMarked;
