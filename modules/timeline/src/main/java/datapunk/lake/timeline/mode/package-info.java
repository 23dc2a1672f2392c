/** The features from which travel modes are inferred, and the small neural network that weighs them. */
@NullMarked
package datapunk.lake.timeline.mode;

import org.jspecify.annotations.NullMarked;
