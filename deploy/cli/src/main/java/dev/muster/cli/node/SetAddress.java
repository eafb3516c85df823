package dev.muster.cli.node;

import dev.muster.api.SetAddressRequest;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;

/** {@code node set-address}. */
final class SetAddress {
    private SetAddress() {}

    static Flags flags() {
        return new Flags()
                .text("data-path-addr", "Address for the containers' traffic: IP or interface")
                .list("manager", "Address of a manager, if this node cannot reach the known ones: HOST[:PORT]");
    }

    static void run(Invocation invocation) {
        var request = SetAddressRequest.newBuilder()
                .setAddress(invocation.operands().isEmpty() ? "" : invocation.first())
                .setDataPathAddress(invocation.text("data-path-addr"))
                .addAllManagers(invocation.list("manager"))
                .build();
        if (request.equals(SetAddressRequest.getDefaultInstance())) {
            throw new CommandFailure(
                    "specify this node's new IP address or its interface, or a manager's new address with --manager");
        }
        var response = invocation.call(NodeCalls.setAddress(), request);
        String data = response.getDataPathAddress();
        invocation.print("This node is ready at " + response.getAddress() + "."
                + (data.equals(response.getAddress()) ? "" : " Its containers' traffic uses " + data + "."));
        response.getWarningsList().forEach(warning -> invocation.warn("WARNING: " + warning));
    }
}
