package dev.muster.manager.consensus.peer;

import dev.muster.api.TermResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks that this manager still leads, by asking the others for the newest term that they know. As long as a majority
 * knows no term later than this manager's, there is no leader in a later term. Ratis has a similar check, but reuses an
 * earlier result as long as nothing is committed, so a leader that was cut off would keep answering. It can go when
 * Ratis confirms each read with a later round of heartbeats, so that {@code FrozenLeaderIT} passes without it.
 *
 * <p>One round of questions runs at a time. Readers that arrive meanwhile share the next round, which begins after all
 * of them have arrived. Any thread.
 */
final class LeadershipCheck {
    /** A member's answer. */
    record Answer(long epoch, String member, long term) {
        static Answer of(TermResponse response) {
            return new Answer(response.getEpoch(), response.getRaftMemberId(), response.getTerm());
        }
    }

    /** The way to the other members. */
    interface Poll {
        /** Asks one member and returns immediately. */
        void ask(String member, AnswerListener callback);
    }

    /** Called once, in bounded time; with an empty value if there is no answer. */
    @FunctionalInterface
    interface AnswerListener {
        void onAnswer(Optional<Answer> answer);
    }

    private final ReadLog log;
    private final Poll poll;
    private @Nullable Round next;
    private boolean asking;

    LeadershipCheck(ReadLog log, Poll poll) {
        this.log = log;
        this.poll = poll;
    }

    /** The term in which this manager led at some moment after the call; 0 if that cannot be said. */
    CompletableFuture<Long> leadingTerm() {
        Round mine;
        boolean first;
        synchronized (this) {
            mine = next == null ? new Round() : next;
            first = !asking;
            asking = true;
            next = first ? null : mine;
        }
        if (first) {
            mine.begin();
        }
        return mine.result;
    }

    /** The same for another member's read. If the two are a majority, nobody else is asked. */
    CompletableFuture<Long> leadingTerm(Answer reader) {
        long term = ownTerm();
        return agrees(reader, term) && isMajority(Set.copyOf(List.of(log.member(), reader.member())))
                ? CompletableFuture.completedFuture(term)
                : leadingTerm();
    }

    /** A leadership is closed a moment after this member has voted for another. */
    private long ownTerm() {
        long term = log.leadingTerm();
        return log.term() == term ? term : 0;
    }

    private boolean agrees(Answer answer, long term) {
        return term != 0 && answer.epoch() == log.epoch() && answer.term() == term;
    }

    private boolean isMajority(Set<String> members) {
        return log.voters().stream()
                .allMatch(
                        voters -> 2 * voters.stream().filter(members::contains).count() > voters.size());
    }

    private void goOn() {
        Round waiting;
        synchronized (this) {
            waiting = next;
            next = null;
            asking = waiting != null;
        }
        if (waiting != null) {
            waiting.begin();
        }
    }

    private final class Round {
        private final CompletableFuture<Long> result = new CompletableFuture<>();
        private final Set<String> agreeing = new HashSet<>();
        private long term;
        private int outstanding;
        private boolean over;

        void begin() {
            var others = new HashSet<String>();
            synchronized (this) {
                term = ownTerm();
                log.voters().forEach(others::addAll);
                others.remove(log.member());
                agreeing.add(log.member());
                outstanding = others.size();
            }
            settle();
            others.forEach(member -> poll.ask(member, answer -> onAnswer(member, answer)));
        }

        private void onAnswer(String member, Optional<Answer> answer) {
            synchronized (this) {
                outstanding--;
                answer.filter(one -> one.member().equals(member) && agrees(one, term))
                        .ifPresent(one -> agreeing.add(member));
            }
            settle();
        }

        /** Ends the round if its outcome is certain. */
        private void settle() {
            long outcome;
            synchronized (this) {
                boolean agreed = term != 0 && isMajority(agreeing);
                if (over || !(agreed || term == 0 || outstanding == 0)) {
                    return;
                }
                over = true;
                outcome = agreed ? term : 0;
            }
            result.complete(outcome);
            goOn();
        }
    }
}
