package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.ClusterVolume;
import dev.muster.api.Config;
import dev.muster.api.HostCertificate;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Stack;
import dev.muster.api.StorageOperation;
import dev.muster.api.Task;
import dev.muster.api.User;
import dev.muster.api.Volume;
import dev.muster.api.image.RegistryNames;
import dev.muster.api.network.Subnet;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.index.NetworkUse;
import dev.muster.manager.state.index.NodeIndex;
import dev.muster.manager.state.index.NodeLoad;
import dev.muster.manager.state.index.NodeRanking;
import dev.muster.manager.state.index.ReferenceIndex;
import dev.muster.manager.state.index.RouteIndex;
import dev.muster.manager.state.index.Selections;
import dev.muster.manager.state.index.StateIndexes;
import dev.muster.manager.state.index.TaskQueries;
import dev.muster.manager.state.index.VolumeIndex;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything the managers agree on, as one immutable value: the stored objects of each kind, sorted by id, and the
 * indexes that loops need. Only {@link ClusterReducer} makes the next value (and {@code ClusterStateBuilder}, in
 * tests). Iteration order is the same on every manager. All maps are read-only; {@code tailMap} and {@code subMap} on
 * them cost as much as a lookup.
 */
public final class ClusterState {
    /** The state before the first entry of the log. */
    public static final ClusterState EMPTY =
            new ClusterState(0, 0, new PersistentMap<?, ?>[ObjectKey.KINDS], StateIndexes.EMPTY);

    private final long version;
    private final long heapBytes;
    /** By the number of their kind. */
    private final PersistentMap<?, ?>[] tables;

    final StateIndexes indexes;

    private ClusterState(long version, long heapBytes, PersistentMap<?, ?>[] tables, StateIndexes indexes) {
        this.version = version;
        this.heapBytes = heapBytes;
        this.tables = tables;
        this.indexes = indexes;
    }

    /** Counts accepted change sets; objects carry the version of the change set that wrote them last. */
    public long version() {
        return version;
    }

    /** About how much memory the objects take. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Raised each time a new cluster is forced out of an old one; 0 before there is a cluster object. */
    public long epoch() {
        return cluster().map(Cluster::getEpoch).orElse(0L);
    }

    /** The feature level that all nodes have reached; 0 before there is a cluster object. */
    public int featureLevel() {
        return cluster().map(Cluster::getFeatureLevel).orElse(0);
    }

    /** The cluster itself; absent only before the first change set. */
    public Optional<Cluster> cluster() {
        return this.<Cluster>table(Kind.KIND_CLUSTER).firstValue();
    }

    public SortedMap<String, Node> nodes() {
        return table(Kind.KIND_NODE);
    }

    /** The nodes that have a manager's status, by id. */
    public SortedMap<String, Node> managers() {
        return indexes.nodes().managers();
    }

    /** The nodes that have an address in the network, by id. */
    public SortedMap<String, Node> nodesIn(String networkId) {
        return indexes.nodes().byNetwork().at(networkId);
    }

    /** The nodes with this hostname, ignoring case, by id. */
    public SortedMap<String, Node> nodesCalled(String hostname) {
        return indexes.nodes().byHostname().at(NodeIndex.caseKey(hostname));
    }

    /** The nodes that others reach at this address, by id. */
    public SortedMap<String, Node> nodesAt(String address) {
        return indexes.nodes().byAddress().at(address);
    }

    /** The node with the lowest address in the subnet. */
    public Optional<Node> firstNodeIn(Subnet subnet) {
        return indexes.nodes().firstIn(subnet);
    }

    public NodeRanking nodeRanking() {
        return indexes.ranking();
    }

    public Selections selections() {
        return indexes.selections();
    }

    /** Ids of the nodes that have content in a volume of the name. */
    public Set<String> nodesWithVolume(String name) {
        return indexes.volumes().nodesWithContent(name);
    }

    public VolumeIndex volumeIndex() {
        return indexes.volumes();
    }

    public Optional<Node> node(String id) {
        return Optional.ofNullable(nodes().get(id));
    }

    public SortedMap<String, Service> services() {
        return table(Kind.KIND_SERVICE);
    }

    public Optional<Service> service(String id) {
        return Optional.ofNullable(services().get(id));
    }

    /** By revision id, which begins with the service's id. */
    public SortedMap<String, ServiceRevision> revisions() {
        return table(Kind.KIND_REVISION);
    }

    public Optional<ServiceRevision> revision(String serviceId, long revision) {
        return Optional.ofNullable(revisions().get(Ids.revision(serviceId, revision)));
    }

    /** The revision that the task was made from: it stays as long as the task does. */
    public ServiceRevision revision(Task task) {
        var revision = revisions().get(Ids.revision(task));
        if (revision == null) {
            throw new IllegalStateException(
                    "task " + task.getId() + " names revision " + Ids.revision(task) + ", which is not in the state");
        }
        return revision;
    }

    /** The stored revisions of a service, by revision id (not in numeric order). */
    public SortedMap<String, ServiceRevision> revisions(String serviceId) {
        // '/' follows '.' directly.
        return this.<ServiceRevision>table(Kind.KIND_REVISION).subMap(serviceId + ".", serviceId + "/");
    }

    public SortedMap<String, Task> tasks() {
        return table(Kind.KIND_TASK);
    }

    public Optional<Task> task(String id) {
        return Optional.ofNullable(tasks().get(id));
    }

    public SortedMap<String, Network> networks() {
        return table(Kind.KIND_NETWORK);
    }

    public Optional<Network> network(String id) {
        return Optional.ofNullable(networks().get(id));
    }

    public SortedMap<String, Secret> secrets() {
        return table(Kind.KIND_SECRET);
    }

    public Optional<Secret> secret(String id) {
        return Optional.ofNullable(secrets().get(id));
    }

    public SortedMap<String, Config> configs() {
        return table(Kind.KIND_CONFIG);
    }

    public Optional<Config> config(String id) {
        return Optional.ofNullable(configs().get(id));
    }

    /** The audit entries, oldest first. */
    public SortedMap<String, AuditEntry> audit() {
        return table(Kind.KIND_AUDIT);
    }

    public SortedMap<String, User> users() {
        return table(Kind.KIND_USER);
    }

    public Optional<User> userNamed(String name) {
        return idNamed(Kind.KIND_USER, name).map(id -> users().get(id));
    }

    /** How stacks were deployed, by name. Those from before the cluster recorded this are missing. */
    public SortedMap<String, Stack> stacks() {
        return table(Kind.KIND_STACK);
    }

    /** The logins to registries, by the registry's canonical name. */
    public SortedMap<String, ClusterLogin> logins() {
        return table(Kind.KIND_REGISTRY);
    }

    /** The login to the registry of an image. */
    public Optional<ClusterLogin> loginFor(String image) {
        return logins().isEmpty()
                ? Optional.empty()
                : RegistryNames.ofImage(image).map(name -> logins().get(name));
    }

    public SortedMap<String, Volume> volumes() {
        return table(Kind.KIND_VOLUME);
    }

    public SortedMap<String, StorageOperation> operations() {
        return table(Kind.KIND_OPERATION);
    }

    /** By name. */
    public SortedMap<String, ClusterVolume> clusterVolumes() {
        return table(Kind.KIND_CLUSTER_VOLUME);
    }

    public SortedMap<String, HostCertificate> certificates() {
        return table(Kind.KIND_CERTIFICATE);
    }

    public SortedMap<String, CertificateIssuer> issuers() {
        return table(Kind.KIND_ISSUER);
    }

    public RouteIndex routes() {
        return indexes.routes();
    }

    /** All objects of a kind. */
    public SortedMap<String, Message> objects(Kind kind) {
        return table(kind);
    }

    public Optional<Message> object(ObjectKey key) {
        return Optional.ofNullable(this.table(key.kind()).get(key.id()));
    }

    public boolean contains(ObjectKey key) {
        return table(key.kind()).containsKey(key.id());
    }

    /**
     * The id of the object with this name, ignoring case. Nodes, tasks and revisions have no unique names; an object
     * that is pending deletion has given its name up.
     */
    public Optional<String> idNamed(Kind kind, String name) {
        return Optional.ofNullable(indexes.references().names().get(ReferenceIndex.NameKey.of(kind, name)));
    }

    public Optional<Service> serviceNamed(String name) {
        return idNamed(Kind.KIND_SERVICE, name).flatMap(this::service);
    }

    public Optional<Network> networkNamed(String name) {
        return idNamed(Kind.KIND_NETWORK, name).flatMap(this::network);
    }

    public Optional<Secret> secretNamed(String name) {
        return idNamed(Kind.KIND_SECRET, name).flatMap(this::secret);
    }

    public Optional<Config> configNamed(String name) {
        return idNamed(Kind.KIND_CONFIG, name).flatMap(this::config);
    }

    /** A service's tasks by slot, slots in order, tasks of a slot by id. */
    public SortedMap<Slot, ? extends SortedMap<String, Task>> slots(String serviceId) {
        return indexes.tasks().slots(serviceId).entries();
    }

    /** All tasks of a service, ended ones too, ordered by slot, then id. Extra tasks are last. */
    public List<Task> tasksByService(String serviceId) {
        return taskQueries().ofService(serviceId);
    }

    /** The tasks of a replica, ended ones too. */
    public Collection<Task> tasksBySlot(String serviceId, long slot) {
        return tasksBySlot(Slot.replica(serviceId, slot));
    }

    public Collection<Task> tasksBySlot(Slot slot) {
        return indexes.tasks().inSlot(slot);
    }

    /** All tasks that name the node, ended ones too, by id. */
    public SortedMap<String, Task> tasksByNode(String nodeId) {
        return indexes.tasks().byNode().at(nodeId);
    }

    /** Finds tasks by their states and revisions. */
    public TaskQueries taskQueries() {
        return new TaskQueries(indexes.tasks());
    }

    /** Tasks that have not ended and have an address in the network, by id. */
    public SortedMap<String, Task> tasksByNetwork(String networkId) {
        return indexes.tasks().byNetwork().at(networkId);
    }

    /** Which addresses of the network are in use. */
    public NetworkUse networkUse(String networkId) {
        return indexes.addresses().of(networkId);
    }

    /** Services whose current spec has the network, secret, config, volume or registry, pending deletion or not. */
    public SortedMap<String, Service> servicesUsing(ObjectKey key) {
        return indexes.references().users().at(key);
    }

    /** Revisions that name the network, secret, config or registry, by id. */
    public SortedMap<String, ServiceRevision> revisionsUsing(ObjectKey key) {
        return indexes.references().revisions().at(key);
    }

    /** The ids of the secrets or configs that are earlier versions under this name, as far as they are kept. */
    public Collection<String> earlierVersions(Kind kind, String name) {
        return indexes.references().earlierVersions(kind, name);
    }

    /** Services that wait for the one of this name, pending deletion or not, by id. */
    public SortedMap<String, Service> dependents(String name) {
        return indexes.references().dependents().at(Names.key(name));
    }

    /** The total load of the tasks that were assigned to the node. */
    public NodeLoad load(String nodeId) {
        return indexes.tasks().load(nodeId);
    }

    /** The state in which one object is created, replaced, or, with null, deleted. Checks nothing. */
    ClusterState with(ObjectKey key, @Nullable Message after) {
        return with(key, table(key.kind()).get(key.id()), after);
    }

    /** The same for a caller that knows the previous object; it is null if there is none. */
    ClusterState with(ObjectKey key, @Nullable Message before, @Nullable Message after) {
        var table = this.<Message>table(key.kind());
        var newTables = tables.clone();
        newTables[key.kind().getNumber()] = after == null ? table.minus(key.id()) : table.plus(key.id(), after);
        return new ClusterState(
                version,
                heapBytes + StateBounds.heapBytes(after) - StateBounds.heapBytes(before),
                newTables,
                indexes.with(key, before, after, table(Kind.KIND_REVISION)));
    }

    /** The ids of the objects of a kind that were written on the way from one of the two states to the other. */
    public List<String> differingIds(ClusterState other, Kind kind) {
        return table(kind).differingKeys(other.table(kind));
    }

    ClusterState withVersion(long newVersion) {
        return new ClusterState(newVersion, heapBytes, tables, indexes);
    }

    @SuppressWarnings("unchecked") // a table holds the messages of its kind: with() takes kind and message together
    private <T extends Message> PersistentMap<String, T> table(Kind kind) {
        var table = kind == Kind.UNRECOGNIZED ? null : tables[kind.getNumber()];
        return table == null ? PersistentMap.ofTexts() : (PersistentMap<String, T>) table;
    }
}
