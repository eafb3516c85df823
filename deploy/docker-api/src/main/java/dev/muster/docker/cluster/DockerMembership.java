package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.InitRequest;
import dev.muster.api.InitResponse;
import dev.muster.api.JoinRequest;
import dev.muster.api.JoinResponse;
import dev.muster.api.LeaveRequest;
import dev.muster.api.LeaveResponse;
import dev.muster.api.NodeCalls;
import dev.muster.api.UnlockRequest;
import dev.muster.api.UnlockResponse;
import dev.muster.docker.form.MembershipForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.util.function.Function;

/**
 * This node's cluster membership, for Docker's clients: {@code swarm init}, {@code join}, {@code leave} and
 * {@code unlock}.
 */
public final class DockerMembership {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Function<InitRequest, InitResponse> init;
    private final Function<JoinRequest, JoinResponse> join;
    private final Function<LeaveRequest, LeaveResponse> leave;
    private final Function<UnlockRequest, UnlockResponse> unlock;

    /** Uses the same calls as {@code muster}; they throw {@link RpcFailure} when they refuse. */
    public DockerMembership(
            Function<InitRequest, InitResponse> init,
            Function<JoinRequest, JoinResponse> join,
            Function<LeaveRequest, LeaveResponse> leave,
            Function<UnlockRequest, UnlockResponse> unlock) {
        this.init = init;
        this.join = join;
        this.leave = leave;
        this.unlock = unlock;
    }

    public void addTo(Router router) {
        router.add("POST", "/swarm/init", NodeCalls.init().rule().named("InitSwarm"), this::init)
                .add("POST", "/swarm/join", NodeCalls.join().rule().named("JoinSwarm"), exchange -> {
                    ask(join, new DockerRequest(exchange).body(MembershipForms.JOIN));
                    exchange.respond(200);
                })
                .add("POST", "/swarm/leave", NodeCalls.leave().rule().named("LeaveSwarm"), exchange -> {
                    boolean force = new DockerRequest(exchange).isOn("force");
                    ask(leave, LeaveRequest.newBuilder().setForce(force).build());
                    exchange.respond(200);
                })
                .add("POST", "/swarm/unlock", NodeCalls.unlock().rule().named("UnlockSwarm"), exchange -> {
                    ask(unlock, new DockerRequest(exchange).body(MembershipForms.UNLOCK));
                    exchange.respond(200);
                });
    }

    private void init(Exchange exchange) throws IOException {
        String node = ask(init, new DockerRequest(exchange).body(MembershipForms.INIT))
                .getNodeId();
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(node));
    }

    private static <Q, R> R ask(Function<Q, R> call, Q request) {
        try {
            return call.apply(request);
        } catch (RpcFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), failure.text());
        }
    }
}
