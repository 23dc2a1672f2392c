package datapunk.lake.app;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Topic;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** All calls and topics of the bus, with the classes that use them, read from the compiled classes. */
public final class BusEndpoints {
    private static final String ROOT = "datapunk.lake.";

    private BusEndpoints() {}

    /**
     * A call or a topic.
     *
     * @param constant class and field of the constant
     * @param types type of the question and the answer, or of the event
     * @param deadline of a call
     * @param providers classes that answer the call or publish to the topic
     * @param consumers classes that make the call or subscribe to the topic
     */
    public record Endpoint(
            String address,
            String constant,
            List<String> types,
            Optional<Duration> deadline,
            SortedSet<String> providers,
            SortedSet<String> consumers) {

        /** The module in the address. */
        public String owner() {
            return address.split("\\.")[0];
        }

        /** Whether this is a call, not a topic. */
        public boolean isCall() {
            return deadline.isPresent();
        }
    }

    /** All calls and topics of these classes, by address. */
    public static List<Endpoint> of(JavaClasses classes) {
        var endpoints = new ArrayList<Endpoint>();
        for (JavaClass type : classes) {
            for (JavaField field : type.getFields()) {
                boolean isEndpoint = field.getRawType().isEquivalentTo(Call.class)
                        || field.getRawType().isEquivalentTo(Topic.class);
                if (isEndpoint && field.getModifiers().contains(JavaModifier.STATIC)) {
                    endpoints.add(endpoint(field));
                }
            }
        }
        endpoints.sort(Comparator.comparing(Endpoint::address));
        return endpoints;
    }

    private static Endpoint endpoint(JavaField field) {
        Field constant = field.reflect();
        var providers = new TreeSet<String>();
        var consumers = new TreeSet<String>();
        for (var access : field.getAccessesToSelf()) {
            if (!access.getOrigin().getName().equals("<clinit>")) {
                boolean own =
                        owns(access.getOrigin()) && !asks(access) && sameModule(access.getOriginOwner(), constant);
                (own ? providers : consumers)
                        .add(access.getOriginOwner().getName().substring(ROOT.length()));
            }
        }
        var types = new ArrayList<String>();
        for (Type t : ((ParameterizedType) constant.getGenericType()).getActualTypeArguments()) {
            types.add(((Class<?>) t).getSimpleName());
        }
        String name = field.getOwner().getSimpleName() + "." + field.getName();
        return switch (value(constant)) {
            case Call<?, ?> c ->
                new Endpoint(c.address(), name, types, Optional.of(c.deadline()), providers, consumers);
            case Topic<?> t -> new Endpoint(t.address(), name, types, Optional.empty(), providers, consumers);
            case Object o -> throw new IllegalStateException(name + " is neither a call nor a topic: " + o);
        };
    }

    private static Object value(Field constant) {
        try {
            constant.setAccessible(true);
            return constant.get(null);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Whether this code answers calls or publishes to topics, so that an endpoint of its own module is the one it
     * provides.
     */
    private static boolean owns(JavaCodeUnit code) {
        return code.getMethodCallsFromSelf().stream()
                .filter(call -> call.getTargetOwner().isEquivalentTo(Bus.class))
                .anyMatch(call ->
                        call.getName().equals("answer") || call.getName().equals("publish"));
    }

    /** Whether this access makes a call or subscribes, and does not answer or publish. */
    private static boolean asks(JavaFieldAccess access) {
        Set<String> said = access.getOrigin().getMethodCallsFromSelf().stream()
                .filter(call -> call.getTargetOwner().isEquivalentTo(Bus.class))
                .filter(call -> call.getLineNumber() == access.getLineNumber())
                .map(JavaMethodCall::getName)
                .collect(Collectors.toSet());
        return (said.contains("ask") || said.contains("subscribe")) && !said.contains("answer");
    }

    private static boolean sameModule(JavaClass type, Field constant) {
        String address = value(constant) instanceof Call<?, ?> c ? c.address() : ((Topic<?>) value(constant)).address();
        String module = type.getPackageName().substring(ROOT.length()).split("\\.")[0];
        return address.startsWith(module + ".")
                || type.getName().equals(constant.getDeclaringClass().getName());
    }
}
