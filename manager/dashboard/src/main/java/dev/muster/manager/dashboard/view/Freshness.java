package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How reliable a page's data is, and where else to look. Pure.
 *
 * @param sentence shown above the page; empty if the answering manager has a leader
 * @param more an explanation of the sentence, with advice
 * @param readOnly whether changes are impossible now
 * @param others where the other managers serve the dashboard
 */
public record Freshness(Mark mark, String sentence, String more, boolean readOnly, List<Peer> others, Contact contact) {
    /** An election is usually over within this time, and need not be shown. */
    private static final Duration ELECTION = Duration.ofSeconds(2);

    /** The dashboard of another manager. */
    public record Peer(String name, String address) {}

    /**
     * A manager's contact with the other managers.
     *
     * @param node its own id
     * @param leaderless since when it has had no leader; empty while there is one
     * @param answering how many of {@code all} managers answer, if they are too few to elect a leader; otherwise both
     *     are 0
     * @param silent the Raft member ids of those that then do not answer
     * @param outage why there are too few, and what to do; empty if there are enough
     * @param lags how many log entries each other manager lacks, by Raft member id; empty unless this one leads
     */
    public record Contact(
            String node,
            Optional<Instant> leaderless,
            int answering,
            int all,
            Set<String> silent,
            String outage,
            Map<String, Long> lags) {}

    public static Freshness of(ClusterState state, Contact contact, Instant now) {
        List<Peer> others = others(state, contact.node());
        if (contact.leaderless()
                .filter(since -> !now.isBefore(since.plus(ELECTION)))
                .isEmpty()) {
            return new Freshness(Mark.OK, "", "", false, others, contact);
        }
        String since = new Age(contact.leaderless().get(), now).clock();
        if (contact.outage().isEmpty()) {
            return new Freshness(
                    Mark.RUN, "The managers are electing a leader.", "Changes wait for it.", false, others, contact);
        }
        String sentence;
        if (contact.answering() == 1) {
            sentence = "This manager has had no contact with other managers since " + since + ". What you see is from"
                    + " then.";
        } else if (contact.answering() > 1) {
            sentence = "Only " + contact.answering() + " of " + contact.all() + " managers respond, since " + since
                    + ". Nothing can be changed.";
        } else {
            sentence = "This manager is not a voting member yet. What you see may be old.";
        }
        String advice = contact.answering() == 1 && !others.isEmpty()
                ? "Check the other managers first. If their dashboards look normal, only this manager is cut off. "
                : "";
        return new Freshness(Mark.BAD, sentence, advice + Words.sentence(contact.outage()), true, others, contact);
    }

    /** The time of the data on a page, if it is old. */
    Optional<Instant> asOf() {
        return readOnly ? contact.leaderless() : Optional.empty();
    }

    /** The summary of the whole cluster while the data is old: the managers are all that is known. */
    Optional<Summary> summary() {
        return asOf().map(_ -> new Summary(
                Mark.BAD,
                contact.answering() == 0
                        ? "This manager is not part of a majority."
                        : contact.answering() + " of " + contact.all() + " managers "
                                + (contact.answering() == 1 ? "responds." : "respond."),
                "The state of the containers is not known here, none is restarted, and nothing can be changed.",
                "no majority"));
    }

    private static List<Peer> others(ClusterState state, String self) {
        return state.managers().values().stream()
                .filter(node -> !node.getId().equals(self)
                        && !node.getDescription().getDashboard().isEmpty())
                .map(Freshness::peer)
                .sorted(Comparator.comparing(Peer::name).thenComparing(Peer::address))
                .toList();
    }

    private static Peer peer(Node node) {
        return new Peer(Nodes.name(node), "https://" + node.getDescription().getDashboard());
    }
}
