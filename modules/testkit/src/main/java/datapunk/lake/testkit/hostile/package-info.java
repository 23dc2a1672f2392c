/** Creates small files that would cost a careless reader far more memory or time than their size suggests. */
@NullMarked
package datapunk.lake.testkit.hostile;

import org.jspecify.annotations.NullMarked;
