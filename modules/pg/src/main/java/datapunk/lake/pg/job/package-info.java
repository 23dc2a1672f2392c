/** Background work that one process of the lake does at a time. */
@NullMarked
package datapunk.lake.pg.job;

import org.jspecify.annotations.NullMarked;
