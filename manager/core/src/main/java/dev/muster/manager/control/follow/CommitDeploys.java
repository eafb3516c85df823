package dev.muster.manager.control.follow;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.DeployedCommit;
import dev.muster.api.FollowFailure;
import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.api.Timestamps;
import dev.muster.api.call.FollowCalls;
import dev.muster.api.text.FileText;
import dev.muster.api.text.ShownText;
import dev.muster.manager.control.git.GitFailure;
import dev.muster.manager.control.git.GitServers;
import dev.muster.manager.control.git.Remote;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.sops.Sops;
import dev.muster.manager.control.stack.Stacks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.state.write.Writer;
import dev.muster.stack.Decryption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Deploys the commits of followed stacks. A commit is recorded in the change set of its deploy, so no leader repeats it.
 * Blocks; any thread.
 */
public record CommitDeploys(Transactions transactions, Stacks stacks, GitServers git, Sops sops, InstantSource clock) {
    private static final System.Logger LOG = System.getLogger(CommitDeploys.class.getName());

    /** A refused commit may lack only an image that is still being built. Each attempt asks the registries again. */
    private static final List<Integer> RETRY_MINUTES = List.of(1, 1, 2, 2, 5, 5, 15, 30);

    private static final int MAX_MESSAGES = 10;
    private static final int MAX_MESSAGE_LENGTH = 2000;

    /** Deploys the branch's commit if it is new, and stores a failure. */
    public void check(String name) {
        transactions
                .commit(
                        "CheckRepository",
                        (state, changes) ->
                                FollowedStacks.named(state, name).map(stack -> withoutRequest(stack, changes)))
                .ifPresent(this::check);
    }

    /** The request is cleared before the check, so that one that arrives during the check is not lost. */
    private static FollowedStack withoutRequest(FollowedStack stack, ChangeSetBuilder changes) {
        if (!stack.getCheckRequested()) {
            return stack;
        }
        var next = stack.toBuilder().clearCheckRequested();
        if (stack.hasFailure()) {
            next.getFailureBuilder().clearRetryAt();
        }
        changes.update(next.build());
        return next.build();
    }

    private void check(FollowedStack stack) {
        try {
            Owners.require(transactions.afterwards(), stack, clock.instant());
            var head = git.head(remote(stack));
            var failure = stack.getFailure();
            if (head.equals(stack.getDeployed().getCommit())) {
                store(stack, FollowFailure.newBuilder());
            } else if (!head.equals(failure.getCommit())
                    || !clock.instant().isBefore(Timestamps.instant(failure.getRetryAt()))) {
                attempt(stack, head);
            }
        } catch (GitFailure | ControlFailure e) {
            store(stack, FollowFailure.newBuilder().setError(String.valueOf(e.getMessage())));
        }
    }

    private void attempt(FollowedStack stack, String head) {
        try {
            var read = fetch(stack);
            if (read.request()
                    .filter(request -> repeats(stack.getDeployed(), request))
                    .isPresent()) {
                storeCommit(stack, read.commit(), request(read));
            } else if (!read.commit().equals(stack.getDeployed().getCommit())) {
                var owner = Actor.newBuilder().setName(stack.getOwner()).build();
                var deployed = CurrentActor.as(
                        owner,
                        () -> deploy(read, request(read), (state, changes) -> {
                            changes.audit(audit(stack, read.commit()));
                            return unchanged(state, stack).orElseThrow(ControlFailure::outOfSequence);
                        }));
                storeWarnings(stack.getId(), read.commit(), deployed.getWarningsList());
            }
        } catch (GitFailure e) {
            store(stack, failed(stack, head, "cannot be read: " + e.getMessage()));
        } catch (RuntimeException e) {
            var detail = e instanceof ControlFailure refusal ? refusal.text() : e.toString();
            store(stack, failed(stack, head, "was not deployed").setDetail(shortened(detail)));
        }
    }

    /** Such a deploy could only undo a rollback or a change by hand, or run a failed migration again. */
    private boolean repeats(DeployedCommit deployed, ApplyStackRequest request) {
        var state = transactions.afterwards();
        return StackDrift.sameStack(deployed, request.getStack())
                && stacks.withImages(state, request).stream()
                        .noneMatch(spec -> StackDrift.hasNewImage(state, deployed, spec));
    }

    private void storeCommit(FollowedStack read, String commit, ApplyStackRequest request) {
        transactions.commit(
                "CheckRepository",
                (state, changes) -> unchanged(state, read).map(stack -> {
                    var next = stack.toBuilder().clearFailure();
                    next.getDeployedBuilder()
                            .setCommit(commit)
                            .setAfterVersion(state.version())
                            .clearPublicKeys()
                            .putAllPublicKeys(request.getInputs().getPublicKeysMap());
                    return changes.update(next.build());
                }));
    }

    private FollowFailure.Builder failed(FollowedStack stack, String commit, String what) {
        int earlier = commit.equals(stack.getFailure().getCommit())
                ? stack.getFailure().getAttempts()
                : 0;
        var pause = Duration.ofMinutes(RETRY_MINUTES.get(Math.min(earlier, RETRY_MINUTES.size() - 1)));
        return FollowFailure.newBuilder()
                .setError("commit " + FollowCalls.shortCommit(commit) + " " + what)
                .setCommit(commit)
                .setAttempts(earlier + 1)
                .setRetryAt(Timestamps.of(clock.instant().plus(pause)));
    }

    private static AuditEntry audit(FollowedStack stack, String commit) {
        return AuditEntry.newBuilder()
                .setCategory(AuditEntry.Category.AUTOMATIC)
                .setActor(ChangeSetBuilder.MANAGERS)
                .setAction("DeployCommit")
                .addSubjects(AuditSubject.newBuilder()
                        .setKind(Kind.KIND_STACK)
                        .setId(stack.getId())
                        .setName(stack.getId()))
                .setDetail(AuditText.shortened(
                        "commit " + FollowCalls.shortCommit(stack.getDeployed().getCommit()) + " → "
                                + FollowCalls.shortCommit(commit) + " of "
                                + stack.getSource().getUrl() + ", as " + stack.getOwner()))
                .build();
    }

    CommitFiles.Read fetch(FollowedStack stack) {
        var decryption = new Decryption(request ->
                sops.decrypt(transactions.read(), request.setName(stack.getId()).build()));
        return git.read(
                remote(stack), checkout -> CommitFiles.read(stack.getId(), stack.getSource(), checkout, decryption));
    }

    Remote remote(FollowedStack stack) {
        var source = stack.getSource();
        var credentials = Optional.of(source.getCredentials())
                .filter(name -> !name.isEmpty())
                .map(name -> {
                    var secret = transactions
                            .afterwards()
                            .secretNamed(name)
                            .orElseThrow(() -> ControlFailure.notFound("secret", name))
                            .getSpec();
                    if (secret.hasTemplating() || StackCheck.in(stack.getId(), secret.getAnnotations())) {
                        throw ControlFailure.invalid("secret " + name
                                + " is a template or a part of the stack: create another with `muster secret create`");
                    }
                    try {
                        return FileText.decode(secret.getData().toByteArray());
                    } catch (FileText.NotText failure) {
                        throw ControlFailure.invalid("cannot read secret " + name + ": " + failure.getMessage());
                    }
                });
        return new Remote(source.getUrl(), source.getBranch(), credentials);
    }

    /**
     * The answer also has the warnings about the files.
     *
     * @param followed gives the object to write with the deploy, or refuses the deploy
     */
    ApplyStackResponse deploy(
            CommitFiles.Read read, ApplyStackRequest request, Writer.Decision<FollowedStack> followed) {
        var response = apply(read, request, (state, changes) -> {
            var stack = followed.decide(state, changes).toBuilder()
                    .clearFailure()
                    .setDeployed(StackDrift.baseline(state, changes, request.getStack())
                            .setCommit(read.commit())
                            .setAt(Timestamps.of(changes.at()))
                            .putAllPublicKeys(request.getInputs().getPublicKeysMap())
                            .setAfterVersion(state.version()))
                    .build();
            Owners.require(state, stack, changes.at());
            changes.require(Lookup.cluster(state));
            changes.createOrUpdate(stack);
        });
        return response.toBuilder().addAllWarnings(read.warnings()).build();
    }

    /** No refusal, warning or consequence has a decrypted value. */
    ApplyStackResponse apply(
            CommitFiles.Read read, ApplyStackRequest request, BiConsumer<ClusterState, ChangeSetBuilder> addition) {
        try {
            return ConsequenceLists.hiding(read.hidden(), stacks.apply(request, read.commit(), addition));
        } catch (ControlFailure refusal) {
            throw new ControlFailure(refusal.code(), read.hidden().apply(refusal.text()));
        }
    }

    /** Refuses files that have problems. */
    static ApplyStackRequest request(CommitFiles.Read read) {
        return read.request().orElseThrow(() -> ControlFailure.invalid(String.join("\n", bounded(read.problems()))));
    }

    /** Empty if following has ended, or if another deploy came first. */
    private static Optional<FollowedStack> unchanged(ClusterState state, FollowedStack read) {
        return FollowedStacks.named(state, read.getId())
                .filter(stored -> stored.getDeployed().getAfterVersion()
                        == read.getDeployed().getAfterVersion());
    }

    /** @param failure without an error if there is none */
    private void store(FollowedStack read, FollowFailure.Builder failure) {
        if (failure.build().equals(read.getFailure()) || Thread.currentThread().isInterrupted()) {
            return;
        }
        var error = failure.getError();
        var written = transactions.commit(
                "CheckRepository",
                (state, changes) -> unchanged(state, read)
                        .map(FollowedStack::toBuilder)
                        .map(stack -> error.isEmpty() ? stack.clearFailure() : stack.setFailure(failure))
                        .map(stack -> changes.update(stack.build())));
        if (written.isPresent()
                && !error.isEmpty()
                && !error.equals(read.getFailure().getError())) {
            LOG.log(System.Logger.Level.WARNING, "stack {0}: {1}", read.getId(), error);
        }
    }

    /** For {@code stack ls}: nobody has watched this deploy. */
    private void storeWarnings(String name, String commit, List<String> warnings) {
        transactions.commit(
                "CheckRepository",
                (state, changes) -> FollowedStacks.named(state, name)
                        .filter(stack -> !warnings.isEmpty()
                                && stack.getDeployed().getCommit().equals(commit))
                        .map(stack -> stack.toBuilder()
                                .setDeployed(stack.getDeployed().toBuilder().addAllWarnings(bounded(warnings))))
                        .map(stack -> changes.update(stack.build())));
    }

    private static List<String> bounded(List<String> messages) {
        return messages.stream()
                .limit(MAX_MESSAGES)
                .map(CommitDeploys::shortened)
                .toList();
    }

    private static String shortened(String text) {
        return ShownText.lines(text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH)));
    }
}
