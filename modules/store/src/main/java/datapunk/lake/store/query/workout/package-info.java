/** The route, pace, heart rate and splits of one workout. */
@NullMarked
package datapunk.lake.store.query.workout;

import org.jspecify.annotations.NullMarked;
