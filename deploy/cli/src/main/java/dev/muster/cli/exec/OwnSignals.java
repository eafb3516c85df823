package dev.muster.cli.exec;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/**
 * Handles the signals that this program receives. Uses reflection, because the compiler's warning about
 * {@code sun.misc.Signal}, the only class for this, cannot be suppressed.
 */
public final class OwnSignals {
    private OwnSignals() {}

    /** Runs the action instead of the signal's default handler. Does nothing on a runtime without that class. */
    public static void on(String name, Runnable action) {
        try {
            var signal = Class.forName("sun.misc.Signal");
            var handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler onSignal = (self, method, arguments) -> switch (method.getName()) {
                case "handle" -> {
                    action.run();
                    yield null;
                }
                case "hashCode" -> System.identityHashCode(self);
                case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                default -> name;
            };
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, onSignal));
        } catch (ReflectiveOperationException failure) {
            System.getLogger(OwnSignals.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot handle signal {0}: {1}", name, failure.getMessage());
        }
    }
}
