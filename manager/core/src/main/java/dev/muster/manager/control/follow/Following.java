package dev.muster.manager.control.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.ApplyStackResponse;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowStackResponse;
import dev.muster.api.FollowedStack;
import dev.muster.api.ListFollowedStacksResponse;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.StackSpec;
import dev.muster.api.UnfollowStackRequest;
import dev.muster.api.UnfollowStackResponse;
import dev.muster.host.SizeText;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.git.Git;
import dev.muster.manager.control.git.GitFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.control.stack.Stacks;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.rpc.RpcCode;
import dev.muster.stack.StackTexts;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The calls with which stacks follow repositories. Any thread. */
public final class Following {
    /** On the dashboard's port. The stack's token comes after it. */
    public static final String WEBHOOK_PATH = "/webhook/";

    /** The leader runs git for each of them every minute. */
    private static final int MAX_STACKS = 200;

    private static final int TOKEN_BYTES = 32;

    private final Transactions transactions;
    private final CommitDeploys deploys;
    private final Git git;
    private final SecureRandom random;

    public Following(Transactions transactions, Stacks stacks, Git git, Sops sops, SecureRandom random) {
        this.transactions = transactions;
        this.deploys = new CommitDeploys(transactions, stacks, git, sops, git.clock());
        this.git = git;
        this.random = random;
    }

    /** Deploys the newest commit now, so that nothing is stored that does not work. Replaces earlier settings. */
    public FollowStackResponse follow(FollowStackRequest request, HttpCaller caller) {
        return follow(request, caller, "");
    }

    /** What {@link #follow} would deploy now. The id of its plan begins with the commit. */
    public Preview preview(FollowStackRequest request, HttpCaller caller) {
        var wanted = wanted(transactions.read(), request, caller);
        var read = withGit(() -> deploys.fetch(wanted));
        var deploy = CommitDeploys.request(read);
        var plan = deploys.apply(
                read,
                deploy.toBuilder()
                        .setDryRun(true)
                        .setShowsConsequences(request.getShowsConsequences())
                        .build(),
                (_, _) -> {});
        return new Preview(
                read.commit(),
                deploy.getStack(),
                read.hidden(),
                plan.toBuilder()
                        .setPlanId(read.commit() + plan.getPlanId())
                        .addAllWarnings(read.warnings())
                        .addAllWarnings(warnings(request))
                        .build());
    }

    /** The newest commit, what its files describe, what hides its decrypted values, and what deploying it would change. */
    public record Preview(String commit, StackSpec specs, UnaryOperator<String> hidden, ApplyStackResponse plan) {}

    /** The same, but only if it does what the {@link #preview} with this plan id has shown. An empty id allows anything. */
    public FollowStackResponse follow(FollowStackRequest request, HttpCaller caller, String planId) {
        var before = transactions.read();
        var wanted = wanted(before, request, caller);
        var read = withGit(() -> deploys.fetch(wanted));
        if (!planId.isEmpty() && !planId.startsWith(read.commit())) {
            throw new ControlFailure(
                    RpcCode.ABORTED,
                    "Nothing was deployed: there is a new commit since the preview. Check the new preview.");
        }
        var deploy = CommitDeploys.request(read).toBuilder()
                .setPlanId(
                        planId.isEmpty() ? "" : planId.substring(read.commit().length()))
                .setShowsConsequences(request.getShowsConsequences())
                .addAllAccepted(request.getAcceptedList());
        var deployed = deploys.deploy(
                read,
                deploy.build(),
                (state, _) -> FollowedStacks.named(state, wanted.getId())
                        .map(stored ->
                                wanted.toBuilder().setMeta(stored.getMeta()).build())
                        .orElse(wanted));
        var response = FollowStackResponse.newBuilder()
                .setCommit(read.commit())
                .addAllConsequences(deployed.getConsequencesList())
                .addAllWarnings(deployed.getWarningsList())
                .addAllWarnings(warnings(request))
                .setWebhookPath(WEBHOOK_PATH + wanted.getWebhookToken());
        before.nodes().values().stream()
                .filter(node -> node.getRole() == NodeRole.ROLE_MANAGER
                        && node.getStatus().getState() == NodeState.NODE_READY)
                .map(node -> node.getDescription().getDashboard())
                .filter(address -> !address.isEmpty())
                .findFirst()
                .ifPresent(response::setDashboard);
        return response.build();
    }

    private FollowedStack wanted(ClusterState state, FollowStackRequest request, HttpCaller caller) {
        check(state, request);
        return withFullTag(FollowedStack.newBuilder()
                .setId(request.getName())
                .setSource(request.getSource())
                .setOwner(caller.name())
                .setOwnerFingerprint(Owners.fingerprint(state, caller))
                .setWebhookToken(FollowedStacks.named(state, request.getName())
                        .map(FollowedStack::getWebhookToken)
                        .orElseGet(this::newToken))
                .build());
    }

    private static List<String> warnings(FollowStackRequest request) {
        return request.getSource().getUrl().matches("(http|git)://.*")
                ? List.of(
                        "the repository is read without TLS: anyone who intercepts the connection can read secrets and"
                                + " deploy anything")
                : List.of();
    }

    private static void check(ClusterState state, FollowStackRequest request) {
        StackCheck.namespace(request.getName());
        var files = request.getSource().getFilesList();
        if (files.isEmpty() || !files.stream().allMatch(file -> file.matches("(?!/)\\P{Cc}+"))) {
            throw ControlFailure.invalid(
                    "specify the stack file by its path in the repository, as in -c deploy/stack.yml");
        }
        if (request.getSerializedSize() > StackTexts.MAX_BYTES) {
            throw ControlFailure.invalid("the variables and names have more than " + SizeText.of(StackTexts.MAX_BYTES));
        }
        if (FollowedStacks.all(state).size() >= MAX_STACKS
                && FollowedStacks.named(state, request.getName()).isEmpty()) {
            throw ControlFailure.precondition("at most " + MAX_STACKS + " stacks can follow a repository");
        }
    }

    /**
     * Keeps a later branch of a tag's name from taking its place. Fails sooner than a fetch, and in better words, if the server or the name is wrong.
     */
    private FollowedStack withFullTag(FollowedStack stack) {
        var named = stack.toBuilder();
        withGit(() -> git.tag(deploys.remote(stack))).ifPresent(named.getSourceBuilder()::setBranch);
        return named.build();
    }

    private static <T> T withGit(Supplier<T> call) {
        try {
            return call.get();
        } catch (GitFailure e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private String newToken() {
        var bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public UnfollowStackResponse unfollow(UnfollowStackRequest request) {
        transactions.commit(
                "UnfollowStack",
                (state, changes) -> changes.delete(FollowedStacks.named(state, request.getName())
                        .orElseThrow(() -> ControlFailure.precondition(
                                "stack " + request.getName() + " does not follow a repository"))));
        return UnfollowStackResponse.getDefaultInstance();
    }

    /** With its variables and its webhook's token. */
    public Optional<FollowedStack> stored(String name) {
        return FollowedStacks.named(transactions.read(), name);
    }

    public ListFollowedStacksResponse list() {
        var state = transactions.read();
        var response = ListFollowedStacksResponse.newBuilder();
        for (var stack : FollowedStacks.all(state)) {
            response.addEntriesBuilder().setStack(Redaction.shown(stack)).addAllDrift(StackDrift.of(state, stack));
        }
        return response.build();
    }

    /**
     * The webhook: asks the leader for an early check. False if no stack has the token. A wrong token costs no call to
     * other managers, and a right one at most one write for each check.
     */
    public boolean requestCheck(String token) {
        return withToken(transactions.afterwards(), token).isPresent()
                && transactions.commit("Webhook", (state, changes) -> {
                    var found = withToken(state, token);
                    found.filter(stack -> !stack.getCheckRequested())
                            .ifPresent(stack -> changes.update(
                                    stack.toBuilder().setCheckRequested(true).build()));
                    return found.isPresent();
                });
    }

    private static Optional<FollowedStack> withToken(ClusterState state, String token) {
        return FollowedStacks.all(state).stream()
                .filter(stack -> MessageDigest.isEqual(stack.getWebhookToken().getBytes(UTF_8), token.getBytes(UTF_8)))
                .findFirst();
    }
}
