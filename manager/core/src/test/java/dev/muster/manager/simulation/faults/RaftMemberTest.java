package dev.muster.manager.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.simulation.faults.RaftMessage.Append;
import dev.muster.manager.simulation.faults.RaftMessage.Entry;
import dev.muster.manager.simulation.faults.RaftMessage.ReadAnswer;
import dev.muster.manager.simulation.faults.RaftMessage.ReadRequest;
import dev.muster.manager.simulation.faults.RaftMessage.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The fake log ignores answers that arrive too late. Few seeds reach these cases. */
class RaftMemberTest {
    private static final Vote VOTE = new Vote(1, true);

    private final Timeline timeline = new Timeline();
    private final Host host = new Host("a", timeline, new Fibers(timeline), new SplittableRandom(1));
    private final RaftMember.Disk disk = new RaftMember.Disk();
    private final List<RaftMessage> sent = new ArrayList<>();

    @Test
    void aLateVoteDoesNotElectALeaderThatHasSteppedDown() {
        var member = elected();
        runUntil(() -> member.leader().isEmpty());

        member.receive("c", VOTE);

        assertThat(member.term()).isEqualTo(VOTE.term());
        assertThat(member.leader()).isEmpty();
    }

    @Test
    void lateVotesDoNotElectALeaderThatHasRestarted() {
        var _ = elected();
        var member = restart();

        member.receive("b", VOTE);
        member.receive("c", VOTE);

        assertThat(member.leader()).isEmpty();
    }

    @Test
    void theAnswerToAReadFromBeforeARestartDoesNotAnswerANewRead() {
        var answers = new ArrayList<Integer>();
        long earlier = read(restart(), answers);
        var member = restart();
        long later = read(member, answers);

        member.receive("b", new ReadAnswer(1, earlier, 5));
        member.receive("b", new ReadAnswer(1, later, 9));

        assertThat(answers).containsExactly(9);
    }

    /** Returns the number of the request. */
    private long read(RaftMember member, List<Integer> answers) {
        member.receive("b", new Append(1, 0, 0, List.of(), 0, 0));
        member.readIndex(answers::add);
        return ((ReadRequest) sent.getLast()).number();
    }

    private RaftMember elected() {
        var member = restart();
        runUntil(() -> member.term() == VOTE.term());
        member.receive("b", VOTE);
        assertThat(member.leader()).contains("a");
        return member;
    }

    private void runUntil(BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).isLessThan(100);
            timeline.step();
        }
    }

    private RaftMember restart() {
        host.kill();
        host.start();
        var machine = new RaftMember.Machine() {
            @Override
            public void apply(int index, Entry entry) {}

            @Override
            public void abandoned(Entry entry) {}

            @Override
            public void leadershipChanged() {}
        };
        return new RaftMember(host, List.of("b", "c"), (_, message) -> sent.add(message), disk, Plant.NONE, machine);
    }
}
