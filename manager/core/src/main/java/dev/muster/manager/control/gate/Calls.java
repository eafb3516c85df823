package dev.muster.manager.control.gate;

import com.google.protobuf.Message;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.Consequence;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowStackResponse;
import dev.muster.api.FollowedStack;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackFile;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.TaskHealth;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.AddressCalls;
import dev.muster.api.call.ClusterVolumeCalls;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.call.HealthCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.RouteCalls;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.call.TrustCalls;
import dev.muster.http.HttpCaller;
import dev.muster.http.Route;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.container.TaskDetails;
import dev.muster.manager.control.follow.Following;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.control.stack.StoredStack;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.Responses;
import dev.muster.stack.Decryption;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The {@link ControlCalls} of one caller. The command's routes, Docker's API and the dashboard all make them here: each
 * is checked against its rule, and its answer has only what the caller may see. Blocks; a call that is refused or fails
 * throws {@link ControlFailure}.
 */
public record Calls(Control control, HttpCaller caller) {
    private record Method(Call<? extends Message, ? extends Message> call, BiFunction<Calls, Message, Message> run) {}

    private static final Map<String, Method> METHODS = new HashMap<>();

    static {
        on(ControlCalls.getCluster(), (control, q) -> control.clusters().get(q));
        on(ControlCalls.updateCluster(), (control, q) -> control.clusters().update(q));
        on(ControlCalls.confirmRestore(), (control, q) -> control.restores().confirm(q));
        on(ControlCalls.getUnlockKey(), (control, q) -> control.clusters().unlockKey(q));
        on(StorageCalls.setBackupTarget(), (control, q) -> control.targets().set(q));
        on(StorageCalls.getBackupTarget(), (control, q) -> control.targets().get(q));
        on(StorageCalls.removeBackupTarget(), (control, q) -> control.targets().remove(q));
        on(ControlCalls.getNode(), (control, q) -> control.nodes().get(q));
        on(ControlCalls.listNodes(), (control, q) -> control.nodes().list(q));
        on(ControlCalls.updateNode(), (control, q) -> control.nodes().update(q));
        on(ControlCalls.getNodeProgress(), (control, q) -> control.nodes().progress(q));
        on(ControlCalls.approveNode(), (control, q) -> control.nodes().approve(q));
        on(ControlCalls.removeNode(), (control, q) -> control.nodes().remove(q));
        on(ControlCalls.nodeContents(), (control, q) -> control.disks().contents(q));
        on(ControlCalls.planPrune(), (control, q) -> control.disks().plan(q));
        on(ControlCalls.pruneNode(), (control, q) -> control.disks().prune(q));
        on(ControlCalls.probeNewHost(), (control, q) -> control.ports().probe(q));
        on(ControlCalls.createService(), (control, q) -> control.services().create(q));
        on(ControlCalls.getService(), (control, q) -> control.services().get(q));
        on(
                ControlCalls.listServices(),
                (control, q) ->
                        control.status().withProblems(q, control.services().list(q)));
        on(ControlCalls.pauseUpdate(), (control, q) -> control.services().pauseUpdate(q));
        on(ReleaseCalls.promoteService(), (control, q) -> control.services().promote(q));
        on(ControlCalls.stopService(), (control, q) -> control.services().stop(q));
        onBehalf(ControlCalls.startService(), (calls, q) -> {
            ResponderUpdate.requireMayAccept(calls.caller, q.getAcceptedList());
            return calls.control.services().start(q);
        });
        on(ControlCalls.removeService(), (control, q) -> control.services().remove(q));
        on(ReleaseCalls.runJob(), (control, q) -> control.services().run(q));
        on(ReleaseCalls.rebalanceService(), (control, q) -> control.tasks().rebalance(q));
        on(ControlCalls.getTask(), (control, q) -> control.tasks().get(q));
        on(ControlCalls.listTasks(), (control, q) -> control.tasks().list(q));
        on(ControlCalls.replaceTask(), (control, q) -> control.tasks().replace(q));
        on(ControlCalls.createSecret(), (control, q) -> control.secrets().create(q));
        on(ControlCalls.getSecret(), (control, q) -> control.secrets().get(q));
        on(ControlCalls.listSecrets(), (control, q) -> control.secrets().list(q));
        on(ControlCalls.updateSecret(), (control, q) -> control.secrets().update(q));
        on(ControlCalls.removeSecret(), (control, q) -> control.secrets().remove(q));
        on(ControlCalls.createConfig(), (control, q) -> control.configs().create(q));
        on(ControlCalls.getConfig(), (control, q) -> control.configs().get(q));
        on(ControlCalls.listConfigs(), (control, q) -> control.configs().list(q));
        on(ControlCalls.updateConfig(), (control, q) -> control.configs().update(q));
        on(ControlCalls.removeConfig(), (control, q) -> control.configs().remove(q));
        onBehalf(
                ControlCalls.setRegistryLogin(),
                (calls, q) -> calls.control.registries().set(q, calls.caller.role()));
        on(
                ControlCalls.listRegistryLogins(),
                (control, q) -> control.registries().list(q));
        on(
                ControlCalls.removeRegistryLogin(),
                (control, q) -> control.registries().remove(q));
        on(ImageCalls.listSharedImages(), (control, q) -> control.images().list(q));
        on(ImageCalls.unshareImage(), (control, q) -> control.images().unshare(q));
        on(ImageCalls.pruneSharedImages(), (control, q) -> control.shares().prune(q));
        on(ImageCalls.findLayers(), (control, q) -> control.shares().find(q));
        on(ImageCalls.uploadLayer(), (control, q) -> control.shares().upload(q));
        on(ImageCalls.shareImage(), (control, q) -> control.shares().share(q));
        on(TrustCalls.set(), (control, q) -> control.trust().set(q));
        on(TrustCalls.list(), (control, q) -> control.trust().list(q));
        on(TrustCalls.remove(), (control, q) -> control.trust().remove(q));
        on(ControlCalls.createNetwork(), (control, q) -> control.networks().create(q));
        on(ControlCalls.removeNetwork(), (control, q) -> control.networks().remove(q));
        on(ControlCalls.listVolumes(), (control, q) -> control.volumes().list(q));
        on(ControlCalls.removeVolume(), (control, q) -> control.volumes().remove(q));
        on(RouteCalls.listRoutes(), (control, q) -> control.routes().list(q));
        on(AddressCalls.create(), (control, q) -> control.addresses().create(q));
        on(AddressCalls.list(), (control, q) -> control.addresses().list(q));
        on(AddressCalls.remove(), (control, q) -> control.addresses().remove(q));
        on(StorageCalls.listStorage(), (control, q) -> control.storage().list(q));
        on(StorageCalls.getBackupStatus(), (control, q) -> control.storage().status(q));
        on(StorageCalls.backupVolume(), (control, q) -> control.storage().backup(q));
        on(StorageCalls.moveVolume(), (control, q) -> control.storage().move(q));
        on(StorageCalls.spreadVolumes(), (control, q) -> control.storage().spread(q));
        on(StorageCalls.moveNodeVolumes(), (control, q) -> control.storage().moveAll(q));
        on(StorageCalls.restoreVolume(), (control, q) -> control.storage().restore(q));
        on(StorageCalls.promoteVolume(), (control, q) -> control.storage().promote(q));
        on(StorageCalls.adoptVolume(), (control, q) -> control.storage().adopt(q));
        on(StorageCalls.previewStorage(), (control, q) -> control.storage().preview(q));
        on(StorageCalls.forgetVolume(), (control, q) -> control.storage().forget(q));
        on(
                StorageCalls.cancelStorageOperation(),
                (control, q) -> control.storage().cancel(q));
        on(ClusterVolumeCalls.list(), (control, q) -> control.clusterVolumes().list(q));
        on(ClusterVolumeCalls.create(), (control, q) -> control.clusterVolumes().create(q));
        on(ClusterVolumeCalls.update(), (control, q) -> control.clusterVolumes().update(q));
        on(ClusterVolumeCalls.remove(), (control, q) -> control.clusterVolumes().remove(q));
        on(ClusterVolumeCalls.detach(), (control, q) -> control.clusterVolumes().detach(q));
        on(ControlCalls.applyStack(), (control, q) -> control.stacks().apply(q));
        on(ControlCalls.removeStack(), (control, q) -> control.stacks().remove(q));
        on(ReleaseCalls.stackHistory(), (control, q) -> control.stacks().history(q));
        on(ReleaseCalls.rollBackStack(), (control, q) -> control.stacks().rollBack(q));
        on(HealthCalls.getHealth(), (control, q) -> control.status().get(q));
        on(HealthCalls.dismissProblem(), (control, q) -> control.status().dismiss(q));
        onBehalf(FollowCalls.follow(), (calls, q) -> calls.control.following().follow(q, calls.caller));
        on(FollowCalls.unfollow(), (control, q) -> control.following().unfollow(q));
        on(FollowCalls.list(), (control, _) -> control.following().list());
        on(StackKeyCalls.get(), (control, q) -> control.stackKeys().get(q));
        on(StackKeyCalls.rotate(), (control, _) -> control.stackKeys().rotate());
        on(StackKeyCalls.retire(), (control, q) -> control.stackKeys().retire(q));
        on(StackKeyCalls.decrypt(), (control, q) -> control.stackKeys().decrypt(q));
        on(MigrationCalls.list(), (control, _) -> control.migrations().list());
        on(MigrationCalls.back(), (control, q) -> control.migrations().back(q));
        on(MigrationCalls.finish(), (control, q) -> control.migrationFinish().finish(q));
        on(ControlCalls.createClient(), (control, q) -> control.clients().create(q));
        on(ControlCalls.listClients(), (control, q) -> control.clients().list(q));
        on(ControlCalls.removeClient(), (control, q) -> control.clients().remove(q));
        on(ControlCalls.listAudit(), (control, q) -> control.audit().list(q));
        on(ControlCalls.createUser(), (control, q) -> control.users().create(q));
        on(ControlCalls.listUsers(), (control, q) -> control.users().list(q));
        on(ControlCalls.updateUser(), (control, q) -> control.users().update(q));
        on(ControlCalls.removeUser(), (control, q) -> control.users().remove(q));
        on(
                ControlCalls.resetSecondFactor(),
                (control, q) -> control.users().secondFactors().reset(q));
        on(
                ControlCalls.requireSecondFactor(),
                (control, q) -> control.users().secondFactors().require(q));
        onBehalf(
                ControlCalls.updateService(),
                (calls, q) -> calls.control.services().update(ResponderUpdate.allowed(calls.caller, calls.control, q)));
        onBehalf(
                ControlCalls.serviceHistory(),
                (calls, q) -> calls.control.services().history(Visible.asked(calls.caller, q)));
        on(ControlCalls.listNetworks(), (control, q) -> control.networks().list(q));
        on(ControlCalls.getNetwork(), (control, q) -> control.networks().get(q));
    }

    private static <Q extends Message, R extends Message> void on(Call<Q, R> call, BiFunction<Control, Q, R> method) {
        onBehalf(call, (calls, request) -> method.apply(calls.control, request));
    }

    @SuppressWarnings("unchecked") // A method is found by its call, and gets only requests of that call.
    private static <Q extends Message, R extends Message> void onBehalf(
            Call<Q, R> call, BiFunction<Calls, Q, R> method) {
        METHODS.put(call.name(), new Method(call, (calls, request) -> method.apply(calls, (Q) request)));
    }

    /** The calls that have one answer. */
    static List<Call<? extends Message, ? extends Message>> unary() {
        return METHODS.values().stream()
                .<Call<? extends Message, ? extends Message>>map(Method::call)
                .toList();
    }

    @SuppressWarnings("unchecked") // As above.
    public <Q extends Message, R extends Message> R call(Call<Q, R> call, Q request) {
        check(call);
        Method method = METHODS.get(call.name());
        if (method == null) {
            throw new IllegalArgumentException(call.name() + " has no method");
        }
        return (R) Visible.to(caller, method.run.apply(this, request));
    }

    /** {@code CreateService} in two steps, so that its plan can be shown first. */
    public PreparedChange prepare(CreateServiceRequest request) {
        check(ControlCalls.createService());
        return control.services().prepare(request);
    }

    /** {@code UpdateService} in two steps. */
    public PreparedChange prepare(UpdateServiceRequest request) {
        check(ControlCalls.updateService());
        return control.services().prepare(ResponderUpdate.allowed(caller, control, request));
    }

    /** The plan of {@code CreateService}, for a form that asks after each edit. */
    public PreparedChange.Plan preview(CreateServiceRequest request) {
        check(ControlCalls.createService());
        return control.previews().prepare(request).plan();
    }

    /** The same for {@code UpdateService}. */
    public PreparedChange.Plan preview(UpdateServiceRequest request) {
        check(ControlCalls.updateService());
        return control.previews()
                .prepare(ResponderUpdate.allowed(caller, control, request))
                .plan();
    }

    /** What a change of all these services would mean, which their pages show to every reader. */
    public List<Consequence> preview(List<String> services, Consequences.OfServices change) {
        check(ControlCalls.getService());
        return control.services().consequences(services, change);
    }

    public void logs(ServiceLogsRequest request, Responses<ServiceLogsResponse> responses) throws IOException {
        check(ControlCalls.serviceLogs());
        control.logs().read(request, responses);
    }

    public Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
        check(ControlCalls.exec());
        return control.execs().open(order);
    }

    /** The latest results of a task's health check. */
    public void taskHealth(String taskId, TaskDetails.Receiver<TaskHealth> receiver) throws IOException {
        check(ControlCalls.getTask());
        control.taskDetails().health(taskId, receiver);
    }

    /** A directory or a file of a task's container, for those who may run commands in it. */
    public void taskFile(TaskFileRequest request, TaskDetails.Receiver<TaskFile> receiver) throws IOException {
        check(ControlCalls.exec());
        control.taskDetails().file(request, receiver);
    }

    /** Sends a message to the receiver of notifications, and waits for its response. */
    public void testNotification() {
        check(ControlCalls.updateCluster());
        control.deliveries().testNotification();
    }

    /** Sends the cluster's state to the backup target, and waits for the result. */
    public void sendState() {
        check(NodeCalls.sendState());
        control.deliveries().senders().state().run();
    }

    /** Creates an account whose password nobody knows, for {@link #invite}. */
    public void createWithoutPassword(String user, String role) {
        check(ControlCalls.createUser());
        control.invitations().create(user, role);
    }

    /** Changes the caller's password, and ends their sessions except the one that began at that time. */
    public void changeOwnPassword(String present, String password, Instant keptSession) {
        control.users().changePassword(caller.name(), present, password, caller.address(), keptSession.toEpochMilli());
    }

    public SecondFactors.Offer offerSecondFactor() {
        return control.users().secondFactors().offer(caller.name());
    }

    /** Gives the caller a second factor, and returns its recovery codes. Other sessions end, as with a new password. */
    public List<String> setUpOwnSecondFactor(String password, SecondFactors.Proof proof, Instant keptSession) {
        var user = control.users().confirmed(caller.name(), password, caller.address());
        return control.users().secondFactors().setUp(user, proof, keptSession.toEpochMilli());
    }

    public void turnOffOwnSecondFactor(String password, String code) {
        var user = control.users().confirmed(caller.name(), password, caller.address());
        control.users().secondFactors().turnOff(user, code);
    }

    /** Ends a session of the dashboard. Only admins may end those of others. */
    public void endSession(String name, Instant began) {
        boolean own = name.equals(caller.name());
        if (!own) {
            check(ControlCalls.updateUser());
        }
        control.dashboard().endListed(name, began, own);
    }

    /** Returns a code with which the user can choose a password. */
    public String invite(String user) {
        check(ControlCalls.updateUser());
        return control.invitations().make(user);
    }

    /** What the cluster keeps for the next deploy of a stack. */
    public StoredStack storedStack(String stack) {
        check(ControlCalls.applyStack());
        return control.stacks().stored(stack);
    }

    /** Stores a form's change in a stack's files, which now give these services. */
    public void saveStackFiles(StoredStack read, List<StackFile> files, List<ServiceSpec> services) {
        check(ControlCalls.applyStack());
        control.stacks().saveFiles(read, files, services);
    }

    /** Decrypts files for the next deploy of a stack. Their contents may go into no answer. */
    public Decryption decryption(String stack) {
        check(StackKeyCalls.decrypt());
        return control.stackKeys().decryption(stack);
    }

    /** The first step of {@code FollowStack}: what it would deploy. */
    public Following.Preview preview(FollowStackRequest request) {
        check(FollowCalls.follow());
        return control.following().preview(request, caller);
    }

    /** The second step: does exactly what the preview has shown. */
    public FollowStackResponse follow(FollowStackRequest request, String planId) {
        check(FollowCalls.follow());
        return control.following().follow(request, caller, planId);
    }

    /** Does what the stack's webhook does. False if following has ended. */
    public boolean requestCheck(FollowedStack stack) {
        check(FollowCalls.follow());
        return control.following().requestCheck(stack.getWebhookToken());
    }

    /** A followed stack with its confidential fields, for those who may replace them. */
    public Optional<FollowedStack> followedStack(String stack) {
        check(FollowCalls.follow());
        return control.following().stored(stack);
    }

    /** Records in the audit log that the caller is shown something confidential. */
    public void recordShown(String action, AuditSubject.Builder subject, String what) {
        control.audit()
                .note(AuditEntry.newBuilder()
                        .setAction(action)
                        .addSubjects(subject)
                        .setDetail(what)
                        .build());
    }

    private void check(Call<?, ?> call) {
        Gate.refusal(Route.of(call), caller).ifPresent(reason -> {
            throw ControlFailure.denied(reason);
        });
    }
}
