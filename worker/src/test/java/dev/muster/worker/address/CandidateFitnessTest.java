package dev.muster.worker.address;

import static dev.muster.worker.address.AddressLab.CLIENT;
import static dev.muster.worker.address.AddressLab.HOSTS;
import static dev.muster.worker.address.AddressLab.IPV4;
import static dev.muster.worker.address.AddressLab.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the real keepalived. The client is the gateway. Host 3 has the highest address, and so wins among equals. */
@Tag("kernel")
@Tag("group.routes")
class CandidateFitnessTest {
    private static final String GATEWAY = "192.0.2.9";

    @TempDir
    private Path directory;

    @AutoClose
    private AddressLab lab;

    @BeforeEach
    void open() throws IOException {
        lab = new AddressLab(directory);
        for (int host : HOSTS) {
            lab.sh(host, "ip route add default via " + GATEWAY);
        }
    }

    private void settleOn(int holder) {
        HOSTS.forEach(host -> lab.address.getCandidatesBuilder(host - 1).setYields(host != holder));
        lab.assign();
        lab.awaitHolder(List.of(holder));
        until(() -> assertThat(file(holder, "bonus")).hasContent("2"));
        lab.address.getCandidatesBuilderList().forEach(one -> one.setYields(false));
        lab.assign();
    }

    private Path file(int host, String ending) {
        return lab.directory(host).resolve(lab.address.getId() + "." + ending);
    }

    private void drop(int host, String arriving) throws IOException {
        lab.sh(
                host,
                "nft 'table ip fault { chain in { type filter hook input priority 0; " + arriving + " drop; }; }'");
    }

    private void heal(int host) throws IOException {
        lab.sh(host, "nft delete table ip fault");
    }

    private List<Integer> holders() throws IOException {
        var holders = new ArrayList<Integer>();
        for (int host : HOSTS) {
            if (!lab.sh(host, "ip -o address show dev eth0 to " + IPV4).isBlank()) {
                holders.add(host);
            }
        }
        return holders;
    }

    private void awaitProblem(int host, String part) {
        until(() -> assertThat(lab.report(host).getProblem()).contains(part));
    }

    private void signal(int host, String signal) throws IOException {
        lab.sh(host, "kill -" + signal + " $(cat " + lab.directory(host) + "/vrrp-pid)");
    }

    @Test
    void goesToTheHostThatStillHasItsGatewayWhileNoDaemonRuns() throws IOException {
        settleOn(2);
        HOSTS.forEach(host -> lab.daemon(host).stop());
        drop(CLIENT, "ip saddr { 192.0.2.2, 192.0.2.3 }");

        until(() -> assertThat(holders()).containsExactly(1));
        lab.restartDaemon(2);
        awaitProblem(2, "gateway");
    }

    @Test
    void aHostWithoutADaemonTakesItOnlyWhenNoOtherIsLeft() throws IOException {
        settleOn(1);
        lab.daemon(3).stop();
        until(() -> assertThat(file(3, "penalty")).hasContent("-192"));

        drop(CLIENT, "ip saddr { 192.0.2.1, 192.0.2.2 }");
        awaitProblem(1, "gateway");
        awaitProblem(2, "gateway");
        lab.sh(CLIENT, "ip link set p1 down");
        until(() -> assertThat(holders()).containsExactly(2));

        lab.daemon(2).stop();
        lab.daemon(2).release();
        until(() -> assertThat(holders()).containsExactly(3));
    }

    @Test
    void aFencedHostWithoutADaemonHoldsNothingUntilItHasASession() throws IOException {
        settleOn(3);
        // As with a published port, the packets of this connection need no local address.
        lab.sh(
                3,
                "nft 'table ip port { chain in { type nat hook prerouting priority dstnat; tcp dport 7000 redirect; }; }'");
        var connection = lab.connect(IPV4);
        assertThat(AddressLab.ask(connection)).isEqualTo(3);
        lab.sh(CLIENT, "ip neighbour change " + IPV4 + " dev eth0 nud permanent");
        lab.daemon(3).stop();
        lab.fenced.add("192.0.2.3");
        lab.assign(List.of(1, 2));
        until(() -> assertThat(holders()).isNotEmpty().doesNotContain(3));
        assertThat(lab.sh(3, "ping -c 1 192.0.2.1")).contains("1 received");

        lab.daemon(1).remove();
        lab.daemon(2).remove();
        assertThat(lab.sh(1, "nft list tables")).isEmpty();
        for (int round = 0; round < 2; round++) {
            Files.writeString(file(3, "offline"), "0\n");
            until(() -> assertThat(file(3, "offline")).hasContent("3"));
            assertThat(holders()).isEmpty();
        }
        assertThat(lab.sh(3, "ip -o address show dev lo")).doesNotContain(IPV4, AddressLab.IPV6);
        connection.setSoTimeout(2000);
        connection.getOutputStream().write('\n');
        assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(connection.getInputStream()::read);

        lab.fenced.clear();
        lab.restartDaemon(3);
        lab.assign(List.of(3));
        until(() -> assertThat(holders()).containsExactly(3));
        assertThat(AddressLab.ask(lab.connect(IPV4))).isEqualTo(3);
    }

    @Test
    void withoutDaemonsItLeavesAFailedProxyForAHostThatWasNotDown() throws IOException {
        settleOn(1);
        lab.daemon(3).stop();
        lab.address.getCandidatesBuilder(2).setDown(true);
        lab.assign(List.of(1, 2));
        List.of(1, 2).forEach(host -> lab.daemon(host).stop());
        until(() -> assertThat(file(2, "penalty")).hasContent("-182"));
        assertThat(file(1, "penalty")).hasContent("0");
        assertThat(holders()).containsExactly(1);

        Files.writeString(lab.directory(1).resolve("proxy-port"), "81\n");
        until(() -> assertThat(holders()).containsExactly(2));

        // The standby is back first.
        lab.restartDaemon(3);
        lab.daemon(3).connected(true);
        until(() -> assertThat(file(3, "offline")).hasContent("4"));
        lab.restartDaemon(2);
        lab.daemon(2).connected(true);
        until(() -> assertThat(file(3, "penalty")).hasContent("0"));
        assertThat(holders()).containsExactly(2);
    }

    @Test
    void staysWhenAllLoseTheGatewayAndGetItBack() throws IOException {
        settleOn(1);
        drop(CLIENT, "ip protocol icmp");
        HOSTS.forEach(host -> awaitProblem(host, "gateway"));
        assertThat(holders()).containsExactly(1);
        heal(CLIENT);
        until(() ->
                assertThat(HOSTS).allMatch(host -> lab.report(host).getProblem().isEmpty()));
        assertThat(holders()).containsExactly(1);
    }

    @Test
    void aGatewayThatHasNeverAnsweredIsAFaultOnlyIfItAnswersOthers() throws IOException {
        drop(CLIENT, "ip protocol icmp");
        settleOn(1);
        assertThat(file(2, "network")).content().startsWith("NONE 0 ");
        lab.address.addGateways(GATEWAY);
        lab.assign();
        awaitProblem(2, "gateway");
    }

    @Test
    void aHostWithoutPeersHoldsItOnlyWhileItHasAManager() throws IOException {
        settleOn(2);
        lab.daemon(1).connected(false);
        lab.sh(CLIENT, "ip link set p2 down; ip link set p3 down");
        awaitProblem(1, "most other nodes");
        until(() -> assertThat(holders()).doesNotContain(1));

        lab.daemon(1).connected(true);
        until(() -> assertThat(holders()).contains(1));
        assertThat(AddressLab.ask(lab.connect(IPV4))).isEqualTo(1);
    }

    @Test
    void clientsLeaveAHostThatIsCutFromItsPeersButNotFromItsManager() throws IOException {
        settleOn(1);
        assertThat(AddressLab.ask(lab.connect(IPV4))).isEqualTo(1);
        drop(1, "ip saddr 192.0.2.3");
        drop(2, "ip saddr 192.0.2.3");
        drop(3, "ip saddr != " + GATEWAY);
        awaitProblem(3, "most other nodes");
        until(() -> assertThat(AddressLab.ask(lab.connect(IPV4))).isEqualTo(1));

        heal(1);
        heal(2);
        until(() -> assertThat(lab.report(1).getHearsOtherHolder()).isTrue());
        heal(3);
        lab.awaitHolder(List.of(1));
    }

    @Test
    void leavesAHostThatLosesPackets() throws IOException {
        settleOn(3);
        for (var from : List.of("192.0.2.1", "192.0.2.2", GATEWAY)) {
            drop(3, "ip saddr " + from + " icmp type echo-reply numgen inc mod 5 0");
        }
        int holder = lab.awaitHolder(List.of(1, 2));
        awaitProblem(3, "many packets");
        assertThat(lab.report(holder).getProblem()).isEmpty();
    }

    @Test
    void neitherAFrozenHolderNorAStandbyThatMissesAdvertisementsKeepsIt() throws IOException {
        settleOn(3);
        signal(3, "STOP");
        int holder;
        try {
            lab.daemon(3).stop();
            drop(3, "");
            until(() -> assertThat(holders()).hasSize(2));
            holder = holders().getFirst();
            until(() -> assertThat(file(holder, "bonus")).hasContent("3"));
            heal(3);
        } finally {
            signal(3, "CONT");
        }
        until(() -> assertThat(holders()).containsExactly(holder));

        until(() -> assertThat(file(3, "bonus")).hasContent("0"));
        drop(3, "ip protocol 112");
        until(() -> assertThat(holders()).contains(3));
        heal(3);
        until(() -> assertThat(holders()).containsExactly(holder));
    }

    @Test
    void aHolderWithThePrioritiesOfAnEarlierVersionKeepsItThroughItsUpgrade() throws IOException {
        settleOn(1);
        lab.daemon(1).stop();
        lab.sh(
                1,
                "cd " + lab.directory(1)
                        + "; sed -Ei '/^[a-z_]+ (penalty|bonus|network)_/,/^}/d; /(penalty|bonus|network)_|on-event/d' *.conf; rm *.bonus *.penalty; kill -HUP $(cat pid)");
        drop(2, "ip saddr " + GATEWAY);
        awaitProblem(2, "gateway");
        assertThat(holders()).containsExactly(1);

        lab.restartDaemon(1);
        until(() -> assertThat(file(1, "bonus")).hasContent("2"));
        assertThat(holders()).containsExactly(1);
        lab.sh(1, "ip route del default");
        lab.awaitHolder(List.of(3));
    }

    @Test
    void findsBlockedVrrpBetweenTwoStandbys() throws IOException {
        drop(2, "ip saddr 192.0.2.3 ip protocol 112");
        settleOn(1);
        until(() ->
                assertThat(HOSTS).noneMatch(host -> lab.report(host).getVrrp().getPending()));
        assertThat(HOSTS)
                .map(host -> String.join(" ", lab.report(host).getVrrp().getUnheardList()))
                .containsExactly("", "192.0.2.3", "");
    }

    @Test
    void aHookIsAProblemFromItsFirstFailureAndIsNotRepeatedWhilePaused() throws IOException {
        var hook = directory.resolve("hook");
        var runs = directory.resolve("hook.node-1");
        Files.writeString(hook, "#!/bin/sh\nprintf x >>$0.$3; [ $(cat $0.$3) != x ]\n");
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwx------"));
        lab.address.getSpecBuilder().setHook(hook.toString());
        lab.address.getCandidatesBuilder(0).setPausesHook(true).setClaims(true);
        lab.assign();
        awaitProblem(1, "exit code 1");
        until(() -> assertThat(lab.report(1).getHookSucceeded()).isTrue());

        drop(2, "ip protocol 112");
        until(() -> assertThat(lab.report(1).getHearsOtherHolder()).isTrue());
        assertThat(runs).hasContent("xx");
        lab.address.getCandidatesBuilder(0).setPausesHook(false);
        lab.assign();
        until(() -> assertThat(runs).content().startsWith("xxx"));
    }
}
