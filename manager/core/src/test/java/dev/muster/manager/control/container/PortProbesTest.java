package dev.muster.manager.control.container;

import static dev.muster.manager.control.ControlFixture.MANAGER;
import static dev.muster.manager.control.ControlFixture.WORKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.NewHost;
import dev.muster.api.PortFault;
import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.api.ProbeNewHostRequest;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.ControlFixture;
import dev.muster.rpc.RpcCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PortProbesTest {
    private static final NewHost HOST = NewHost.newBuilder()
            .setSeed(7)
            .setDataPathAddress("192.0.2.9")
            .addEndpoints("192.0.2.9:2377")
            .build();

    private final ControlFixture cluster = new ControlFixture();

    private Map<String, PortReport> probe(List<String> nodes) {
        var request = ProbeNewHostRequest.newBuilder().setHost(HOST).addAllNodeIds(nodes);
        return cluster.control.ports().probe(request.build()).getReportsMap();
    }

    @Test
    void allNodesExchangeDatagramsAndOnlyManagersConnect() {
        var report = PortReport.newBuilder()
                .addFaults(PortFault.newBuilder().setPort(4789))
                .build();
        var manager = new ScriptedNode(CallFrames.message(report));
        var worker = new ScriptedNode(CallFrames.message(PortReport.getDefaultInstance()));
        cluster.node.set(start -> (start.getNodeId().equals(MANAGER) ? manager : worker).open(start));

        assertThat(probe(List.of(MANAGER, WORKER)))
                .isEqualTo(Map.of(MANAGER, report, WORKER, PortReport.getDefaultInstance()));

        var spec = PortProbeSpec.newBuilder().setSeed(7).setDataPathPort(4789).addPeers("192.0.2.9");
        assertThat(worker.requests(NodeCall.PROBE_PORTS)).containsExactly(spec.build());
        assertThat(manager.requests(NodeCall.PROBE_PORTS))
                .containsExactly(spec.addEndpoints("192.0.2.9:2377").build());
    }

    @Test
    void aNodeThatCannotBeAskedIsNotTested() {
        var refusing = new ScriptedNode(CallFrames.failure(RpcCode.UNIMPLEMENTED, "cannot record datagrams"));
        var silent = new ScriptedNode(CallFrames.SUCCESS);
        cluster.node.set(start -> (start.getNodeId().equals(MANAGER) ? refusing : silent).open(start));

        var reports = probe(List.of(MANAGER, WORKER, "gone"));

        assertThat(reports)
                .extractingByKeys(MANAGER, WORKER, "gone")
                .extracting(PortReport::getNotTested)
                .containsExactly("cannot record datagrams", "the node has sent no report", "node gone not found");
    }

    @Test
    void refusesTooManyNodes() {
        assertThatThrownBy(() -> probe(Collections.nCopies(33, WORKER))).hasMessageContaining("up to 32 nodes");
    }
}
