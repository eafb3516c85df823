package dev.muster.manager.control.route;

import dev.muster.api.AddressSpec;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.CreateAddressRequest;
import dev.muster.api.CreateAddressResponse;
import dev.muster.api.FloatingAddress;
import dev.muster.api.Ids;
import dev.muster.api.ListAddressesRequest;
import dev.muster.api.ListAddressesResponse;
import dev.muster.api.Node;
import dev.muster.api.RemoveAddressRequest;
import dev.muster.api.RemoveAddressResponse;
import dev.muster.api.check.AddressSyntax;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.address.AddressPlan;
import dev.muster.manager.address.AddressStatuses;
import dev.muster.manager.control.container.AddressChecks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import dev.muster.rpc.ObjectType;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates, lists and removes floating addresses. Any thread. */
public record Addresses(Transactions transactions, AddressChecks checks, InstantSource clock, RandomGenerator random) {
    private static final int MAX_ADDRESSES = 16;
    private static final int MAX_ASKED = 32;

    /** Far from the ids that people choose for their own keepalived. */
    private static final int FIRST_ROUTER_ID = 211;

    public CreateAddressResponse create(CreateAddressRequest request) {
        ControlFailure.check(() -> AddressSyntax.normal(request.getSpec()));
        var spec = AddressSyntax.normal(request.getSpec());
        var address = FloatingAddress.newBuilder()
                .setId(Ids.create(random))
                .setSpec(spec)
                .setRevision(1);
        var before = transactions.read();
        requireNew(before, spec);
        able(before, address.build()).forEach(node -> address.addCandidates(AddressCandidates.of(node)));
        return transactions.commit("CreateAddress", (state, changes) -> {
            requireNew(state, spec);
            var all = new ArrayList<>(AddressCandidates.addresses(state));
            var taken = all.stream().map(FloatingAddress::getRouterId).toList();
            address.setRouterId(IntStream.iterate(FIRST_ROUTER_ID, id -> id + 1)
                    .filter(id -> !taken.contains(id))
                    .findFirst()
                    .orElseThrow());
            all.add(AddressPlan.next(state, address.build(), clock.instant()));
            store(state, changes, all, "CreateAddress", spec);
            return CreateAddressResponse.newBuilder().setSpec(spec).build();
        });
    }

    private static void requireNew(ClusterState state, AddressSpec spec) {
        var all = AddressCandidates.addresses(state).stream()
                .map(FloatingAddress::getSpec)
                .toList();
        if (all.stream().anyMatch(other -> other.getName().equals(spec.getName()))) {
            throw ControlFailure.exists("the floating address " + spec.getName() + " exists already");
        }
        if (all.size() >= MAX_ADDRESSES) {
            throw ControlFailure.exhausted("a cluster has at most " + MAX_ADDRESSES
                    + " floating addresses: remove one with `muster address rm`");
        }
        for (var ip : spec.getAddressesList()) {
            Stream.concat(
                            all.stream()
                                    .filter(other -> other.getAddressesList().contains(ip))
                                    .map(other -> "the floating address " + other.getName()),
                            state.nodesAt(ip).keySet().stream().map(id -> "node " + NodeName.of(state, id)))
                    .findFirst()
                    .ifPresent(owner -> {
                        throw ControlFailure.exists(ip + " is already in use by " + owner + ": choose a free address");
                    });
        }
    }

    /** The first candidates: nodes that say that they could hold the address. */
    private List<Node> able(ClusterState state, FloatingAddress address) {
        var eligible = new AddressCandidates(state, address)
                .spares().stream().limit(MAX_ASKED).toList();
        var constraints = address.getSpec().getConstraintsList();
        if (state.nodes().values().stream().noneMatch(Constraints.of(constraints)::matches)) {
            throw ControlFailure.precondition("no node meets the constraints " + String.join(", ", constraints));
        }
        if (eligible.isEmpty()) {
            throw ControlFailure.precondition(
                    "no node can hold the address: it must be ready, have this version of Muster,"
                            + " serve published ports and routes, and meet the constraints");
        }
        var able = new ArrayList<Node>();
        var byProblem = new LinkedHashMap<String, List<String>>();
        checks.ask(address, eligible).forEach((node, answer) -> {
            if (!answer.getInUse().isEmpty()) {
                throw ControlFailure.exists(AddressStatuses.shortened(answer.getInUse()));
            }
            if (answer.getProblem().isEmpty()) {
                able.add(node);
            } else {
                byProblem
                        .computeIfAbsent(AddressStatuses.shortened(answer.getProblem()), _ -> new ArrayList<>())
                        .add(NodeName.of(state, node.getId()));
            }
        });
        if (able.isEmpty()) {
            throw ControlFailure.precondition("no node can hold the address."
                    + byProblem.entrySet().stream()
                            .limit(3)
                            .map(one -> " On "
                                    + Words.few(one.getValue().stream().sorted().toList()) + ", " + one.getKey() + ".")
                            .collect(Collectors.joining()));
        }
        return able.stream().limit(AddressCandidates.MAX).toList();
    }

    public ListAddressesResponse list(ListAddressesRequest request) {
        return ListAddressesResponse.newBuilder()
                .addAllAddresses(AddressStatuses.all(transactions.read()))
                .build();
    }

    public RemoveAddressResponse remove(RemoveAddressRequest request) {
        return transactions.commit("RemoveAddress", (state, changes) -> {
            var all = new ArrayList<>(AddressCandidates.addresses(state));
            var address = all.stream()
                    .filter(one -> one.getSpec().getName().equals(request.getName()))
                    .findFirst()
                    .orElseThrow(() -> ControlFailure.notFound("floating address", request.getName()));
            all.remove(address);
            store(state, changes, all, "RemoveAddress", address.getSpec());
            return RemoveAddressResponse.newBuilder().setSpec(address.getSpec()).build();
        });
    }

    private static void store(
            ClusterState state,
            ChangeSetBuilder changes,
            List<FloatingAddress> all,
            String action,
            AddressSpec changed) {
        changes.update(Lookup.cluster(state).toBuilder()
                .clearFloatingAddresses()
                .addAllFloatingAddresses(all.stream()
                        .sorted(Comparator.comparing(one -> one.getSpec().getName()))
                        .toList())
                .build());
        var hook = changed.getHook().isEmpty() ? "" : " hook " + changed.getHook();
        changes.actor()
                .ifPresent(actor -> changes.audit(AuditEntry.newBuilder()
                        .setActor(actor)
                        .setAction(action)
                        .addSubjects(AuditSubject.newBuilder()
                                .setType(ObjectType.ADDRESS.word())
                                .setName(changed.getName()))
                        .setDetail((String.join(" ", changed.getAddressesList()) + hook).strip())
                        .build()));
    }
}
