package dev.muster.api.network;

import dev.muster.api.Annotations;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The networks that every host has. Their ids are the same on all hosts, so they need not be distributed. */
public enum PredefinedNetwork {
    /** A route to the outside through the host. Other containers are reached on it only through links. */
    BRIDGE("bridge", "bridge"),
    /** The host's own interfaces. */
    HOST("host", "host"),
    /** Only a loopback interface. */
    NONE("none", "null");

    private static final int ID_LENGTH = 25;

    private final String word;
    private final String driver;
    private final String id;

    PredefinedNetwork(String word, String driver) {
        this.word = word;
        this.driver = driver;
        this.id = word + "0".repeat(ID_LENGTH - word.length());
    }

    /** Finds a network by its name, its id, or the short id that lists show. */
    public static Optional<PredefinedNetwork> of(String reference) {
        return Stream.of(values())
                .filter(one -> reference.startsWith(one.word) && one.id.startsWith(reference))
                .filter(one -> reference.equals(one.word) || reference.length() >= ID_LENGTH / 2)
                .findFirst();
    }

    /** Those that the service is in. */
    public static List<PredefinedNetwork> of(ServiceSpec spec) {
        return spec.getTask().getNetworksList().stream()
                .flatMap(config -> of(config.getTarget()).stream())
                .toList();
    }

    public static boolean is(Network network) {
        return of(network.getId()).isPresent();
    }

    /** Why a container cannot be in these networks, given by names or ids; empty if it can. */
    public static Optional<String> problem(List<NetworkAttachmentConfig> networks, ContainerSpec container) {
        return networks.stream()
                .flatMap(config ->
                        of(config.getTarget()).flatMap(one -> one.problem(config, networks.size(), container)).stream())
                .findFirst();
    }

    private Optional<String> problem(NetworkAttachmentConfig config, int networks, ContainerSpec container) {
        if (this != BRIDGE && networks > 1) {
            return Optional.of("network " + word + " cannot be combined with other networks");
        }
        if (config.getAliasesCount() > 0) {
            return Optional.of("network " + word + " does not support aliases: they need a user-defined network");
        }
        return container.getSysctlsMap().keySet().stream()
                .filter(key -> this == HOST && key.startsWith("net."))
                .findFirst()
                .map(key -> "sysctl " + key + " would change the host: it cannot be set in the host network");
    }

    public String id() {
        return id;
    }

    /** The name of the network. */
    public String word() {
        return word;
    }

    public Network network() {
        return Network.newBuilder()
                .setId(id)
                .setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(word))
                        .setDriver(Driver.newBuilder().setName(driver))
                        .setScope("local"))
                .build();
    }
}
