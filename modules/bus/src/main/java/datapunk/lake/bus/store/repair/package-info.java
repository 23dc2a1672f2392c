/** Calls that bring stored records up to today's rules without their files. */
@NullMarked
package datapunk.lake.bus.store.repair;

import org.jspecify.annotations.NullMarked;
