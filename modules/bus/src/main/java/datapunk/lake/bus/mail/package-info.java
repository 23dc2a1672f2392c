/** Calls of the {@code mail} module. */
@NullMarked
package datapunk.lake.bus.mail;

import org.jspecify.annotations.NullMarked;
