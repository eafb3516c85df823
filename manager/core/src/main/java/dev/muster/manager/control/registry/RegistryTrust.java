package dev.muster.manager.control.registry;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.ListTrustRulesRequest;
import dev.muster.api.ListTrustRulesResponse;
import dev.muster.api.RemoveTrustRuleRequest;
import dev.muster.api.RemoveTrustRuleResponse;
import dev.muster.api.SetTrustRuleRequest;
import dev.muster.api.SetTrustRuleResponse;
import dev.muster.api.TrustRule;
import dev.muster.api.image.SigningKeys;
import dev.muster.api.image.TrustRules;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.TrustedImages;
import dev.muster.rpc.ObjectType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Stores, lists and removes the rules that say which images must be signed. Any thread. */
public record RegistryTrust(Transactions transactions) {
    /** Every node gets all rules with each message about its session. */
    private static final int MAX_RULES = 50;

    private static final int MAX_KEYS = 8;
    private static final int MAX_NAMES = 10;

    public SetTrustRuleResponse set(SetTrustRuleRequest request) {
        var pattern = valid(() -> TrustRules.pattern(request.getName()));
        var keys = valid(() -> request.getKeysList().stream()
                .flatMap(text -> SigningKeys.parse(text).stream())
                .distinct()
                .limit(MAX_KEYS + 1)
                .toList());
        if (keys.isEmpty() || keys.size() > MAX_KEYS) {
            throw ControlFailure.invalid("a trust rule needs 1 to " + MAX_KEYS + " keys");
        }
        var rule = TrustRule.newBuilder().setPattern(pattern).addAllKeys(keys).build();
        var dropped = transactions.commit("SetTrustRule", (state, changes) -> {
            var rules = byPattern(state);
            var before = rules.getOrDefault(pattern, TrustRule.getDefaultInstance());
            rules.put(pattern, rule);
            if (rules.size() > MAX_RULES) {
                throw ControlFailure.precondition("a cluster keeps at most " + MAX_RULES
                        + " trust rules: remove one with `muster registry untrust`");
            }
            store(state, changes, rules, "SetTrustRule", rule);
            return before.getKeysList().stream()
                    .filter(key -> !keys.contains(key))
                    .toList();
        });
        var state = transactions.afterwards();
        var response = SetTrustRuleResponse.newBuilder()
                .setRule(rule)
                .addAllServices(TrustedImages.services(state, _ -> true).getOrDefault(pattern, Set.of()));
        if (!dropped.isEmpty()) {
            response.addWarnings("The rule no longer has these keys: " + SigningKeys.shortIds(dropped));
        }
        return response.addAllWarnings(warnings(state)).build();
    }

    public ListTrustRulesResponse list(ListTrustRulesRequest request) {
        var state = transactions.read();
        var response = ListTrustRulesResponse.newBuilder();
        var services = TrustedImages.services(state, _ -> true);
        for (var rule : TrustedImages.rules(state)) {
            response.addEntriesBuilder()
                    .setRule(rule)
                    .addAllServices(services.getOrDefault(rule.getPattern(), Set.of()));
        }
        return response.addAllWarnings(warnings(state)).build();
    }

    public RemoveTrustRuleResponse remove(RemoveTrustRuleRequest request) {
        return transactions.commit("RemoveTrustRule", (state, changes) -> {
            var rules = byPattern(state);
            var pattern = rules.containsKey(request.getName())
                    ? request.getName()
                    : valid(() -> TrustRules.pattern(request.getName()));
            var rule = rules.remove(pattern);
            if (rule == null) {
                throw ControlFailure.notFound("trust rule", pattern);
            }
            store(state, changes, rules, "RemoveTrustRule", rule);
            return RemoveTrustRuleResponse.newBuilder().setPattern(pattern).build();
        });
    }

    private static Map<String, TrustRule> byPattern(ClusterState state) {
        var rules = new TreeMap<String, TrustRule>();
        TrustedImages.rules(state).forEach(rule -> rules.put(rule.getPattern(), rule));
        return rules;
    }

    private static void store(
            ClusterState state,
            ChangeSetBuilder changes,
            Map<String, TrustRule> rules,
            String action,
            TrustRule changed) {
        changes.update(Lookup.cluster(state).toBuilder()
                .clearTrustRules()
                .addAllTrustRules(rules.values())
                .build());
        changes.actor()
                .ifPresent(actor -> changes.audit(AuditEntry.newBuilder()
                        .setActor(actor)
                        .setAction(action)
                        .addSubjects(AuditSubject.newBuilder()
                                .setType(ObjectType.REGISTRY.word())
                                .setName(changed.getPattern()))
                        .setDetail("keys " + SigningKeys.shortIds(changed.getKeysList()))
                        .build()));
    }

    /** Where unsigned images can still start. */
    public static List<String> warnings(ClusterState state) {
        var warnings = new ArrayList<String>();
        var unpinned = new TreeSet<String>();
        TrustedImages.services(state, image -> !image.contains("@")).values().forEach(unpinned::addAll);
        if (!unpinned.isEmpty()) {
            warnings.add(
                    "These services have a tag without a digest, so their new tasks run it unchecked until you deploy the image again: "
                            + some(unpinned));
        }
        return warnings;
    }

    private static String some(Collection<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    private static <T> T valid(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}
