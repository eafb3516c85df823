package dev.muster.manager.control.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DeployedCommit;
import dev.muster.api.Driver;
import dev.muster.api.FollowFailure;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.Hook;
import dev.muster.api.Node;
import dev.muster.api.NodeVolume;
import dev.muster.api.ServiceHistoryRequest;
import dev.muster.api.Task;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Removes from responses what the caller may not see. Only operators see the values of environment variables, which
 * often hold passwords, and the passwords in mount options. Only admins see join tokens, client certificates and
 * waiting notifications. Pure.
 */
final class Visible {
    private static final String HIDDEN = "(hidden)";

    /** Matches a password in mount options: of CIFS, where two commas stand for one, or of Ceph. */
    private static final Pattern PASSWORD = Pattern.compile(
            "(?i)(?<![^,])(\\s*(?:(?:pass(?:word|wd)?[0-9]?|secret)=|user(?:name)?=[^,%]*%))(?:[^,]++|,,)*+");

    /** Matches the password in an address such as {@code //user:password@host/share}. */
    private static final Pattern IN_ADDRESS = Pattern.compile("(?s)^([^/]*//[^/:@]*:).*@");

    private static final JsonMapper JSON = new JsonMapper();

    private Visible() {}

    /** Restricts a viewer's request, so that it does not ask for values that may be passwords. */
    static ServiceHistoryRequest asked(HttpCaller caller, ServiceHistoryRequest request) {
        return caller.role().seesValues()
                ? request
                : request.toBuilder().setShowValues(false).build();
    }

    /** Filters the response to one of Muster's calls. */
    static <M extends Message> M to(HttpCaller caller, M answer) {
        if (caller.role() == UserRole.ADMIN) {
            return answer;
        }
        Message shown = answer instanceof GetClusterResponse cluster ? forOthers(cluster) : answer;
        @SuppressWarnings("unchecked") // Only fields have changed.
        M visible = (M) (caller.role().seesValues() ? shown : withoutValues(shown));
        return visible;
    }

    private static GetClusterResponse forOthers(GetClusterResponse answer) {
        var shown = answer.toBuilder().clearWorkerToken().clearManagerToken();
        if (answer.getCluster().getApiClientsCount() > 0) {
            shown.getClusterBuilder().clearApiClients();
        }
        if (answer.getCluster().hasNotifications()) {
            shown.getClusterBuilder().getNotificationsBuilder().clearQueue();
        }
        return shown.build();
    }

    private static Message withoutValues(Message message) {
        return switch (message) {
            case ContainerSpec container ->
                withoutInnerValues(container.toBuilder()
                        .clearEnv()
                        .addAllEnv(hiddenEnv(container.getEnvList()))
                        .build());
            case Hook step ->
                step.toBuilder()
                        .clearEnv()
                        .addAllEnv(hiddenEnv(step.getEnvList()))
                        .build();
            case Driver driver ->
                driver.toBuilder()
                        .putAllOptions(withoutPasswords(driver.getOptionsMap()))
                        .build();
            case NodeVolume volume ->
                volume.toBuilder()
                        .putAllOptions(withoutPasswords(volume.getOptionsMap()))
                        .build();
            case FollowFailure failure -> failure.toBuilder().clearDetail().build();
            case DeployedCommit commit -> commit.toBuilder().clearWarnings().build();
            // Lists of these are long, and they have no values.
            case Task _, Node _ -> message;
            default -> withoutInnerValues(message);
        };
    }

    private static Message withoutInnerValues(Message message) {
        var shown = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                shown.setField(
                        field,
                        value instanceof List<?> many
                                ? many.stream()
                                        .map(one -> withoutValues((Message) one))
                                        .toList()
                                : withoutValues((Message) value));
            }
        });
        return shown.build();
    }

    /** Filters the JSON of a node's own containers, images and volumes, which come from no call of the cluster. */
    static Exchange to(HttpCaller caller, Exchange exchange) {
        return caller.role().seesValues() ? exchange : exchange.filteringJson(Visible::withoutValues);
    }

    private static byte[] withoutValues(byte[] json) {
        try {
            JsonNode whole = JSON.readTree(json);
            JsonNode shown = whole.deepCopy();
            hideValues(shown);
            return shown.equals(whole) ? json : JSON.writeValueAsBytes(shown);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void hideValues(JsonNode node) {
        if (node.path("Env") instanceof ArrayNode env) {
            for (int i = 0; i < env.size(); i++) {
                env.set(i, withoutValue(env.path(i).asText()));
            }
        }
        if (node.path("Options") instanceof ObjectNode options) {
            options.properties().stream()
                    .filter(option -> option.getValue().isTextual())
                    .toList()
                    .forEach(option -> options.put(
                            option.getKey(), withoutPasswords(option.getValue().asText())));
        }
        node.forEach(Visible::hideValues);
    }

    private static Map<String, String> withoutPasswords(Map<String, String> options) {
        var shown = new LinkedHashMap<>(options);
        shown.replaceAll((_, value) -> withoutPasswords(value));
        return shown;
    }

    private static String withoutPasswords(String option) {
        return IN_ADDRESS
                .matcher(PASSWORD.matcher(option).replaceAll("$1" + HIDDEN))
                .replaceFirst("$1" + HIDDEN + "@");
    }

    private static List<String> hiddenEnv(List<String> variables) {
        return variables.stream().map(Visible::withoutValue).toList();
    }

    private static String withoutValue(String variable) {
        int equals = variable.indexOf('=');
        return equals < 0 ? variable : variable.substring(0, equals + 1) + HIDDEN;
    }
}
