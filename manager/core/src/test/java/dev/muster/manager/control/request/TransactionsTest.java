package dev.muster.manager.control.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.Annotations;
import dev.muster.api.ChangeSet;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.write.AuditLog;
import dev.muster.manager.state.write.CurrentActor;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes while the log is slow. */
@Timeout(60)
class TransactionsTest {
    private final LocalLog log = new LocalLog(new ClusterStates());

    private Transactions proposingBy(Function<List<ChangeSet>, List<ProposalResult>> propose) {
        var proposer = new Proposer() {
            @Override
            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                return propose.apply(changeSets);
            }

            @Override
            public ClusterState read() {
                return log.read();
            }
        };
        return new Transactions(proposer, log.states(), Signatures.NONE, () -> Instant.EPOCH);
    }

    private static Config create(Transactions transactions, String name) {
        var config = Config.newBuilder()
                .setId(name)
                .setSpec(ConfigSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(name)))
                .build();
        return transactions.commit("CreateConfig", (_, changes) -> {
            changes.create(config);
            return config;
        });
    }

    @Test
    void onlySomeChangesReachTheLogAtATimeAndReadsPassTheOthers() throws InterruptedException {
        var mayCommit = new Semaphore(0);
        var transactions = proposingBy(changeSets -> {
            mayCommit.acquireUninterruptibly();
            return log.propose(changeSets);
        });
        var threads = new ArrayList<Thread>();
        for (int number = 0; number <= Transactions.MAX_UNDER_WAY; number++) {
            var name = "c" + number;
            threads.add(Thread.ofPlatform().start(() -> create(transactions, name)));
            while (mayCommit.getQueueLength() <= number && number < Transactions.MAX_UNDER_WAY) {
                Thread.onSpinWait();
            }
        }
        while (threads.getLast().getState() != Thread.State.TIMED_WAITING) {
            assertThat(mayCommit.getQueueLength()).isEqualTo(Transactions.MAX_UNDER_WAY);
        }

        assertThat(transactions.read().configs()).isEmpty();
        mayCommit.release(threads.size());
        for (var thread : threads) {
            thread.join();
        }
        assertThat(transactions.read().configs()).hasSize(threads.size());
    }

    @Test
    void aChangeThatMayHaveBeenMadeIsInTheDaemonsLog() {
        var transactions = proposingBy(_ -> List.of(new ProposalResult.Unknown("no answer")));
        var output = new ByteArrayOutputStream();
        var handler = new StreamHandler(output, new SimpleFormatter());
        var logger = Logger.getLogger(AuditLog.class.getName());
        logger.addHandler(handler);
        try {
            assertThatThrownBy(() -> CurrentActor.as(Actor.getDefaultInstance(), () -> create(transactions, "late")))
                    .isInstanceOf(ControlFailure.class);
        } finally {
            handler.flush();
            logger.removeHandler(handler);
        }

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("config late", "result=\"not known\"");
    }
}
