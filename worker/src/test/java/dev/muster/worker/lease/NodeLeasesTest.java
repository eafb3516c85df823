package dev.muster.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Generation;
import dev.muster.api.LeaseGrant;
import dev.muster.api.TaskLease;
import dev.muster.api.Witness;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.repair.OverlayException;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.task.FakeNetwork;
import dev.muster.worker.task.TaskNetworks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLeasesTest {
    private static final Ipv4 ADDRESS = Ipv4.parse("240.0.0.1");

    private final FakeNetwork kernel = new FakeNetwork();
    private final TaskNetworks networks = new TaskNetworks();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger announcements = new AtomicInteger();

    @TempDir
    private Path directory;

    private NodeLeases leases;

    @BeforeEach
    void grant() {
        networks.use(kernel);
        leases = open();
        assign(0);
    }

    private NodeLeases open() {
        return new NodeLeases(Journal.open(directory), networks, nanos::get, announcements::incrementAndGet);
    }

    private static AssignedLeases witness(long fence) {
        var grant = LeaseGrant.newBuilder()
                .setTaskId("t")
                .setAddress(ADDRESS.toString())
                .addHomeAddresses("192.0.2.1")
                .setFence(fence);
        return new AssignedLeases(Map.of("t", grant.build()), Map.of());
    }

    private void assign(long fence) {
        leases.assign(witness(fence), Generation.getDefaultInstance());
        leases.pass();
    }

    private Map<String, Long> after(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        leases.pass();
        return leases.report().getRevokedMap();
    }

    private void assertWaits(long fence) {
        assertThat(kernel.leases().granted()).isEmpty();
        assertThat(after(19)).isEmpty();
        assertThat(after(1)).isEqualTo(Map.of("t", fence));
    }

    @Test
    void aFenceIsReportedTwentySecondsAfterItsAddressHasGone() {
        assertThat(kernel.leases().granted()).containsExactly(ADDRESS);
        assertThat(after(60)).isEmpty();
        assertThat(leases.pass()).as("nothing is due").isEmpty();

        assign(7);
        assertThat(leases.pass()).contains(Duration.ofSeconds(20));
        assertWaits(7);
        assertThat(announcements).hasValue(1);
    }

    @Test
    void anotherNumberBeginsTheWaitAgain() {
        assign(7);
        assertWaits(7);
        assign(8);
        assertWaits(8);
    }

    @Test
    void aLiftWithdrawsTheReportAndTheEarlierWaitDoesNotCountAgain() {
        assign(7);
        assertWaits(7);
        assign(0);
        assertThat(after(0)).isEmpty();
        assertThat(kernel.leases().granted()).containsExactly(ADDRESS);
        assign(7);
        assertWaits(7);
    }

    @Test
    void theNextDaemonWaitsAgain() {
        assign(7);
        assertWaits(7);
        leases = open();
        leases.resume(witness(7));
        assertWaits(7);
    }

    @Test
    void theTimeWhileTheKernelRefusesDoesNotCount() {
        kernel.refuse(Optional.of(OverlayException.temporary("no memory")));
        assign(7);
        assertThat(after(60)).isEmpty();
        assertThat(leases.problem().orElseThrow().getMessage()).contains("no memory");

        kernel.refuse(Optional.empty());
        assertThat(after(60)).isEmpty();
        assertWaits(7);
        assertThat(leases.problem()).isEmpty();
    }

    @Test
    void theTimeWithoutANetworkDoesNotCount() {
        networks.close();
        assign(7);
        assertThat(after(60)).isEmpty();

        networks.use(kernel);
        assertThat(kernel.leases().granted())
                .as("the next network begins without it")
                .isEmpty();
        assertThat(after(60)).isEmpty();
        assertWaits(7);
    }

    @Test
    void aFenceThatIsNotOnTheDiskIsNotReported() throws IOException {
        var obstacle = Files.createDirectories(directory.resolve("leases.new/obstacle"));
        assign(7);
        assertThat(after(60)).isEmpty();
        assertThat(leases.problem().orElseThrow().getMessage()).contains("could not write");

        Files.delete(obstacle);
        assertThat(after(60)).isEmpty();
        assertWaits(7);
    }

    @Test
    void aHomeReachesTheWitnessesOfAllListsThatHaveAHost() {
        var lease = TaskLease.newBuilder();
        lease.addListsBuilder().getStandbyBuilder().setAddress("240.0.0.2").setHostAddress("192.0.2.2");
        lease.addListsBuilder()
                .addManagers(Witness.newBuilder().setAddress("240.0.0.3").setHostAddress("192.0.2.3"))
                .addManagers(Witness.newBuilder().setAddress("240.0.0.4"));
        leases.assign(new AssignedLeases(Map.of(), Map.of("own", lease.build())), Generation.getDefaultInstance());
        leases.pass();

        assertThat(kernel.leases().witnesses())
                .isEqualTo(Map.of(
                        Ipv4.parse("240.0.0.2"), Ipv4.parse("192.0.2.2"),
                        Ipv4.parse("240.0.0.3"), Ipv4.parse("192.0.2.3")));
        assertThat(networks.leaseNamespace()).isPresent();
    }
}
