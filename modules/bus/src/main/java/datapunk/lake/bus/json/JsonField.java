package datapunk.lake.bus.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Changes how {@link RecordJson} writes a component, or adds the result of a method as a field. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface JsonField {
    /** The name, if it differs. {@code hits.heap} is the field {@code heap} of the object {@code hits}. */
    String value() default "";

    /** Whether the component is never written. */
    boolean hidden() default false;

    /** Whether the fields of a nested record are written in its place. */
    boolean inline() default false;

    /** Whether the field is absent instead of null, false, an empty string or an empty list. */
    boolean omitEmpty() default false;

    /** Whether UTC milliseconds, or an instant, are written as a timestamp with at most three decimal places. */
    boolean time() default false;

    /** Whether an enum constant has hyphens instead of underscores. */
    boolean hyphens() default false;

    /** If positive, a {@code double} is rounded to this many decimal places. */
    int decimals() default 0;
}
