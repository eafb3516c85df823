package dev.muster.manager.state;

import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.GenericResource;
import dev.muster.api.JobRuns;
import dev.muster.api.NetworkDriver;
import dev.muster.api.NetworkFeatures;
import dev.muster.api.PortAddresses;
import java.util.Optional;

/**
 * Which changes need which feature level. Managers of two versions apply the same log, so a change that the older
 * version does not know must not enter the log until the cluster's level shows that no older manager is left. Pure.
 */
public final class FeatureLevels {
    /** Step-by-step rotation of the root certificate. */
    private static final int ROOT_ROTATION = 1;

    /** Users of the dashboard, the dashboard data that all managers share, and audit entries. */
    static final int USERS_AND_AUDIT = 2;

    /** The files of stacks. */
    private static final int STACK_FILES = 3;

    /** The variables and env files of stacks: an older leader would keep them beside the files of a later deploy. */
    private static final int STACK_INPUTS = 7;

    /** Stand-alone containers in networks: an older leader would give their addresses to others. */
    private static final int CONTAINER_ADDRESSES = 4;

    /** Ports on one address: an older leader would have them opened on all. */
    private static final int PORT_ADDRESSES = 4;

    /** Encrypted networks: an older leader would not pass on the nodes' keys. */
    private static final int ENCRYPTED_NETWORKS = 4;

    /** Networks with IPv6: an older leader would give them no IPv6 subnet. */
    private static final int DUAL_STACK = 5;

    /** Categories of audit entries: an older manager would count all entries against one limit. */
    private static final int AUDIT_CATEGORIES = 6;

    /** The role responder: an older manager would let nobody in who has it. */
    private static final int RESPONDERS = 6;

    /** The role deployer: an older manager would let nobody in who has it. */
    private static final int DEPLOYERS = 7;

    /** Lists of sign-ins, and sessions that outlast a new password: an older manager would know neither. */
    private static final int SESSION_LISTS = 7;

    /** Reservations of generic resources by name: an older leader would place the tasks without them. */
    private static final int NAMED_RESERVATIONS = 6;

    /** Stopped services: an older leader would run their tasks. */
    private static final int STOPPED_SERVICES = 7;

    /** Logins to registries: an older manager cannot read that kind of object. */
    private static final int REGISTRY_LOGINS = 7;

    /** A task that a user wants replaced: an older leader would leave it running. */
    private static final int TASK_REPLACEMENT = 7;

    /** Macvlan networks, and VXLAN identifiers that users choose: an older leader would not pass them on. */
    private static final int NETWORK_DRIVERS = 7;

    /** Backups and moves: an older manager cannot read operations, and an older agent does no work for them. */
    public static final int STORAGE = 8;

    /** Routes: an older manager cannot read certificates, and an older agent runs no proxy. */
    public static final int ROUTES = 9;

    /** Hooks, schedules, canaries and the like: an older leader or agent would ignore them. */
    public static final int RELEASES = 10;

    /** Shared images and signatures: an older manager cannot read them, and an older agent would ask a registry. */
    public static final int IMAGES = 11;

    /** Tasks that await their node, more steps of operations, deploys, the field for image ids: older nodes know none. */
    public static final int SAFE_DATA = 12;

    /** TLS to the tasks of a route, the PROXY protocol, large headers: an older leader or agent would do without them. */
    public static final int ROUTE_PROTOCOLS = 12;

    private FeatureLevels() {}

    /** The least level that every manager has to know for the change set to mean the same to all. */
    public static int needed(ChangeSet changeSet) {
        return changeSet.getChangesList().stream()
                .mapToInt(FeatureLevels::needed)
                .max()
                .orElse(0);
    }

    private static int needed(Change change) {
        var service = change.getObject().getService();
        if (change.getObject().hasDeploy()
                || !service.getSpec().getTask().getContainer().getImageId().isEmpty()) {
            return SAFE_DATA;
        }
        var routes = change.getObject().getCluster().getSpec().getRoutes();
        if (routes.getProxyProtocolCount() > 0 || routes.getMaxHeaderBytes() > 0) {
            return ROUTE_PROTOCOLS;
        }
        if (change.getObject().hasSharedImage()
                || change.getObject().hasSharedName()
                || change.getObject().getCluster().getTrustRulesCount() > 0) {
            return IMAGES;
        }
        if (service.hasCanary() || service.hasRebalance() || JobRuns.isScheduled(service)) {
            return RELEASES;
        }
        if (change.getObject().hasFollowedStack()) {
            return RELEASES;
        }
        if (change.getObject().getService().getSpec().getTask().getContainer().hasHooks()) {
            return RELEASES;
        }
        if (!change.getObject()
                .getCluster()
                .getSpec()
                .getRoutes()
                .getAcme()
                .getEabSecret()
                .isEmpty()) {
            return SAFE_DATA;
        }
        if (change.getObject().hasCertificate()
                || change.getObject().hasIssuer()
                || change.getObject().getCluster().getSpec().hasRoutes()) {
            return ROUTES;
        }
        if (change.getObject().hasVolume()
                || change.getObject().hasOperation()
                || change.getObject().hasClusterVolume()
                || change.getObject().getCluster().hasBackupTarget()) {
            return STORAGE;
        }
        return neededUpToLevel7(change);
    }

    private static int neededUpToLevel7(Change change) {
        if (change.getObject().getService().hasStopped()) {
            return STOPPED_SERVICES;
        }
        if (change.getObject().hasRegistry()) {
            return REGISTRY_LOGINS;
        }
        if (givesRole(change, "deployer")) {
            return DEPLOYERS;
        }
        if (change.getObject().getUser().getSessionsCount() > 0
                || change.getObject().getUser().getKeptBeganMs() != 0
                || change.getObject().getCluster().getDashboard().getSessionsCount() > 0) {
            return SESSION_LISTS;
        }
        if (change.getObject().getStack().hasInputs()) {
            return STACK_INPUTS;
        }
        if (change.getObject().getTask().getReplaceRequested()) {
            return TASK_REPLACEMENT;
        }
        var network = change.getObject().getNetwork().getSpec();
        if (NetworkDriver.MACVLAN.drives(network)
                || NetworkFeatures.vni(network).isPresent()) {
            return NETWORK_DRIVERS;
        }
        if (givesRole(change, "responder")) {
            return RESPONDERS;
        }
        var reserved = change.getObject()
                .getService()
                .getSpec()
                .getTask()
                .getResources()
                .getReservations();
        if (reserved.getGenericList().stream().anyMatch(GenericResource::hasNamed)) {
            return NAMED_RESERVATIONS;
        }
        if (network.getIpv6()) {
            return DUAL_STACK;
        }
        if (change.getObject().getNode().getContainersCount() > 0) {
            return CONTAINER_ADDRESSES;
        }
        if (PortAddresses.anyIn(
                change.getObject().getService().getSpec().getEndpoint().getPortsList())) {
            return PORT_ADDRESSES;
        }
        if (NetworkFeatures.encrypted(network)) {
            return ENCRYPTED_NETWORKS;
        }
        if (change.getObject().hasStack()) {
            return STACK_FILES;
        }
        if (change.getObject().hasUser() || change.getObject().getCluster().hasDashboard()) {
            return USERS_AND_AUDIT;
        }
        return change.getObject().hasCluster()
                        && change.getObject().getCluster().getRootCa().hasRotation()
                ? ROOT_ROTATION
                : 0;
    }

    private static boolean givesRole(Change change, String role) {
        return change.getObject().getUser().getRole().equals(role)
                || change.getObject().getCluster().getApiClientsList().stream()
                        .anyMatch(client -> client.getRole().equals(role));
    }

    /** Whether the cluster keeps audit entries. */
    public static boolean keepsAudit(ClusterState state) {
        return state.featureLevel() >= USERS_AND_AUDIT;
    }

    /** Whether the cluster keeps audit entries of other categories than actions. */
    public static boolean keepsAuditCategories(ClusterState state) {
        return state.featureLevel() >= AUDIT_CATEGORIES;
    }

    /** Whether the cluster lists the sign-ins to the dashboard. */
    public static boolean listsSessions(ClusterState state) {
        return state.featureLevel() >= SESSION_LISTS;
    }

    /** Whether the cluster keeps how stacks were deployed. */
    public static boolean keepsStackFiles(ClusterState state) {
        return state.featureLevel() >= STACK_FILES;
    }

    /** Whether the cluster keeps the variables of stacks, and the files that stack files name. */
    public static boolean keepsStackInputs(ClusterState state) {
        return state.featureLevel() >= STACK_INPUTS;
    }

    /** Why the change set must not be proposed yet; empty if it may be. */
    public static Optional<ProposalResult> refusal(ClusterState state, ChangeSet changeSet) {
        int needed = needed(changeSet);
        return state.cluster().isEmpty() || needed <= state.featureLevel()
                ? Optional.empty()
                : Optional.of(new ProposalResult.Refused("this needs feature level " + needed
                        + ", and the cluster has level "
                        + state.featureLevel() + ": it rises by itself when every manager runs a version that knows it"
                        + " (muster node ls shows the versions)"));
    }
}
