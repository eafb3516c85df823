package dev.muster.net.link;

import static dev.muster.net.link.NetlinkRequest.NLM_F_CREATE;
import static dev.muster.net.link.NetlinkRequest.NLM_F_EXCL;
import static dev.muster.net.link.NetlinkRequest.NLM_F_REPLACE;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Requests about programs that see the IPv4 packets of links ({@code tc}). All hooked links of a namespace share two
 * blocks of filters, one for each direction. The blocks exist while any link is hooked.
 */
final class PortHooks {
    static final int ENTERING = 1;
    static final int LEAVING = 2;

    private static final int RTM_NEWQDISC = 36;
    private static final int RTM_DELQDISC = 37;
    private static final int RTM_GETQDISC = 38;
    private static final int RTM_NEWTFILTER = 44;
    private static final int RTM_GETTFILTER = 46;
    private static final int TCMSG = 20;
    private static final int TCA_KIND = 1;
    private static final int TCA_OPTIONS = 2;
    private static final int TCA_INGRESS_BLOCK = 13;
    private static final int TCA_EGRESS_BLOCK = 14;
    private static final int TCA_BPF_FD = 6;
    private static final int TCA_BPF_FLAGS = 8;
    private static final int TCA_BPF_FLAG_ACT_DIRECT = 1;
    private static final int TC_H_CLSACT = 0xfffffff1;
    private static final int CLSACT_HANDLE = 0xffff0000;
    private static final int BLOCK_IN_PLACE_OF_LINK = -1;
    private static final int FILTER_HANDLE = 1;
    /** Priority 1, and the protocol IPv4 in network order. */
    private static final int FIRST_FOR_IPV4 = 0x0001_0008;

    private static final String CLSACT = "clsact";

    private PortHooks() {}

    /** Hooks a link, unless it is hooked already or has gone. */
    static NetlinkRequest hook(int index) {
        return new NetlinkRequest("hook link " + index, RTM_NEWQDISC, NLM_F_CREATE | NLM_F_EXCL)
                .trafficControl(index, CLSACT_HANDLE, TC_H_CLSACT, 0)
                .attribute(TCA_KIND, CLSACT)
                .attribute(TCA_INGRESS_BLOCK, ENTERING)
                .attribute(TCA_EGRESS_BLOCK, LEAVING)
                .tolerating(Errno.EEXIST, Errno.ENODEV);
    }

    /** Unhooks a link, unless it has gone. The programs are unloaded with the last hook. */
    static NetlinkRequest unhook(int index) {
        return new NetlinkRequest("unhook link " + index, RTM_DELQDISC, 0)
                .trafficControl(index, CLSACT_HANDLE, TC_H_CLSACT, 0)
                .tolerating(Errno.ENOENT, Errno.ENODEV);
    }

    /** Makes a program the filter of a block, in place of the present one. */
    static NetlinkRequest run(int block, int program) {
        return new NetlinkRequest("attach a BPF program", RTM_NEWTFILTER, NLM_F_CREATE | NLM_F_REPLACE)
                .trafficControl(BLOCK_IN_PLACE_OF_LINK, FILTER_HANDLE, block, FIRST_FOR_IPV4)
                .attribute(TCA_KIND, "bpf")
                .nested(
                        TCA_OPTIONS,
                        options -> options.attribute(TCA_BPF_FD, program)
                                .attribute(TCA_BPF_FLAGS, TCA_BPF_FLAG_ACT_DIRECT));
    }

    /** The indexes of the hooked links. */
    static Set<Integer> hooked(NetlinkSocket socket) {
        var request = new NetlinkRequest("list hooks", RTM_GETQDISC, 0).trafficControl(0, 0, 0, 0);
        return socket.dump(request, TCMSG).stream()
                .filter(reply -> reply.text(TCA_KIND).equals(Optional.of(CLSACT)))
                .map(reply -> reply.intAt(4))
                .collect(Collectors.toSet());
    }

    /** Whether a block has its program. */
    static boolean runs(NetlinkSocket socket, int block) {
        var request = new NetlinkRequest("list filters", RTM_GETTFILTER, 0)
                .trafficControl(BLOCK_IN_PLACE_OF_LINK, 0, block, 0);
        return socket.dump(request, TCMSG).stream().anyMatch(reply -> reply.intAt(8) == FILTER_HANDLE);
    }
}
