/** Tests of exec in containers, over real gRPC. */
@NullMarked
package dev.muster.manager.node.channel;

import org.jspecify.annotations.NullMarked;
