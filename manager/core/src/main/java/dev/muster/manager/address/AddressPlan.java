package dev.muster.manager.address;

import dev.muster.api.AddressReport.Role;
import dev.muster.api.FloatingAddress;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.FloatingAddress.FormerHolder;
import dev.muster.api.FloatingAddressOrBuilder;
import dev.muster.api.Node;
import dev.muster.api.Timestamps;
import dev.muster.api.check.AddressSyntax;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The next step for one floating address. A change that could break connections takes two steps. First all candidates
 * learn of a new candidate, or of a holder that is about to yield. When they have confirmed that revision, the new one
 * starts, or the holder lowers its priority. Pure.
 */
public final class AddressPlan {
    /** As long as HAProxy keeps a connection after a reload. */
    static final Duration HANDOVER = Duration.ofHours(1);

    /** Longer than the reports of the old and the new holder can be apart. */
    static final Duration CLAIM_DELAY = Duration.ofSeconds(10);

    private final FloatingAddress before;
    private final AddressCandidates known;
    private final Predicate<Node> eligible;
    private final Instant now;

    private AddressPlan(ClusterState state, FloatingAddress before, Instant now) {
        this.before = before;
        this.known = new AddressCandidates(state, before);
        this.eligible = known.eligible();
        this.now = now;
    }

    public static FloatingAddress next(ClusterState state, FloatingAddress address, Instant now) {
        return new AddressPlan(state, address, now).next();
    }

    /** When {@link #next} may give another result although the state is the same. */
    public static Optional<Instant> wakeup(FloatingAddress address, Instant now) {
        return Stream.concat(
                        address.getFormerHoldersList().stream().map(former -> Timestamps.instant(former.getUntil())),
                        Stream.of(
                                Timestamps.instant(address.getUnsettledSince()).plus(CLAIM_DELAY)))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    private FloatingAddress next() {
        var next = before.toBuilder().clearCandidates().clearFormerHolders().addAllFormerHolders(formerHolders());
        next.addAllCandidates(members(next));
        boolean revised = !toConfirm(next).equals(toConfirm(before));
        if (revised) {
            next.setRevision(before.getRevision() + 1);
        }
        boolean confirmed = next.getCandidatesList().stream()
                .filter(Candidate::getAdmitted)
                .map(this::node)
                .allMatch(node ->
                        AddressCandidates.isDown(node) || known.report(node).getRevision() == next.getRevision());
        boolean claims = isHeldByLostNode();
        for (var candidate : next.getCandidatesBuilderList()) {
            var node = node(candidate);
            boolean yields = shouldYield(node) && (candidate.getYields() || confirmed || !handsOver(node));
            candidate
                    .setAdmitted(candidate.getAdmitted() || confirmed)
                    .setYields(yields)
                    .setClaims(claims && !AddressCandidates.isDown(node))
                    .setDown(AddressCandidates.isDown(node));
        }
        var paused = pausedHolders();
        next.getCandidatesBuilderList().forEach(one -> one.setPausesHook(paused.contains(one.getNodeId())));
        next.clearGateways().addAllGateways(gateways());
        if (known.holders().size() == 1 && known.unreportedHolders().isEmpty()) {
            next.clearUnsettledSince();
        } else if (!next.hasUnsettledSince()) {
            next.setUnsettledSince(Timestamps.of(now));
        }
        return next.build();
    }

    /** All holders but the best one. A new holder still runs its hook once: the other one may have just died. */
    private List<String> pausedHolders() {
        if (before.getSpec().getHook().isEmpty()) {
            return List.of();
        }
        return known.holders().stream()
                .sorted(Comparator.comparing((Node node) -> !AddressCandidates.isReady(node))
                        .thenComparing(node -> !known.report(node).getProblem().isEmpty())
                        .thenComparing(this::shouldYield))
                .skip(1)
                .map(Node::getId)
                .toList();
    }

    /** They tell a host that boots without its gateway that it should answer. With a hook, hosts may share no subnet. */
    private List<String> gateways() {
        if (!before.getSpec().getHook().isEmpty()) {
            return List.of();
        }
        return known.nodes().stream()
                .map(node -> known.report(node).getGateway())
                .filter(text -> AddressSyntax.literal(text).isPresent())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Object> toConfirm(FloatingAddressOrBuilder address) {
        return List.of(
                address.getCandidatesList().stream()
                        .map(Candidate::getDataPathAddress)
                        .toList(),
                address.getFormerHoldersList().stream()
                        .map(FormerHolder::getLinkAddressesList)
                        .toList());
    }

    /**
     * The entry of a node that still holds the address is renewed, so that its time counts from the move. A node that is
     * down stays: its host may be alive, and the others see for themselves if it is not.
     */
    private List<FormerHolder> formerHolders() {
        var formers = new LinkedHashMap<String, FormerHolder>();
        for (var former : before.getFormerHoldersList()) {
            if (known.state().node(former.getNodeId()).isPresent()
                    && now.isBefore(Timestamps.instant(former.getUntil()))) {
                formers.put(former.getNodeId(), former);
            }
        }
        var until = now.plus(HANDOVER).truncatedTo(ChronoUnit.MINUTES);
        for (var node : known.nodes()) {
            if ((shouldYield(node) && handsOver(node)) || mayStillHold(node)) {
                formers.put(
                        node.getId(),
                        FormerHolder.newBuilder()
                                .setNodeId(node.getId())
                                .addAllLinkAddresses(known.report(node).getLinkAddressesList().stream()
                                        .limit(2)
                                        .filter(text ->
                                                AddressSyntax.literal(text).isPresent())
                                        .toList())
                                .setUntil(Timestamps.of(until))
                                .build());
            }
        }
        return List.copyOf(formers.values());
    }

    /** A node that is no longer eligible stays while it holds the address or finishes its connections. */
    private List<Candidate> members(FloatingAddressOrBuilder next) {
        var formers = next.getFormerHoldersList().stream()
                .map(FormerHolder::getNodeId)
                .toList();
        var members = new ArrayList<Candidate>();
        for (var candidate : before.getCandidatesList()) {
            known.state()
                    .node(candidate.getNodeId())
                    .filter(node -> eligible.test(node) || known.holds(node) || formers.contains(node.getId()))
                    .ifPresent(node -> members.add(
                            node.getStatus().getAddress().equals(candidate.getDataPathAddress())
                                    ? candidate
                                    : AddressCandidates.of(node)));
        }
        // A node that is down may still hold the address, and gives it up only to candidates that it knows.
        boolean replaces = !known.holders().isEmpty() || known.nodes().stream().allMatch(AddressCandidates::isDown);
        var lost = new ArrayList<>(members.stream()
                .filter(one -> replaces && AddressCandidates.isDown(node(one)))
                .toList());
        long free = AddressCandidates.MAX
                - members.stream().map(this::node).filter(eligible).count();
        if (free > 0 || !lost.isEmpty()) {
            for (var spare : known.spares()) {
                if (free-- <= 0) {
                    if (lost.isEmpty()) {
                        break;
                    }
                    members.remove(lost.removeFirst());
                }
                members.add(AddressCandidates.of(spare));
            }
        }
        return members;
    }

    /** The keepalived of a node whose daemon is gone keeps the address, while that node's view of the tasks grows old. */
    private boolean isHeldByLostNode() {
        return known.holders().isEmpty()
                && before.hasUnsettledSince()
                && !now.isBefore(Timestamps.instant(before.getUnsettledSince()).plus(CLAIM_DELAY))
                && known.nodes().stream().anyMatch(AddressCandidates::isDown);
    }

    private boolean mayStillHold(Node node) {
        return known.holders().isEmpty()
                && known.report(node).getRole() == Role.HOLDER
                && before.getSpec().getHook().isEmpty();
    }

    private boolean shouldYield(Node node) {
        return NodeEligibility.isDrained(node)
                || !eligible.test(node)
                || known.report(node).getLeaving()
                || (AddressCandidates.isFirewalled(node)
                        && !known.nodes().stream().allMatch(AddressCandidates::isFirewalled));
    }

    /** Clouds drop the packets that are passed on, so an address with a hook just moves. */
    private boolean handsOver(Node node) {
        return known.holds(node) && before.getSpec().getHook().isEmpty();
    }

    private Node node(FloatingAddress.CandidateOrBuilder candidate) {
        return known.state().node(candidate.getNodeId()).orElseThrow();
    }
}
