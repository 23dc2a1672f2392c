/** Calls with which the administrator manages member accounts. */
@NullMarked
package datapunk.lake.bus.store.account;

import org.jspecify.annotations.NullMarked;
