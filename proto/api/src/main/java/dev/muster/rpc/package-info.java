/**
 * Calls, independent of their transport: the declaration ({@link dev.muster.rpc.Call}), who may make it ({@link
 * dev.muster.rpc.Rule}), the streams, and the failures. May depend on protobuf and the JDK only.
 */
@NullMarked
package dev.muster.rpc;

import org.jspecify.annotations.NullMarked;
