package dev.muster.manager.control;

import dev.muster.api.ServiceTraffic;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.backup.BackupTargets;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.backup.Restores;
import dev.muster.manager.control.backup.StateRecords;
import dev.muster.manager.control.container.AddressChecks;
import dev.muster.manager.control.container.ContainerCalls;
import dev.muster.manager.control.container.Execs;
import dev.muster.manager.control.container.NodeDisks;
import dev.muster.manager.control.container.PortProbes;
import dev.muster.manager.control.container.SopsChecks;
import dev.muster.manager.control.container.TaskDetails;
import dev.muster.manager.control.container.Volumes;
import dev.muster.manager.control.follow.Following;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.image.ImageCatalog;
import dev.muster.manager.control.image.ImageShares;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.log.Logs;
import dev.muster.manager.control.migration.MigrationFinish;
import dev.muster.manager.control.migration.MigrationPlans;
import dev.muster.manager.control.migration.MigrationRequests;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.node.Clusters;
import dev.muster.manager.control.node.Deliveries;
import dev.muster.manager.control.node.Nodes;
import dev.muster.manager.control.payload.Configs;
import dev.muster.manager.control.payload.Secrets;
import dev.muster.manager.control.registry.RegistryLogins;
import dev.muster.manager.control.registry.RegistryTrust;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.route.Addresses;
import dev.muster.manager.control.route.Routes;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.control.service.LoginResolver;
import dev.muster.manager.control.service.RecentLookups;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.control.service.SharedResolver;
import dev.muster.manager.control.service.Tasks;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.control.sops.StackKeys;
import dev.muster.manager.control.stack.Stacks;
import dev.muster.manager.control.status.Status;
import dev.muster.manager.control.storage.ClusterVolumeRequests;
import dev.muster.manager.control.storage.VolumeOperations;
import dev.muster.manager.control.user.Audit;
import dev.muster.manager.control.user.Clients;
import dev.muster.manager.control.user.Invitations;
import dev.muster.manager.control.user.SharedDashboard;
import dev.muster.manager.control.user.Users;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.image.shared.ImageStore;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.security.login.Passwords;
import dev.muster.manager.security.trust.ApiSigner;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.security.trust.RootUpdate;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The cluster's control API, in process: a method for every call in {@link dev.muster.api.call.ControlCalls}. Any thread;
 * calls block until their change is committed, so make them on virtual threads. If a call throws
 * {@link ControlFailure}, nothing has changed.
 *
 * @param previews only for plans: it takes recent answers of registries instead of asking them
 */
public record Control(
        Clusters clusters,
        BackupTargets targets,
        StateRecords stateRecords,
        Restores restores,
        Deliveries deliveries,
        Nodes nodes,
        Services services,
        Services previews,
        Tasks tasks,
        Secrets secrets,
        Configs configs,
        RegistryLogins registries,
        ImageCatalog images,
        ImageShares shares,
        RegistryTrust trust,
        Networks networks,
        Routes routes,
        Addresses addresses,
        Volumes volumes,
        VolumeOperations storage,
        ClusterVolumeRequests clusterVolumes,
        NodeDisks disks,
        PortProbes ports,
        Stacks stacks,
        Following following,
        StackKeys stackKeys,
        MigrationPlans migrationPlans,
        MigrationRequests migrations,
        MigrationFinish migrationFinish,
        Logs logs,
        Execs execs,
        ContainerCalls containers,
        TaskDetails taskDetails,
        Clients clients,
        Audit audit,
        Users users,
        Invitations invitations,
        SharedDashboard dashboard,
        Status status) {

    /**
     * Creates the API for the cluster that the proposer writes to.
     *
     * @param outside the external authorities that hold the key of a root
     * @param environment the daemon's, for git and sops
     * @param traffic the requests on routes, by service
     * @param random for ids
     * @param secureRandom for join tokens, keys and roots
     */
    public static Control of(
            Proposer proposer,
            ClusterStates states,
            ImageResolver images,
            LogSource logs,
            NodeChannel nodes,
            ExternalAuthority outside,
            Repositories repositories,
            Deliveries.Senders senders,
            Optional<ImageStore> store,
            Map<String, String> environment,
            Supplier<Map<String, ServiceTraffic>> traffic,
            HealthCache health,
            InstantSource clock,
            RandomGenerator random,
            SecureRandom secureRandom) {
        var transactions = new Transactions(proposer, states, images.signatures(), clock);
        var resolver = new SharedResolver(new LoginResolver(images, states, proposer, clock), states, clock);
        var pins = new ImagePins(resolver);
        var users = new Users(transactions, new Passwords(secureRandom), clock, random, secureRandom);
        var recent = new RecentLookups(clock);
        var sops = new Sops(environment);
        var stacks = new Stacks(transactions, pins, clock, random);
        var disks = new NodeDisks(transactions, nodes);
        return new Control(
                new Clusters(transactions, new RootUpdate(outside, secureRandom, clock), clock, secureRandom),
                new BackupTargets(transactions, repositories, clock, secureRandom),
                new StateRecords(transactions),
                new Restores(transactions, disks::contents),
                new Deliveries(transactions, senders, clock),
                new Nodes(transactions, clock),
                new Services(transactions, pins.through(recent, false), clock, random),
                new Services(transactions, pins.through(recent, true), clock, random),
                new Tasks(transactions, clock),
                new Secrets(transactions, clock, random),
                new Configs(transactions, clock, random),
                new RegistryLogins(transactions, new LoginCheck(images.access(), clock)),
                new ImageCatalog(transactions),
                new ImageShares(transactions, store, ImageShares.WAIT),
                new RegistryTrust(transactions),
                new Networks(transactions, random),
                new Routes(transactions, traffic, clock),
                new Addresses(transactions, new AddressChecks(nodes), clock, random),
                new Volumes(transactions, nodes),
                new VolumeOperations(transactions, clock, random),
                new ClusterVolumeRequests(transactions),
                disks,
                new PortProbes(transactions, nodes),
                stacks,
                new Following(transactions, stacks, new Git(environment, clock), sops, secureRandom),
                new StackKeys(transactions, sops, new SopsChecks(nodes), secureRandom),
                new MigrationPlans(transactions, nodes, resolver, random),
                new MigrationRequests(transactions, nodes, random),
                new MigrationFinish(transactions, nodes, clock, random),
                new Logs(transactions, logs),
                new Execs(transactions, nodes),
                new ContainerCalls(transactions, nodes),
                new TaskDetails(transactions, nodes),
                new Clients(transactions, new ApiSigner(secureRandom, clock), clock),
                new Audit(transactions),
                users,
                new Invitations(transactions, users, clock, secureRandom),
                new SharedDashboard(transactions, clock),
                new Status(transactions, health));
    }
}
