package dev.muster.node.member;

import dev.muster.api.InitRequest;
import dev.muster.api.SetAddressRequest;
import dev.muster.manager.ManagerConfig;
import dev.muster.node.host.DaemonOptions;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostAddresses;
import dev.muster.node.host.HostPort;
import dev.muster.pki.ManagerAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the addresses of this host for its cluster. Refuses addresses that cannot work before anything is stored and before another node
 * gets them.
 */
public final class Memberships {
    private static final String EVERYWHERE = "0.0.0.0";

    private Memberships() {}

    /** Uses the given addresses. The defaults are the daemon's options, then the host's only candidate address. */
    public static Membership of(Host host, String listen, String advertise, String dataPath) {
        return of(host.options(), addresses(host), listen, advertise, dataPath);
    }

    static Membership of(
            DaemonOptions options, HostAddresses addresses, String listen, String advertise, String dataPath) {
        HostPort listening = listening(addresses, listen.isEmpty() ? options.listenAddress : listen);
        String wanted = advertise.isEmpty() ? Objects.requireNonNullElse(options.advertiseAddress, "") : advertise;
        HostPort advertised = HostPort.parse(wanted, listening.port());
        String ip = addresses.resolve(advertised.host(), "--advertise-addr");
        String data = dataPath.isEmpty() ? "" : addresses.resolveOwn(dataPath, "--data-path-addr");
        if (data.isEmpty()) {
            data = addresses.has(ip) || isEverywhere(listening) ? ip : listening.host();
        }
        var membership = new Membership(
                listening.toString(), new HostPort(ip, advertised.port()).toString(), data, 0, List.of(), false);
        if (!fits(membership, addresses)) {
            throw new IllegalArgumentException("--advertise-addr " + ip + ": " + addresses.lacks()
                    + ". If other hosts can reach this host at this address, for example through NAT, also specify the"
                    + " host's own address: --listen-addr "
                    + new HostPort(addresses.example(), listening.port()));
        }
        return membership;
    }

    private static HostPort listening(HostAddresses addresses, String given) {
        HostPort listening = HostPort.parse(given, ManagerAddress.DEFAULT_PORT);
        return isEverywhere(listening)
                ? new HostPort(EVERYWHERE, listening.port())
                : new HostPort(addresses.resolveOwn(listening.host(), "--listen-addr"), listening.port());
    }

    private static boolean isEverywhere(HostPort listening) {
        return listening.host().isEmpty() || listening.host().equals(EVERYWHERE);
    }

    /** Keeps the earlier addresses unless new ones are given, and forgets all other managers. */
    static Membership recovered(
            DaemonOptions options, HostAddresses addresses, Membership before, InitRequest request) {
        String listen = request.getListenAddress().isEmpty() ? kept(addresses, before) : request.getListenAddress();
        if (!request.getAdvertiseAddress().isEmpty()) {
            return of(options, addresses, listen, request.getAdvertiseAddress(), request.getDataPathAddress());
        }
        String data = request.getDataPathAddress();
        var membership = new Membership(
                listening(addresses, listen).toString(),
                before.advertiseAddress(),
                data.isEmpty() ? before.dataPathAddress() : addresses.resolveOwn(data, "--data-path-addr"),
                before.dataPathPort(),
                List.of(),
                false);
        if (!fits(membership, addresses)) {
            throw new IllegalArgumentException("other nodes know this node as " + advertisedHost(before) + ", but "
                    + addresses.lacks() + ": specify the current address with --advertise-addr "
                    + addresses.example());
        }
        return membership;
    }

    /**
     * The addresses after {@code node set-address}. A single listen address follows the new one. So does the data path,
     * unless it has an address of its own that still exists.
     */
    static Membership moved(HostAddresses addresses, Membership before, SetAddressRequest request) {
        HostPort listening = HostPort.parse(before.listenAddress(), ManagerAddress.DEFAULT_PORT);
        String listen = before.listenAddress();
        String advertise = before.advertiseAddress();
        String data = before.dataPathAddress();
        if (!request.getAddress().isEmpty()) {
            String ip = own(addresses, request.getAddress(), "ADDRESS");
            advertise = new HostPort(ip, listening.port()).toString();
            listen = isEverywhere(listening) ? listen : advertise;
            boolean separate = !data.equals(advertisedHost(before)) && !data.equals(listening.host());
            data = separate && addresses.has(data) ? data : ip;
        }
        if (!request.getDataPathAddress().isEmpty()) {
            data = own(addresses, request.getDataPathAddress(), "--data-path-addr");
        }
        var given = request.getManagersList().stream()
                .map(manager -> ManagerAddress.parse(manager).text());
        String own = advertise;
        var known =
                before.managers().stream().map(manager -> manager.equals(before.advertiseAddress()) ? own : manager);
        var membership = new Membership(
                listen,
                advertise,
                data,
                before.dataPathPort(),
                Stream.concat(given, known).distinct().toList(),
                before.moving());
        if (!fits(membership, addresses)) {
            throw new IllegalArgumentException(problem(addresses, membership));
        }
        return membership;
    }

    private static String own(HostAddresses addresses, String given, String option) {
        String address = addresses.resolveOwn(given, option);
        if (address.startsWith("127.")) {
            throw new IllegalArgumentException(
                    option + " " + address + ": other hosts cannot reach a loopback address");
        }
        return address;
    }

    /** The address on which the host has listened, if it still has this address. */
    private static String kept(HostAddresses addresses, Membership before) {
        HostPort listening = HostPort.parse(before.listenAddress(), ManagerAddress.DEFAULT_PORT);
        return isEverywhere(listening) || addresses.has(listening.host())
                ? before.listenAddress()
                : new HostPort(EVERYWHERE, listening.port()).toString();
    }

    /**
     * Whether other hosts can reach this host by the address that they know. An address that the host does not have may still work
     * through NAT: then the user has also given an address that it has.
     */
    static boolean fits(Membership membership, HostAddresses addresses) {
        HostPort listening = HostPort.parse(membership.listenAddress(), ManagerAddress.DEFAULT_PORT);
        String advertised = advertisedHost(membership);
        String data = membership.dataPathAddress();
        return addresses.has(advertised)
                || (!isEverywhere(listening) && addresses.has(listening.host()))
                || (!data.equals(advertised) && addresses.has(data));
    }

    public static String advertisedHost(Membership membership) {
        return HostPort.parse(membership.advertiseAddress(), ManagerAddress.DEFAULT_PORT)
                .host();
    }

    /** Why others do not reach this host by the address that they know, and what to do; empty if they can. */
    public static String problem(Host host, Membership membership) {
        return problem(addresses(host), membership);
    }

    static String problem(HostAddresses addresses, Membership membership) {
        return fits(membership, addresses)
                ? ""
                : "other nodes know this node as " + advertisedHost(membership) + ", but " + addresses.lacks()
                        + ". If the address belongs to a VPN, start the VPN: the node then recovers by itself. If the"
                        + " host has a new address, run: muster node set-address " + addresses.example();
    }

    /** Whether the node is still reached at its earlier address. */
    static boolean stillAnswers(HostAddresses addresses, Membership before, Membership now) {
        return fits(before, addresses) && before.listenAddress().equals(now.listenAddress());
    }

    /** HOST:PORT at which this host reaches its own manager half: the address that other nodes use, or a local one. */
    static String ownEndpoint(HostAddresses addresses, Membership membership) {
        if (addresses.has(advertisedHost(membership))) {
            return membership.advertiseAddress();
        }
        HostPort listening = HostPort.parse(membership.listenAddress(), ManagerAddress.DEFAULT_PORT);
        return isEverywhere(listening) ? new HostPort("127.0.0.1", listening.port()).toString() : listening.toString();
    }

    static HostAddresses addresses(Host host) {
        return HostAddresses.observe(host.options().namePrefix + "-");
    }

    static ManagerConfig managerConfig(Host host, Membership membership, Path directory) {
        HostPort listen = HostPort.parse(membership.listenAddress(), 2377);
        HostPort advertise = HostPort.parse(membership.advertiseAddress(), 2377);
        String own = listen.host().isEmpty() ? "0.0.0.0" : listen.host();
        int raftPort = host.options().raftPort;
        return ManagerConfig.standard(
                        directory,
                        new InetSocketAddress(own, listen.port()),
                        advertise.toString(),
                        new InetSocketAddress(own, raftPort),
                        new HostPort(advertise.host(), raftPort).toString())
                .withFeatureLevel(host.options().featureLevel);
    }
}
