/** The family map. This is the only place where one account reads positions of another. */
@NullMarked
package datapunk.lake.store.family;

import org.jspecify.annotations.NullMarked;
