package dev.muster.manager.control.service;

import com.google.protobuf.ByteString;
import dev.muster.api.Config;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.document.SopsFile;
import java.util.LinkedHashSet;
import java.util.List;

/** Warns of secrets, configs and variables that containers get encrypted, as after {@code docker stack deploy}. Pure. */
public final class EncryptedContents {
    private static final String NOT_DECRYPTED = " encrypted with SOPS, and containers get it that way: ";
    private static final String REMEDY =
            "only `muster stack deploy`, the dashboard and followed stacks decrypt files, with the key from `muster stack key`";

    private static final List<ByteString> AGE = List.of(
            ByteString.copyFromUtf8("age-encryption.org/v1\n"),
            ByteString.copyFromUtf8("-----BEGIN AGE ENCRYPTED FILE-----"));

    private EncryptedContents() {}

    static List<String> warnings(ClusterState state, ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return warnings(StackSpec.newBuilder()
                .addServices(spec)
                .addAllSecrets(container.getSecretsList().stream()
                        .flatMap(one -> state.secret(one.getSecretId()).stream())
                        .map(Secret::getSpec)
                        .toList())
                .addAllConfigs(container.getConfigsList().stream()
                        .flatMap(one -> state.config(one.getConfigId()).stream())
                        .map(Config::getSpec)
                        .toList())
                .build());
    }

    public static List<String> warnings(StackSpec stack) {
        var warnings = new LinkedHashSet<String>();
        for (var secret : stack.getSecretsList()) {
            if (isEncrypted(secret.getData())) {
                warnings.add(
                        "the content of secret " + secret.getAnnotations().getName() + " is" + NOT_DECRYPTED + REMEDY);
            } else if (AGE.stream().anyMatch(secret.getData()::startsWith)) {
                warnings.add(
                        "the content of secret " + secret.getAnnotations().getName()
                                + " is encrypted with age alone, and containers get it that way: to have it decrypted, encrypt it with sops");
            }
        }
        for (var config : stack.getConfigsList()) {
            if (isEncrypted(config.getData())) {
                warnings.add("the content of config " + config.getAnnotations().getName() + " is" + NOT_DECRYPTED
                        + "configs are not decrypted, because viewers can read them. Use a secret");
            }
        }
        for (var service : stack.getServicesList()) {
            if (service.getTask().getContainer().getEnvList().stream()
                    .anyMatch(pair -> pair.contains(SopsFile.MARKER))) {
                warnings.add("a variable of service " + Names.of(service) + " is" + NOT_DECRYPTED + REMEDY);
            }
        }
        return List.copyOf(warnings);
    }

    private static boolean isEncrypted(ByteString content) {
        return SopsFile.of(content.toByteArray()).isPresent();
    }
}
