package datapunk.lake.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Fails each test of a class that hangs. Unlike JUnit's {@code Timeout}, it is scaled by {@link TimeLimits}. */
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(TimeLimit.Interceptor.class)
public @interface TimeLimit {
    /** The limit before scaling. */
    int seconds();

    /** Runs each test in a thread of its own. */
    final class Interceptor implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(
                Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            TimeLimit limit = AnnotationSupport.findAnnotation(
                            context.getRequiredTestClass(), TimeLimit.class, context.getEnclosingTestClasses())
                    .orElseThrow();
            Assertions.assertTimeoutPreemptively(TimeLimits.ofSeconds(limit.seconds()), () -> {
                test.proceed();
            });
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<@Nullable Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            interceptTestMethod(test, method, context);
        }
    }
}
