/** The entry point of the jar, compiled for Java 8. */
@NullMarked
package datapunk.lake.boot;

import org.jspecify.annotations.NullMarked;
