package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.InitRequest;
import dev.muster.api.InitResponse;
import dev.muster.api.JoinRequest;
import dev.muster.api.JoinResponse;
import dev.muster.api.LeaveRequest;
import dev.muster.api.LeaveResponse;
import dev.muster.api.UnlockRequest;
import dev.muster.api.UnlockResponse;
import dev.muster.api.call.NodeCalls;
import dev.muster.docker.form.MembershipForms;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Router;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.util.function.Function;

/**
 * This node's cluster membership, for Docker's clients: {@code swarm init}, {@code join}, {@code leave} and
 * {@code unlock}. Uses the same calls as {@code muster}; they throw {@link RpcFailure} when they refuse.
 */
public record DockerMembership(
        Function<InitRequest, InitResponse> init,
        Function<JoinRequest, JoinResponse> join,
        Function<LeaveRequest, LeaveResponse> leave,
        Function<UnlockRequest, UnlockResponse> unlock) {

    public void addTo(Router router) {
        new DockerRouter(router)
                .add("POST", "/swarm/init", NodeCalls.init().rule().named("InitSwarm"), this::create)
                .add("POST", "/swarm/join", NodeCalls.join().rule().named("JoinSwarm"), request -> {
                    var _ = join.apply(request.body(MembershipForms.JOIN));
                    request.exchange().respond(200);
                })
                .add("POST", "/swarm/leave", NodeCalls.leave().rule().named("LeaveSwarm"), request -> {
                    boolean force = request.isOn("force");
                    var _ = leave.apply(
                            LeaveRequest.newBuilder().setForce(force).build());
                    request.exchange().respond(200);
                })
                .add("POST", "/swarm/unlock", NodeCalls.unlock().rule().named("UnlockSwarm"), request -> {
                    var _ = unlock.apply(request.body(MembershipForms.UNLOCK));
                    request.exchange().respond(200);
                });
    }

    private void create(DockerRequest request) throws IOException {
        request.respond(
                TextNode.valueOf(init.apply(request.body(MembershipForms.INIT)).getNodeId()));
    }
}
