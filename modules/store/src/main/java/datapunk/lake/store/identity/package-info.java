/** Keeps different files and emails apart. */
@NullMarked
package datapunk.lake.store.identity;

import org.jspecify.annotations.NullMarked;
