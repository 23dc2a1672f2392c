/** What broker and client both need of the bus: ordered acknowledgements, and the present list of devices. */
@NullMarked
package datapunk.lake.mqtt.flow;

import org.jspecify.annotations.NullMarked;
