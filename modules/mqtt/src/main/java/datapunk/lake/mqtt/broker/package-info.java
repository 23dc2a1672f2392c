/** The broker, to which devices connect with their keys. All of it runs on one event loop. */
@NullMarked
package datapunk.lake.mqtt.broker;

import org.jspecify.annotations.NullMarked;
