package dev.muster.docker.cluster;

import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateNetworkResponse;
import dev.muster.api.Filter;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.GetNetworkResponse;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.RemoveNetworkResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.check.LocalNetworkCheck;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.docker.request.Pruning;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One caller's calls about networks: those of this host, and those of the cluster. The command and Docker's API both
 * make them here.
 *
 * @param manager throws the error for the caller while this node is not a manager
 */
record NetworkCalls(NodeNetworks here, Supplier<Calls> manager) {

    /** Empty while this node is not a manager. */
    Optional<Calls> cluster() {
        try {
            return Optional.of(manager.get());
        } catch (ControlFailure _) {
            return Optional.empty();
        }
    }

    List<Network> list(List<Filter> filters) {
        var request = ListNetworksRequest.newBuilder().addAllFilters(filters).build();
        var others = cluster()
                .map(calls -> calls.call(ControlCalls.listNetworks(), request).getNetworksList())
                .orElseGet(() -> Networks.select(here.assigned().get(), filters, _ -> false));
        return Stream.concat(others.stream(), here.listOwn(filters).stream()).toList();
    }

    /** @param scope "swarm" leaves out the networks of this host */
    GetNetworkResponse get(String reference, String scope) {
        var own = here.findOwn(reference);
        if (own.isPresent() && !scope.equals(NetworkDriver.SWARM)) {
            return GetNetworkResponse.newBuilder().setNetwork(own.get()).build();
        }
        try {
            var cluster = cluster();
            if (cluster.isPresent()) {
                var request = GetNetworkRequest.newBuilder().setId(reference).build();
                return cluster.get().call(ControlCalls.getNetwork(), request);
            }
            var assigned = here.findAssigned(reference)
                    .orElseThrow(() -> new RpcFailure(RpcCode.NOT_FOUND, "network " + reference + " not found"));
            return GetNetworkResponse.newBuilder().setNetwork(assigned).build();
        } catch (RpcFailure e) {
            throw e.code() == RpcCode.NOT_FOUND && own.isPresent()
                    ? new RpcFailure(
                            RpcCode.NOT_FOUND, e.text() + " in the cluster: services cannot use a host's local network")
                    : e;
        }
    }

    /** @param overlayByDefault whether a spec that says nothing else is that of an overlay network, not of a bridge */
    CreateNetworkResponse create(NetworkSpec asked, boolean overlayByDefault) {
        var spec = withDriver(asked, overlayByDefault);
        var name = spec.getAnnotations().getName();
        if (!NetworkDriver.isLocal(spec) || here.own().isEmpty()) {
            var calls = manager.get();
            if (here.own().flatMap(own -> own.known().named(name)).isPresent()) {
                throw exists(name);
            }
            return calls.call(
                    ControlCalls.createNetwork(),
                    CreateNetworkRequest.newBuilder().setSpec(spec).build());
        }
        if (isInCluster(name)) {
            throw exists(name);
        }
        ControlFailure.check(LabelPlace.NETWORK.refusal(spec.getAnnotations().getLabelsMap()));
        var network = here.own().get().create(spec);
        return CreateNetworkResponse.newBuilder()
                .setNetwork(network)
                .addAllWarnings(LocalNetworkCheck.warnings(network.getSpec()))
                .build();
    }

    private static NetworkSpec withDriver(NetworkSpec spec, boolean overlayByDefault) {
        if (!spec.getDriver().getName().isEmpty()) {
            return spec;
        }
        boolean local = spec.getScope().equals(NetworkDriver.LOCAL)
                || spec.getConfigOnly()
                || !spec.getConfigFrom().isEmpty();
        boolean overlay =
                spec.getIngress() || spec.getScope().equals(NetworkDriver.SWARM) || (overlayByDefault && !local);
        var named = spec.toBuilder();
        named.getDriverBuilder().setName((overlay ? NetworkDriver.OVERLAY : NetworkDriver.BRIDGE).word());
        return named.build();
    }

    /** As far as this node can tell: its own networks do not wait for the cluster. */
    private boolean isInCluster(String name) {
        try {
            return Names.of(get(name, NetworkDriver.SWARM).getNetwork()).equals(name);
        } catch (RpcFailure _) {
            return false;
        }
    }

    private static RpcFailure exists(String name) {
        return new RpcFailure(RpcCode.ALREADY_EXISTS, "network with name " + name + " already exists");
    }

    /** Only a manager can remove a network of the cluster, but clean-up scripts expect "not found" for one that is not there. */
    RemoveNetworkResponse remove(String reference) {
        var own = here.findOwn(reference);
        if (own.isPresent()) {
            here.own().orElseThrow().remove(own.get());
            return RemoveNetworkResponse.getDefaultInstance();
        }
        if (cluster().isEmpty()) {
            var network = get(reference, "").getNetwork();
            if (PredefinedNetwork.is(network)) {
                throw new RpcFailure(RpcCode.PERMISSION_DENIED, Networks.notRemovable(network));
            }
        }
        return manager.get()
                .call(
                        ControlCalls.removeNetwork(),
                        RemoveNetworkRequest.newBuilder().setId(reference).build());
    }

    /** Removes the unused networks, and returns their names. The ingress network and configurations stay. */
    List<String> prune(Pruning pruning) {
        var names = new ArrayList<String>();
        for (var network : list(
                List.of(Filter.newBuilder().setKey("dangling").addValues("true").build()))) {
            var spec = network.getSpec();
            if (!spec.getIngress()
                    && !spec.getConfigOnly()
                    && pruning.matches(
                            spec.getAnnotations().getLabelsMap(),
                            Timestamps.instant(network.getMeta().getCreatedAt()))
                    && removed(network)) {
                names.add(spec.getAnnotations().getName());
            }
        }
        return names;
    }

    /** False if the network has come into use, or was removed, since it was listed. */
    private boolean removed(Network network) {
        try {
            remove(network.getId());
            return true;
        } catch (RpcFailure failure) {
            var inUse =
                    NetworkDriver.isLocal(network.getSpec()) ? RpcCode.PERMISSION_DENIED : RpcCode.FAILED_PRECONDITION;
            if (failure.code() == inUse || failure.code() == RpcCode.NOT_FOUND) {
                return false;
            }
            throw failure;
        }
    }
}
