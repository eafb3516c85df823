package dev.muster.manager.control.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpCaller;
import dev.muster.http.Route;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class GateTest {
    @Test
    void anOpenRequestEndsWhenItsCallerLosesTheRole() throws IOException {
        var role = new AtomicReference<>(UserRole.OPERATOR);
        var gate = new Gate(_ -> new HttpCaller("ann", role.get(), "192.0.2.1"));
        var exchange = new AskedExchange();
        gate.let(Route.of(ControlCalls.listServices()), exchange, _ -> {
            gate.closeUnauthorized();
            assertThat(exchange.aborted()).isFalse();
        });
        gate.let(Route.of(ControlCalls.createService()), exchange, _ -> {
            role.set(UserRole.VIEWER);
            gate.closeUnauthorized();
        });
        assertThat(exchange.aborted()).isTrue();
    }
}
