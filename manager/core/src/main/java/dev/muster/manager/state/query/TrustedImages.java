package dev.muster.manager.state.query;

import dev.muster.api.Cluster;
import dev.muster.api.Hook;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.TrustRule;
import dev.muster.api.VerifiedSignature;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.TrustRules;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the cluster's trust rules, and what they apply to. Pure. */
public final class TrustedImages {
    private TrustedImages() {}

    public static List<TrustRule> rules(ClusterState state) {
        return state.cluster().map(Cluster::getTrustRulesList).orElse(List.of());
    }

    /** Empty if the image needs no signature. */
    public static Optional<TrustRule> ruleFor(ClusterState state, String image) {
        return TrustRules.matching(rules(state), image);
    }

    /** The images of a service and of its hooks. */
    public static List<String> of(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return Stream.concat(
                        Stream.of(container.getImage()),
                        container.getHooks().getPreStartList().stream().map(Hook::getImage))
                .filter(image -> !image.isEmpty())
                .toList();
    }

    /** The service's own credentials for one of its images. They go to no other registry than that of its main image. */
    public static String auth(ServiceSpec spec, String image) {
        var container = spec.getTask().getContainer();
        return ImageReference.registryOf(image).equals(ImageReference.registryOf(container.getImage()))
                ? container.getPull().getRegistryAuth()
                : "";
    }

    /** The names of the services that each rule applies to, by its pattern, counting only the accepted images. */
    public static Map<String, Set<String>> services(ClusterState state, Predicate<String> accepted) {
        var names = new HashMap<String, Set<String>>();
        for (var service : state.services().values()) {
            for (var image : of(service.getSpec())) {
                var rule = ruleFor(state, image);
                if (rule.isPresent() && !service.getPendingDelete() && accepted.test(image)) {
                    names.computeIfAbsent(rule.get().getPattern(), _ -> new TreeSet<>())
                            .add(service.getSpec().getAnnotations().getName());
                }
            }
        }
        return names;
    }

    /** The signature with which an image was shared under this name, if the rule still has its key. */
    public static Optional<VerifiedSignature> signature(SharedImage shared, ImageReference name, TrustRule rule) {
        return shared.getSignaturesList().stream()
                .filter(signature -> signature.getRepository().equals(TrustRules.repository(name))
                        && TrustRules.hasKey(rule, signature.getKeyId()))
                .findFirst();
    }
}
