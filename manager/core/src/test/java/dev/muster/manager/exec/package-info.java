/** Tests of exec in containers, over real gRPC. */
@NullMarked
package dev.muster.manager.exec;

import org.jspecify.annotations.NullMarked;
