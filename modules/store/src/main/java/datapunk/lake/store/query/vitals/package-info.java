/** Health data by local day, month and year, with overlapping sources counted once. */
@NullMarked
package datapunk.lake.store.query.vitals;

import org.jspecify.annotations.NullMarked;
