package dev.muster.manager.state;

import dev.muster.api.ApiClient;
import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.FloatingAddress;
import dev.muster.api.GenericResource;
import dev.muster.api.Service;
import dev.muster.api.StorageOperation;
import dev.muster.api.StoredObject;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.service.JobRuns;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which changes require which {@link FeatureLevel}. Managers of two versions apply the same log, so a change that the
 * older version would ignore or could not read must not enter the log until no older manager is left. Pure.
 */
public final class FeatureLevels {
    private static final Set<String> ROLES_SINCE_0_1_0 = Set.of("deployer", "responder");

    private FeatureLevels() {}

    /** The lowest level that every manager must support for the change set to mean the same to all. */
    public static int needed(ChangeSet changeSet) {
        return objects(changeSet).mapToInt(FeatureLevels::needed).max().orElse(0);
    }

    private static int needed(StoredObject object) {
        if (isNewIn030(object)) {
            return FeatureLevel.V0_3_0;
        }
        if (isNewIn020(object)) {
            return FeatureLevel.V0_2_0;
        }
        if (isNewIn010(object)) {
            return FeatureLevel.V0_1_0;
        }
        return isNewInDevBuild2(object) ? FeatureLevel.DEV_BUILD_2 : 0;
    }

    private static boolean isNewIn030(StoredObject object) {
        return object.hasReportedVolume()
                || object.getNode().hasVolumeList()
                || object.getNode().getStatus().hasExpectedUntil()
                || object.getVolume().hasVersion()
                || object.getCluster().getFloatingAddressesList().stream()
                        .anyMatch(address -> address.getGatewaysCount() > 0
                                || address.getCandidatesList().stream()
                                        .anyMatch(FloatingAddress.Candidate::getPausesHook))
                || object.getCluster().getUnseenLossesCount() > 0
                || object.getTask().hasFence()
                || object.getUser().hasSecondFactor()
                || object.getCluster().getDashboard().getSecondFactorRequired()
                || object.getOperation().getType() == StorageOperation.Type.ADOPT;
    }

    private static boolean isNewIn020(StoredObject object) {
        var container = object.getService().getSpec().getTask().getContainer();
        var routes = object.getCluster().getSpec().getRoutes();
        return object.hasDeploy()
                || object.hasMigration()
                || object.getCluster().getFloatingAddressesCount() > 0
                || object.getCluster().getStackKeySeedsCount() > 0
                || object.getNetwork().getMtu() > 0
                || !container.getImageId().isEmpty()
                || container.getDeviceRequestsCount() > 0
                || routes.getProxyProtocolCount() > 0
                || routes.getMaxHeaderBytes() > 0
                || !routes.getAcme().getEabSecret().isEmpty();
    }

    private static boolean isNewIn010(StoredObject object) {
        var network = object.getNetwork().getSpec();
        var user = object.getUser();
        return switch (object.getObjectCase()) {
            case SHARED_IMAGE, SHARED_NAME, REGISTRY, FOLLOWED_STACK, CERTIFICATE, ISSUER -> true;
            case VOLUME, OPERATION, CLUSTER_VOLUME -> true;
            case CLUSTER -> isNewIn010(object.getCluster());
            case SERVICE -> isNewIn010(object.getService());
            case TASK -> object.getTask().getReplaceRequested();
            case STACK -> object.getStack().hasInputs();
            case NETWORK ->
                NetworkDriver.MACVLAN.drives(network)
                        || NetworkFeatures.vni(network).isPresent();
            case USER ->
                ROLES_SINCE_0_1_0.contains(user.getRole()) || user.getSessionsCount() > 0 || user.getKeptBeganMs() != 0;
            default -> false;
        };
    }

    private static boolean isNewIn010(Cluster cluster) {
        return cluster.getTrustRulesCount() > 0
                || cluster.getSpec().hasRoutes()
                || cluster.hasBackupTarget()
                || cluster.getDashboard().getSessionsCount() > 0
                || cluster.getApiClientsList().stream().map(ApiClient::getRole).anyMatch(ROLES_SINCE_0_1_0::contains);
    }

    private static boolean isNewIn010(Service service) {
        var task = service.getSpec().getTask();
        return service.hasCanary()
                || service.hasRebalance()
                || service.hasStopped()
                || JobRuns.isScheduled(service)
                || task.getContainer().hasHooks()
                || task.getResources().getReservations().getGenericList().stream()
                        .anyMatch(GenericResource::hasNamed);
    }

    private static boolean isNewInDevBuild2(StoredObject object) {
        var network = object.getNetwork().getSpec();
        return object.hasStack()
                || object.hasUser()
                || object.getCluster().hasDashboard()
                || object.getNode().getContainersCount() > 0
                || PortAddresses.anyIn(
                        object.getService().getSpec().getEndpoint().getPortsList())
                || network.getIpv6()
                || NetworkFeatures.encrypted(network);
    }

    /**
     * Whether the cluster keeps audit entries. The reducer asks this, so the answer for a level must never change, even
     * for the levels between two releases that {@code --feature-level} can give a cluster.
     */
    public static boolean keepsAudit(ClusterState state) {
        return state.featureLevel() > FeatureLevel.DEV_BUILD_1;
    }

    /** Why the change set must not be proposed yet; empty if it may be. The level itself may always be raised. */
    public static Optional<ProposalResult> refusal(ClusterState state, ChangeSet changeSet) {
        int needed = needed(changeSet);
        if (state.cluster().isEmpty()
                || needed <= state.featureLevel()
                || objects(changeSet)
                        .anyMatch(object -> object.getCluster().getFeatureLevel() > state.featureLevel())) {
            return Optional.empty();
        }
        return Optional.of(new ProposalResult.Refused(FeatureLevel.required("this change", needed)));
    }

    private static Stream<StoredObject> objects(ChangeSet changeSet) {
        return changeSet.getChangesList().stream().map(Change::getObject);
    }

    /** Whether the node exists and runs a version that has this level. */
    public static boolean nodeKnows(ClusterState state, String nodeId, int featureLevel) {
        return state.node(nodeId)
                .filter(node -> node.getDescription().getFeatureLevel() >= featureLevel)
                .isPresent();
    }
}
