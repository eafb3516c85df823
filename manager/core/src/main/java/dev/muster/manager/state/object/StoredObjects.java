package dev.muster.manager.state.object;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.Change;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.ClusterVolume;
import dev.muster.api.Config;
import dev.muster.api.DataPlace;
import dev.muster.api.DeployRecord;
import dev.muster.api.FollowedStack;
import dev.muster.api.HostCertificate;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.Migration;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.Stack;
import dev.muster.api.StorageOperation;
import dev.muster.api.StoredObject;
import dev.muster.api.Task;
import dev.muster.api.User;
import dev.muster.api.Volume;

/**
 * The properties that all kinds of stored objects have in common: kind, id, meta, a name. The one place that lists the
 * kinds. Pure.
 */
public final class StoredObjects {
    private StoredObjects() {}

    /** The object inside; throws if there is none. */
    public static Message unwrap(StoredObject stored) {
        return switch (stored.getObjectCase()) {
            case CLUSTER -> stored.getCluster();
            case NODE -> stored.getNode();
            case SERVICE -> stored.getService();
            case REVISION -> stored.getRevision();
            case TASK -> stored.getTask();
            case NETWORK -> stored.getNetwork();
            case SECRET -> stored.getSecret();
            case CONFIG -> stored.getConfig();
            case VOLUME -> stored.getVolume();
            case REPORTED_VOLUME -> stored.getReportedVolume();
            case DATA_PLACE -> stored.getDataPlace();
            case AUDIT -> stored.getAudit();
            case USER -> stored.getUser();
            case STACK -> stored.getStack();
            case REGISTRY -> stored.getRegistry();
            case OPERATION -> stored.getOperation();
            case CLUSTER_VOLUME -> stored.getClusterVolume();
            case CERTIFICATE -> stored.getCertificate();
            case ISSUER -> stored.getIssuer();
            case FOLLOWED_STACK -> stored.getFollowedStack();
            case DEPLOY -> stored.getDeploy();
            case SHARED_IMAGE -> stored.getSharedImage();
            case SHARED_NAME -> stored.getSharedName();
            case MIGRATION -> stored.getMigration();
            case OBJECT_NOT_SET -> throw new IllegalArgumentException("a stored object of an unknown kind");
        };
    }

    public static StoredObject wrap(Message object) {
        var stored = StoredObject.newBuilder();
        return switch (object) {
            case Cluster cluster -> stored.setCluster(cluster).build();
            case Node node -> stored.setNode(node).build();
            case Service service -> stored.setService(service).build();
            case ServiceRevision revision -> stored.setRevision(revision).build();
            case Task task -> stored.setTask(task).build();
            case Network network -> stored.setNetwork(network).build();
            case Secret secret -> stored.setSecret(secret).build();
            case Config config -> stored.setConfig(config).build();
            case Volume volume -> stored.setVolume(volume).build();
            case ReportedVolume volume -> stored.setReportedVolume(volume).build();
            case DataPlace place -> stored.setDataPlace(place).build();
            case AuditEntry entry -> stored.setAudit(entry).build();
            case User user -> stored.setUser(user).build();
            case Stack stack -> stored.setStack(stack).build();
            case ClusterLogin login -> stored.setRegistry(login).build();
            case StorageOperation operation -> stored.setOperation(operation).build();
            case ClusterVolume volume -> stored.setClusterVolume(volume).build();
            case HostCertificate certificate ->
                stored.setCertificate(certificate).build();
            case CertificateIssuer issuer -> stored.setIssuer(issuer).build();
            case FollowedStack stack -> stored.setFollowedStack(stack).build();
            case DeployRecord deploy -> stored.setDeploy(deploy).build();
            case SharedImage image -> stored.setSharedImage(image).build();
            case SharedName name -> stored.setSharedName(name).build();
            case Migration migration -> stored.setMigration(migration).build();
            default -> throw notStored(object);
        };
    }

    public static ObjectKey key(Message object) {
        return switch (object) {
            case Cluster cluster -> ObjectKey.cluster(cluster.getId());
            case Node node -> new ObjectKey(Kind.KIND_NODE, node.getId());
            case Service service -> new ObjectKey(Kind.KIND_SERVICE, service.getId());
            case ServiceRevision revision -> new ObjectKey(Kind.KIND_REVISION, revision.getId());
            case Task task -> new ObjectKey(Kind.KIND_TASK, task.getId());
            case Network network -> new ObjectKey(Kind.KIND_NETWORK, network.getId());
            case Secret secret -> new ObjectKey(Kind.KIND_SECRET, secret.getId());
            case Config config -> new ObjectKey(Kind.KIND_CONFIG, config.getId());
            case Volume volume -> new ObjectKey(Kind.KIND_VOLUME, volume.getId());
            case ReportedVolume volume -> new ObjectKey(Kind.KIND_REPORTED_VOLUME, volume.getId());
            case DataPlace place -> new ObjectKey(Kind.KIND_DATA_PLACE, place.getId());
            case AuditEntry entry -> new ObjectKey(Kind.KIND_AUDIT, entry.getId());
            case User user -> new ObjectKey(Kind.KIND_USER, user.getId());
            case Stack stack -> new ObjectKey(Kind.KIND_STACK, stack.getId());
            case ClusterLogin login -> ObjectKey.registry(login.getId());
            case StorageOperation operation -> new ObjectKey(Kind.KIND_OPERATION, operation.getId());
            case ClusterVolume volume -> new ObjectKey(Kind.KIND_CLUSTER_VOLUME, volume.getId());
            case HostCertificate certificate -> new ObjectKey(Kind.KIND_CERTIFICATE, certificate.getId());
            case CertificateIssuer issuer -> new ObjectKey(Kind.KIND_ISSUER, issuer.getId());
            case FollowedStack stack -> new ObjectKey(Kind.KIND_FOLLOWED_STACK, stack.getId());
            case DeployRecord deploy -> new ObjectKey(Kind.KIND_DEPLOY, deploy.getId());
            case SharedImage image -> new ObjectKey(Kind.KIND_SHARED_IMAGE, image.getId());
            case SharedName name -> new ObjectKey(Kind.KIND_SHARED_NAME, name.getId());
            case Migration migration -> new ObjectKey(Kind.KIND_MIGRATION, migration.getId());
            default -> throw notStored(object);
        };
    }

    /** The key of the object that the change writes or deletes. */
    public static ObjectKey changed(Change change) {
        return change.hasObject() ? key(unwrap(change.getObject())) : new ObjectKey(change.getKind(), change.getId());
    }

    public static Meta meta(Message object) {
        return switch (object) {
            case Cluster cluster -> cluster.getMeta();
            case Node node -> node.getMeta();
            case Service service -> service.getMeta();
            case ServiceRevision revision -> revision.getMeta();
            case Task task -> task.getMeta();
            case Network network -> network.getMeta();
            case Secret secret -> secret.getMeta();
            case Config config -> config.getMeta();
            case Volume volume -> volume.getMeta();
            case ReportedVolume volume -> volume.getMeta();
            case DataPlace place -> place.getMeta();
            case AuditEntry entry -> entry.getMeta();
            case User user -> user.getMeta();
            case Stack stack -> stack.getMeta();
            case ClusterLogin login -> login.getMeta();
            case StorageOperation operation -> operation.getMeta();
            case ClusterVolume volume -> volume.getMeta();
            case HostCertificate certificate -> certificate.getMeta();
            case CertificateIssuer issuer -> issuer.getMeta();
            case FollowedStack stack -> stack.getMeta();
            case DeployRecord deploy -> deploy.getMeta();
            case SharedImage image -> image.getMeta();
            case SharedName name -> name.getMeta();
            case Migration migration -> migration.getMeta();
            default -> throw notStored(object);
        };
    }

    public static Message withMeta(Message object, Meta meta) {
        return switch (object) {
            case Cluster cluster -> cluster.toBuilder().setMeta(meta).build();
            case Node node -> node.toBuilder().setMeta(meta).build();
            case Service service -> service.toBuilder().setMeta(meta).build();
            case ServiceRevision revision -> revision.toBuilder().setMeta(meta).build();
            case Task task -> task.toBuilder().setMeta(meta).build();
            case Network network -> network.toBuilder().setMeta(meta).build();
            case Secret secret -> secret.toBuilder().setMeta(meta).build();
            case Config config -> config.toBuilder().setMeta(meta).build();
            case Volume volume -> volume.toBuilder().setMeta(meta).build();
            case ReportedVolume volume -> volume.toBuilder().setMeta(meta).build();
            case DataPlace place -> place.toBuilder().setMeta(meta).build();
            case AuditEntry entry -> entry.toBuilder().setMeta(meta).build();
            case User user -> user.toBuilder().setMeta(meta).build();
            case Stack stack -> stack.toBuilder().setMeta(meta).build();
            case ClusterLogin login -> login.toBuilder().setMeta(meta).build();
            case StorageOperation operation ->
                operation.toBuilder().setMeta(meta).build();
            case ClusterVolume volume -> volume.toBuilder().setMeta(meta).build();
            case HostCertificate certificate ->
                certificate.toBuilder().setMeta(meta).build();
            case CertificateIssuer issuer -> issuer.toBuilder().setMeta(meta).build();
            case FollowedStack stack -> stack.toBuilder().setMeta(meta).build();
            case DeployRecord deploy -> deploy.toBuilder().setMeta(meta).build();
            case SharedImage image -> image.toBuilder().setMeta(meta).build();
            case SharedName name -> name.toBuilder().setMeta(meta).build();
            case Migration migration -> migration.toBuilder().setMeta(meta).build();
            default -> throw notStored(object);
        };
    }

    /**
     * The name that no other object of the kind may have; empty where names are not unique (nodes, tasks, revisions)
     * and for what is about to be deleted, whose name is free already.
     */
    public static String uniqueName(Message object) {
        return switch (object) {
            case Cluster cluster -> cluster.getSpec().getAnnotations().getName();
            case Service service -> service.getPendingDelete() ? "" : Names.of(service);
            case Network network -> network.getPendingDelete() ? "" : Names.of(network);
            case Secret secret -> Names.of(secret);
            case Config config -> Names.of(config);
            case User user -> user.getName();
            default -> "";
        };
    }

    private static IllegalArgumentException notStored(Message object) {
        return new IllegalArgumentException(
                "not a stored object: " + object.getDescriptorForType().getFullName());
    }
}
