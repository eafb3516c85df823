package dev.muster.manager.consensus.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.consensus.peer.LeadershipCheck.Answer;
import dev.muster.manager.consensus.peer.LeadershipCheck.AnswerListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Manager "a", which led in term 3 of epoch 7, and the requests with which it checks its leadership at the other
 * managers.
 */
class LeadershipCheckTest {
    private record Question(String member, AnswerListener callback) {}

    private final List<Question> questions = new ArrayList<>();
    private final ScriptedReadLog log = new ScriptedReadLog("a");

    private final LeadershipCheck check =
            new LeadershipCheck(log, (member, callback) -> questions.add(new Question(member, callback)));

    @BeforeEach
    void lead() {
        log.leadingTerm = 3;
    }

    /** Answers what was asked of that member first, and has not been answered. */
    private void answer(String member, long epoch, String as, long term) {
        take(member).onAnswer(Optional.of(new Answer(epoch, as, term)));
    }

    private void answer(String member, long term) {
        answer(member, 7, member, term);
    }

    private AnswerListener take(String member) {
        var asked = questions.stream()
                .filter(question -> question.member().equals(member))
                .findFirst()
                .orElseThrow();
        questions.remove(asked);
        return asked.callback();
    }

    @Test
    void oneOfTwoOthersIsEnough() {
        var outcome = check.leadingTerm();
        assertThat(outcome).isNotDone();

        answer("c", 3);

        assertThat(outcome).isCompletedWithValue(3L);
    }

    @Test
    void aMemberWithALaterTermDoesNotCount() {
        var outcome = check.leadingTerm();

        answer("b", 4);
        assertThat(outcome).isNotDone();
        answer("c", 4);

        assertThat(outcome).isCompletedWithValue(0L);
    }

    @Test
    void norDoesSilence() {
        var outcome = check.leadingTerm();

        take("b").onAnswer(Optional.empty());
        take("c").onAnswer(Optional.empty());

        assertThat(outcome).isCompletedWithValue(0L);
    }

    @Test
    void norAnotherGroupsMemberNorAnotherLogOfTheNode() {
        var outcome = check.leadingTerm();

        answer("b", 8, "b", 3);
        answer("c", 7, "c-with-a-new-log", 3);

        assertThat(outcome).isCompletedWithValue(0L);
    }

    @Test
    void whileMembersChangeBothMajoritiesHaveToAgree() {
        log.voters = List.of(Set.of("a", "b", "c", "d"), Set.of("a", "b", "c"));
        var outcome = check.leadingTerm();

        answer("b", 3);
        assertThat(outcome).isNotDone();
        answer("d", 3);

        assertThat(outcome).isCompletedWithValue(3L);
    }

    @Test
    void theOnlyMemberAsksNobody() {
        log.voters = List.of(Set.of("a"));

        assertThat(check.leadingTerm()).isCompletedWithValue(3L);
        assertThat(questions).isEmpty();
    }

    @Test
    void aFollowerIsNotConfirmed() {
        log.leadingTerm = 0;

        assertThat(check.leadingTerm()).isCompletedWithValue(0L);
    }

    @Test
    void norIsALeaderThatHasJustVotedForAnother() {
        log.term = 4;

        assertThat(check.leadingTerm()).isCompletedWithValue(0L);
        assertThat(check.leadingTerm(new Answer(7, "b", 3))).isCompletedWithValue(0L);
    }

    @Test
    void aReaderThatMakesTheMajorityIsEnough() {
        assertThat(check.leadingTerm(new Answer(7, "b", 3))).isCompletedWithValue(3L);
        assertThat(questions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "7, b, 4, a b c",
        "8, b, 3, a b c",
        "7, a, 3, a b c",
        "7, d, 3, a b c",
        "0, '', 0, a b c",
        "7, b, 3, a b c d"
    })
    void forAnyOtherReaderTheMembersAreAsked(long epoch, String member, long term, String voters) {
        log.voters = List.of(Set.of(voters.split(" ", -1)));

        assertThat(check.leadingTerm(new Answer(epoch, member, term))).isNotDone();
        assertThat(questions).extracting(Question::member).contains("b", "c");
    }

    @Test
    void answersToAnEarlierQuestionDoNotCountForWhoCameLater() {
        var first = check.leadingTerm();
        var second = check.leadingTerm();
        var third = check.leadingTerm();
        assertThat(questions).hasSize(2);

        answer("b", 3);

        assertThat(first).isCompletedWithValue(3L);
        assertThat(second).isNotDone();
        // What c says now was asked in the first round; then it hears of a later term.
        answer("c", 3);
        assertThat(second).isNotDone();
        answer("b", 4);
        answer("c", 4);
        assertThat(second).isCompletedWithValue(0L);
        assertThat(third).isCompletedWithValue(0L);
    }

    @Test
    void afterARoundTheNextOneIsAskedForAnew() {
        var _ = check.leadingTerm();
        answer("b", 3);
        answer("c", 3);

        var again = check.leadingTerm();

        assertThat(questions).hasSize(2);
        answer("c", 3);
        assertThat(again).isCompletedWithValue(3L);
    }
}
