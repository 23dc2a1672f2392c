/** What devices send: the tail, its fold into day blocks, journals and their quarantine, and the devices themselves. */
@NullMarked
package datapunk.lake.store.live;

import org.jspecify.annotations.NullMarked;
