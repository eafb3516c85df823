package dev.muster.manager.control.request;

import dev.muster.api.ClusterLogin;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TrustRule;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.TrustRules;
import dev.muster.api.service.Canaries;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.image.registry.Signatures.Answer;
import dev.muster.manager.image.registry.Signatures.Question;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.TrustedImages;
import dev.muster.manager.state.write.Writer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Refuses a change that gives a service an image without the signature that a trust rule asks for. It reads the change
 * set and not the request, so that no call can miss it. Images that a service has already are not checked again. For
 * one request and one thread.
 */
final class SignatureCheck {
    private static final int MAX_PARALLEL = 16;

    /** Only a change of the rules, the logins or the service itself brings new questions. */
    private static final int MAX_ROUNDS = 4;

    /** Ends a decision that needs answers from registries. */
    private static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Signatures signatures;
    private final Map<Question, Answer> answers = new HashMap<>();
    private final Set<Question> open = new LinkedHashSet<>();

    SignatureCheck(Signatures signatures) {
        this.signatures = signatures;
    }

    /** Registries are slow, so the decision is made again once they have answered, and no stale one is proposed. */
    <T> T run(Writer.Decision<T> decision, Function<Writer.Decision<T>, T> runner) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            try {
                return runner.apply((state, changes) -> {
                    var result = decision.decide(state, changes);
                    check(state, changes);
                    return result;
                });
            } catch (Unanswered _) {
                open.stream()
                        .gather(Gatherers.mapConcurrent(
                                MAX_PARALLEL, question -> Map.entry(question, signatures.verify(question))))
                        .toList()
                        .forEach(answer -> answers.put(answer.getKey(), answer.getValue()));
                open.clear();
            }
        }
        throw ControlFailure.outOfSequence();
    }

    private void check(ClusterState state, ChangeSetBuilder changes) {
        if (TrustedImages.rules(state).isEmpty()) {
            return;
        }
        for (var change : changes.build().getChangesList()) {
            var service = change.getObject().getService();
            var running =
                    state.service(service.getId()).map(SignatureCheck::running).orElse(List.of());
            for (var image : TrustedImages.of(service.getSpec())) {
                if (!running.contains(image)) {
                    TrustedImages.ruleFor(state, image)
                            .ifPresent(rule -> require(state, service.getSpec(), image, rule));
                }
            }
        }
        if (!open.isEmpty()) {
            throw new Unanswered();
        }
    }

    /** With the image of the stable tasks, so that bad canaries can be ended without a registry. */
    private static List<String> running(Service service) {
        return Stream.of(service, Canaries.stable(service))
                .flatMap(each -> TrustedImages.of(each.getSpec()).stream())
                .toList();
    }

    private void require(ClusterState state, ServiceSpec spec, String image, TrustRule rule) {
        var pinned = ImageReference.find(image)
                .filter(found -> found.digest().isPresent())
                .orElseThrow(() ->
                        refusal(spec, image, rule, "it has no digest to check. Deploy it by its name at its registry"));
        var shared = SharedImages.find(state, pinned);
        if (shared.flatMap(found -> TrustedImages.signature(found, pinned, rule))
                .isPresent()) {
            return;
        }
        var question = new Question(
                pinned, rule, state.loginFor(image).map(ClusterLogin::getAuth), TrustedImages.auth(spec, image));
        switch (answers.get(question)) {
            case null -> open.add(question);
            case Signatures.Signed _ -> {}
            case Signatures.Unsigned(String reason) ->
                throw refusal(
                        spec,
                        image,
                        rule,
                        shared.isEmpty()
                                ? reason
                                : "it was shared without a signature by a key of the rule. Push and sign it, then share it again or unshare it");
        }
    }

    private static ControlFailure refusal(ServiceSpec spec, String image, TrustRule rule, String reason) {
        return ControlFailure.invalid("service " + Names.of(spec) + ": " + TrustRules.refusal(rule, image, reason));
    }
}
