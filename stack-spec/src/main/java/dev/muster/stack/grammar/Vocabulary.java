package dev.muster.stack.grammar;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Mount;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.UpdateConfig;
import dev.muster.api.text.LetterCase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The words of one setting of a service, and what they stand for. Commands, stack files and Docker's API use the same
 * ones: the names of the model's values in lower case. The case of a word does not matter, and the empty word is the
 * setting's default.
 */
public final class Vocabulary<E extends Enum<E>> {

    public static final Vocabulary<ServiceMode> SERVICE_MODE =
            new Vocabulary<>("", ServiceMode.REPLICATED, List.of(ServiceMode.values()));

    /** The failure actions of updates and rollbacks. A failed rollback with the action "rollback" pauses. */
    public static final Vocabulary<UpdateConfig.FailureAction> FAILURE_ACTION = new Vocabulary<>(
            "",
            UpdateConfig.FailureAction.PAUSE,
            List.of(
                    UpdateConfig.FailureAction.PAUSE,
                    UpdateConfig.FailureAction.CONTINUE,
                    UpdateConfig.FailureAction.ROLLBACK));

    public static final Vocabulary<UpdateConfig.Order> UPDATE_ORDER = new Vocabulary<>(
            "", UpdateConfig.Order.STOP_FIRST, List.of(UpdateConfig.Order.START_FIRST, UpdateConfig.Order.STOP_FIRST));

    public static final Vocabulary<RestartPolicy.Condition> RESTART_CONDITION = new Vocabulary<>(
            "",
            RestartPolicy.Condition.ANY,
            List.of(RestartPolicy.Condition.NONE, RestartPolicy.Condition.ON_FAILURE, RestartPolicy.Condition.ANY));

    public static final Vocabulary<EndpointSpec.Mode> ENDPOINT_MODE =
            new Vocabulary<>("", EndpointSpec.Mode.VIP, List.of(EndpointSpec.Mode.VIP, EndpointSpec.Mode.DNSRR));

    public static final Vocabulary<PortProtocol> PORT_PROTOCOL = new Vocabulary<>(
            "PROTOCOL_",
            PortProtocol.PROTOCOL_TCP,
            List.of(PortProtocol.PROTOCOL_TCP, PortProtocol.PROTOCOL_UDP, PortProtocol.PROTOCOL_SCTP));

    public static final Vocabulary<PublishMode> PUBLISH_MODE = new Vocabulary<>(
            "PUBLISH_", PublishMode.PUBLISH_INGRESS, List.of(PublishMode.PUBLISH_INGRESS, PublishMode.PUBLISH_HOST));

    public static final Vocabulary<Mount.Type> MOUNT_TYPE = new Vocabulary<>(
            "",
            Mount.Type.VOLUME,
            List.of(
                    Mount.Type.BIND,
                    Mount.Type.VOLUME,
                    Mount.Type.TMPFS,
                    Mount.Type.NPIPE,
                    Mount.Type.IMAGE,
                    Mount.Type.CLUSTER));

    public static final Vocabulary<BindRecursion> BIND_RECURSION =
            new Vocabulary<>("", BindRecursion.ENABLED, List.of(BindRecursion.values()));

    private final E unset;
    private final Map<String, E> values = new LinkedHashMap<>();

    /**
     * Creates a vocabulary.
     *
     * @param prefix the common prefix of the values' names, which is not part of their words
     */
    private Vocabulary(String prefix, E unset, List<E> known) {
        this.unset = unset;
        for (E value : known) {
            String name = value.name().substring(prefix.length());
            values.put(LetterCase.lower(name).replace('_', '-'), value);
        }
    }

    /** The value for a word; empty if the setting has no such word. */
    public Optional<E> find(String word) {
        return word.isEmpty() ? Optional.of(unset) : Optional.ofNullable(values.get(LetterCase.lower(word)));
    }

    /** The word for a value. A value that this version does not know gets the word of the default. */
    public String word(E value) {
        E known = values.containsValue(value) ? value : unset;
        return values.entrySet().stream()
                .filter(entry -> entry.getValue() == known)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    public List<String> words() {
        return List.copyOf(values.keySet());
    }

    /** For messages: {@code none, on-failure or any}. */
    public String choice() {
        List<String> words = words();
        return String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
    }
}
