package dev.muster.net.lb;

/**
 * Chains that send a refused connection to another task. A starting or stopping task counts as serving for a moment in
 * which it does not listen. Its TCP reset is rewritten to acknowledge something that the client has not sent. The
 * client drops the reset and repeats its request (Linux after 10 ms). The kernel has forgotten the refused connection,
 * and chooses a task again.
 *
 * <p>A second reset reaches the client, so a service that is down fails quickly. The reset keeps its flags, because
 * kernels from 7.3 on let no rule change them.
 */
final class RetryChains {
    private RetryChains() {}

    /**
     * The set names no size. The kernel limits it to 65,535 elements anyway, and would reserve 2 MB for that size.
     *
     * @param from the match that selects packets from tasks; may be empty
     */
    static String chains(IpVersion version, String from) {
        return """
              set repeated {
                type %2$s . inet_service . inet_service
                flags dynamic,timeout
                timeout 3s
              }
              chain again {
                type filter hook forward priority filter - 20; policy accept;
                %1$sct status dnat tcp flags == rst | ack tcp sequence 0 jump repeat
              }
              chain repeat {
                %3$s daddr . tcp dport . tcp sport @repeated return
                add @repeated { %3$s daddr . tcp dport . tcp sport }
                tcp ackseq set 1
              }
            """.formatted(from, version.addressType, version.family);
    }
}
