/** Adds and manages the devices that send live, and tells how to set their apps up. */
@NullMarked
package datapunk.lake.web.devices;

import org.jspecify.annotations.NullMarked;
