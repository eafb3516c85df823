package dev.muster.net.link;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Kernel tests that have a {@link Lab} each, and run side by side. A process that one test starts has copies of all tests' sockets
 * for a moment. So no test may expect that the kernel has released a socket as soon as it is closed.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("kernel")
@Execution(ExecutionMode.CONCURRENT)
public @interface InLab {}
