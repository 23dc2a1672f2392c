/** What the demos with several processes have in common. */
@NullMarked
package datapunk.lake.app.cli.demo;

import org.jspecify.annotations.NullMarked;
