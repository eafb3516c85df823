package dev.muster.worker.address;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.AddressCheck;
import dev.muster.api.AddressReport;
import dev.muster.api.AddressReport.Role;
import dev.muster.api.FloatingAddress;
import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Ids;
import dev.muster.api.check.AddressSyntax;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import dev.muster.host.ProgramFailure;
import dev.muster.host.Tool;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.HostInterfaces;
import dev.muster.net.link.HostInterfaces.Assigned;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.worker.address.KeepalivedFiles.NodeCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings keepalived, the loopback link and the rules in line with the assigned addresses. One thread, in the host's namespace. */
final class AddressSupervisor implements AutoCloseable {
    private static final Pattern PLAIN_PATH = Pattern.compile("[A-Za-z0-9_./+-]+");

    /** The addresses that this host may have on its links. A later daemon removes those that are no longer assigned. */
    private static final String RECORD = "addresses";

    /** By then a new candidate has heard the holder, or has become one. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private final AddressHost host;
    private final LongSupplier nanos;
    private final Keepalived keepalived;
    private final HostInterfaces interfaces = new HostInterfaces();
    private final VrrpProbe vrrp = new VrrpProbe();
    private final Map<HandoverRules, WrittenTable<String>> tables = new LinkedHashMap<>();
    private final Map<String, String> written = new HashMap<>();
    private final Map<String, Long> started = new HashMap<>();
    private Optional<Path> program = Optional.empty();
    private boolean adopts = true;

    AddressSupervisor(AddressHost host, NetworkNamespace namespace, LongSupplier nanos) {
        this.host = host;
        this.nanos = nanos;
        this.keepalived = new Keepalived(host, nanos);
        for (var family : List.of("ip", "ip6")) {
            var rules = new HandoverRules(family, "muster-" + host.prefix() + "-addresses");
            tables.put(rules, new WrittenTable<>(namespace, family + " " + rules.name(), rules));
        }
    }

    /** Whether this host could hold the address, whose only candidate it is. */
    AddressCheck check(FloatingAddress address) {
        var check = AddressCheck.newBuilder();
        var assigned = interfaces.addresses();
        try {
            for (var ip : place(address, address.getCandidates(0), assigned).ips()) {
                if (assigned.stream().anyMatch(one -> one.address().equals(ip.ip()))) {
                    check.setInUse(ip.text() + " is already in use by " + host.hostname()
                            + ": remove it from that host's network settings, or choose a free address");
                } else if (address.getSpec().getHook().isEmpty()) {
                    interfaces
                            .owner(ip.ip(), ip.link())
                            .ifPresent(owner -> check.setInUse(
                                    ip.text() + " is already in use by the machine with the hardware address " + owner
                                            + ": choose a free address"));
                }
            }
        } catch (Placement.Unable | KernelException | IOException e) {
            check.setProblem(String.valueOf(e.getMessage()));
        }
        return check.build();
    }

    private Placement place(FloatingAddress address, Candidate own, List<Assigned> assigned) {
        // A running keepalived goes on while its package is being replaced.
        if (program.filter(Files::exists).isEmpty() && keepalived.current().isEmpty()) {
            try {
                program = Optional.of(Tool.KEEPALIVED.require(host.path()).file());
            } catch (ProgramFailure e) {
                throw new Placement.Unable(String.valueOf(e.getMessage()));
            }
        }
        if (!PLAIN_PATH.matcher(host.directory().toString()).matches()) {
            throw new Placement.Unable(
                    "keepalived cannot use a directory with special characters: give musterd another --run-dir");
        }
        var placement = Placement.of(address, own, interfaces, assigned, host.prefix());
        new HookProgram(host.directory(), address).require();
        return placement;
    }

    Optional<String> refusal() {
        return keepalived.refusal();
    }

    /** Whether keepalived has been started since the host was. */
    boolean hasStarted() {
        return Files.exists(host.directory().resolve(KeepalivedFiles.CONFIG));
    }

    /**
     * One pass. Returns a report for each address.
     *
     * @param serves whether this node can serve clients
     */
    List<AddressReport> apply(List<FloatingAddress> addresses, String nodeId, boolean serves, NodeCondition condition) {
        var assigned = interfaces.addresses();
        var reports = new LinkedHashMap<String, AddressReport.Builder>();
        var placements = new ArrayList<Placement>();
        for (var address : addresses) {
            var report = AddressReport.newBuilder().setId(address.getId()).setRevision(address.getRevision());
            reports.put(address.getId(), report);
            try {
                address.getCandidatesList().stream()
                        .filter(own -> own.getNodeId().equals(nodeId))
                        .map(own -> place(address, own, assigned))
                        .filter(placement -> serves && (placement.own().getAdmitted() || placement.isFormerHolder()))
                        .forEach(placements::add);
            } catch (Placement.Unable e) {
                report.setRole(Role.UNABLE).setProblem(String.valueOf(e.getMessage()));
            }
        }
        var problem = enforce(placements, assigned, condition);
        placements.removeIf(one -> !one.own().getAdmitted());
        vrrp.exchange(placements, nanos.getAsLong());
        started.keySet()
                .retainAll(placements.stream().map(one -> one.address().getId()).toList());
        for (var placement : placements) {
            var report = Objects.requireNonNull(reports.get(placement.address().getId()));
            describe(placement, assigned, report);
            problem.ifPresent(report::setProblem);
        }
        adopts = false;
        return reports.values().stream().map(AddressReport.Builder::build).toList();
    }

    private void describe(Placement placement, List<Assigned> assigned, AddressReport.Builder report) {
        long now = nanos.getAsLong();
        long since = started.computeIfAbsent(report.getId(), _ -> adopts ? now - SETTLING.toNanos() : now);
        placement.ips().forEach(ip -> ip.neighbour().map(AddressSyntax::text).ifPresent(report::addLinkAddresses));
        report.setVrrp(vrrp.result(placement, now));
        if (host.path().find("ping").isEmpty()) {
            report.setProblem(
                    "ping is not installed, so a lost gateway would go unnoticed: install iputils-ping or iputils");
        }
        new HookProgram(host.directory(), placement.address()).addTo(report);
        NetworkCheck.read(host.directory(), placement).addTo(report);
        var dead = placement.deadLink();
        dead.ifPresent(link -> report.setProblem("the link " + link.name() + " is down"));
        if (placement.isHeld(assigned)) {
            report.setRole(Role.HOLDER);
        } else if (dead.isPresent() || keepalived.current().isEmpty()) {
            report.setRole(Role.UNABLE);
        } else if (now - since >= SETTLING.toNanos()) {
            report.setRole(Role.STANDBY);
        }
    }

    /** Returns the problem if a part fails. Without the rules, an address still moves. */
    private Optional<String> enforce(List<Placement> placements, List<Assigned> assigned, NodeCondition condition) {
        Optional<String> problem = Optional.empty();
        var lost = lostFormerHolders(placements);
        for (var table : tables.entrySet()) {
            var rules = table.getKey().rules(placements, lost);
            try {
                table.getValue().apply(rules);
            } catch (NftablesException e) {
                // A kernel without IPv6 cannot even remove a table of that family.
                problem = rules.isEmpty() ? problem : Optional.of("a drain breaks open connections: " + e.getMessage());
            }
        }
        try {
            var ips = placements.stream()
                    .flatMap(one -> Stream.concat(
                            Stream.of(one.marker()), one.ips().stream().map(Placement.OnLink::text)))
                    .collect(Collectors.toCollection(TreeSet::new));
            var earlier = read(RECORD).lines().filter(ip -> !ips.contains(ip)).toList();
            if (placements.isEmpty()) {
                clear(earlier);
                return problem;
            }
            AtomicFiles.createDirectories(host.directory());
            write(RECORD, Stream.concat(ips.stream(), earlier.stream()).collect(Collectors.joining("\n")));
            if (!Files.exists(host.directory().resolve(KeepalivedFiles.FENCED))) {
                placements.forEach(placement -> placement
                        .ips()
                        .forEach(ip -> interfaces.acceptQuietly(
                                ip.ip(),
                                ip.link(),
                                assigned.stream()
                                        .anyMatch(one -> one.isOnLoopback()
                                                && one.address().equals(ip.ip())))));
            }
            configure(placements, assigned, condition);
            removeFromLinks(earlier);
            if (!earlier.isEmpty()) {
                removeFilesOfOthers(placements);
            }
            write(RECORD, String.join("\n", ips));
            return problem;
        } catch (IOException | UncheckedIOException | KernelException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** A neighbour's entry says "failed" only until the next packet for it, so the pings count too. */
    private Set<InetAddress> lostFormerHolders(List<Placement> placements) {
        if (placements.stream().allMatch(one -> one.address().getFormerHoldersCount() == 0)) {
            return Set.of();
        }
        var lost = new HashSet<>(interfaces.failedNeighbours());
        for (var placement : placements) {
            var reaches = NetworkCheck.read(host.directory(), placement).reaches();
            var silent = placement.address().getCandidatesList().stream()
                    .filter(one -> !reaches.getOrDefault(one.getDataPathAddress(), true))
                    .map(Candidate::getNodeId)
                    .toList();
            placement.address().getFormerHoldersList().stream()
                    .filter(former -> silent.contains(former.getNodeId()))
                    .flatMap(former -> former.getLinkAddressesList().stream())
                    .forEach(address -> lost.add(InetAddress.ofLiteral(address)));
        }
        return lost;
    }

    /** The copy of the configuration says what keepalived has loaded, also to a later daemon. */
    private void configure(List<Placement> placements, List<Assigned> assigned, NodeCondition condition)
            throws IOException {
        var admitted = new LinkedHashMap<Placement, NetworkCheck>();
        for (var placement : placements) {
            if (placement.own().getAdmitted()) {
                admitted.put(placement, NetworkCheck.read(host.directory(), placement));
            }
        }
        if (admitted.isEmpty()) {
            keepalived.stop();
            return;
        }
        boolean holds = placements.stream().anyMatch(one -> one.isHeld(assigned));
        var files = KeepalivedFiles.of(
                host.directory(), Path.of("/bin/bash").toRealPath(), admitted, condition, host.hostname());
        for (var file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }
        if (condition.connected()) {
            for (var placement : admitted.keySet()) {
                Files.writeString(host.directory().resolve(placement.address().getId() + KeepalivedFiles.SESSION), "");
            }
        }
        var config = read(KeepalivedFiles.CONFIG);
        if (keepalived.keepRunning(holds)) {
            adopts = false;
            started.clear();
        } else if (!read("loaded.conf").equals(config)) {
            keepalived.reload();
        }
        write("loaded.conf", config);
    }

    private void clear(List<String> ips) throws IOException {
        if (Files.exists(host.directory())) {
            keepalived.stop();
            removeFromLinks(ips);
            FileTrees.delete(host.directory());
            written.clear();
        }
    }

    /** The files of an address begin with its id. */
    private void removeFilesOfOthers(List<Placement> placements) throws IOException {
        try (var files = Files.newDirectoryStream(host.directory())) {
            for (var file : files) {
                var name = file.getFileName().toString();
                var id = name.replaceFirst("[.].*", "");
                if (Ids.isId(id)
                        && placements.stream()
                                .noneMatch(one -> one.address().getId().equals(id))) {
                    Files.deleteIfExists(file);
                    written.remove(name);
                }
            }
        }
    }

    private void removeFromLinks(List<String> ips) {
        if (!ips.isEmpty()) {
            interfaces.addresses().stream()
                    .filter(one -> one.isSingle() && ips.contains(AddressSyntax.text(one.address())))
                    .forEach(interfaces::remove);
        }
    }

    private String read(String name) throws IOException {
        var file = host.directory().resolve(name);
        if (!written.containsKey(name) && Files.exists(file)) {
            written.put(name, Files.readString(file));
        }
        return written.getOrDefault(name, "");
    }

    private void write(String name, String text) throws IOException {
        if (!read(name).equals(text)) {
            AtomicFiles.replaceWithoutSync(host.directory().resolve(name), text.getBytes(UTF_8));
            written.put(name, text);
        }
    }

    /** keepalived keeps running. */
    @Override
    public void close() {
        tables.values().forEach(WrittenTable::close);
        interfaces.close();
        vrrp.close();
    }
}
