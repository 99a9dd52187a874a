package io.faultline.scenario.worker;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;

/// What happens if this program gets a signal.
///
/// By reflection, because the compiler cannot be kept from warning of `sun.misc.Signal`, of which
/// nothing in `java.base` that may be used takes the place.
public final class Signals {

    /// What a shell adds to the number of a signal for an exit code.
    private static final int SIGNALLED = 128;

    private Signals() {}

    /// Has the next signal end the program at once: a second Ctrl-C means not to wait for what the
    /// first one began.
    ///
    /// @param last what is done before
    public static void haltNext(Runnable last) {
        Map.of("INT", 2, "TERM", 15)
                .forEach((name, number) ->
                        handle(
                                name,
                                () -> {
                                    last.run();
                                    Runtime.getRuntime().halt(SIGNALLED + number);
                                }));
    }

    /// From now on. Where signals are left to another program, as with `-Xrs`, nothing changes.
    ///
    /// @param name the name of a signal, such as `TERM`
    public static void handle(String name, Runnable action) {
        try {
            var signal = Class.forName("sun.misc.Signal");
            var handler = Class.forName("sun.misc.SignalHandler");
            var acting =
                    Proxy.newProxyInstance(
                            Signals.class.getClassLoader(),
                            new Class<?>[] {handler},
                            (_, _, _) -> {
                                action.run();
                                return null;
                            });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), acting);
        } catch (InvocationTargetException e) {
            if (!(e.getCause() instanceof IllegalArgumentException)) {
                throw new IllegalStateException(e.getCause());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the signal API of jdk.unsupported has changed", e);
        }
    }
}
