/** Tests of the dispatcher: pure parts as tables, one leadership on a fake clock, and the service over real gRPC. */
@NullMarked
package dev.muster.manager.node.dispatcher;

import org.jspecify.annotations.NullMarked;
