/** Finds the problems of each rule, in the modules' reports, the database and the file system. */
@NullMarked
package datapunk.lake.alerts.check;

import org.jspecify.annotations.NullMarked;
