package dev.muster.manager.control.sops;

import com.google.protobuf.ByteString;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.DecryptFileResponse;
import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.GetStackKeyResponse;
import dev.muster.api.Names;
import dev.muster.api.RetireStackKeysRequest;
import dev.muster.api.RetireStackKeysResponse;
import dev.muster.api.RotateStackKeysResponse;
import dev.muster.manager.control.container.SopsChecks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.EncryptedStacks;
import dev.muster.manager.text.Words;
import dev.muster.rpc.ObjectType;
import dev.muster.stack.Decryption;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The calls about the keys of stacks. A key is derived from the stack's name and a seed of the cluster, so it exists before the
 * stack, outlives it, and is in every backup that has the seed. Any thread.
 */
public record StackKeys(Transactions transactions, Sops sops, SopsChecks checks, SecureRandom random) {
    private static final int MAX_SEEDS = 8;

    /** The keys of a stack, the newest first. */
    static List<AgeKey> of(ClusterState state, String stack) {
        return seeds(state).reversed().stream()
                .map(seed -> new AgeKey(seed, stack))
                .toList();
    }

    private static List<ByteString> seeds(ClusterState state) {
        return Lookup.cluster(state).getStackKeySeedsList();
    }

    private static boolean needsOldKey(ClusterState state, String stack, Collection<String> used) {
        return of(state, stack).stream().skip(1).anyMatch(key -> used.contains(key.publicKey()));
    }

    /** The first call makes the cluster's seed. */
    public GetStackKeyResponse get(GetStackKeyRequest request) {
        String stack = request.getName();
        StackCheck.namespace(stack);
        if (Names.problemOfSecret(stack + "_x").isPresent()) {
            throw ControlFailure.invalid("invalid stack name: \"" + stack + "\"");
        }
        var response = GetStackKeyResponse.newBuilder();
        if (seeds(transactions.read()).isEmpty()) {
            transactions.commit(
                    "CreateStackKeys", (state, changes) -> seeds(state).isEmpty() ? addSeed(state, changes) : changes);
            response.addWarnings("The cluster has just made the keys of its stacks. Earlier backups do not have them.");
        }
        var state = transactions.read();
        if (needsOldKey(state, stack, EncryptedStacks.usedKeys(state).getOrDefault(stack, List.of()))) {
            response.addWarnings(
                    "The last deploy of " + stack + " had files that are encrypted only for an older key.");
        }
        return response.setPublicKey(of(state, stack).getFirst().publicKey())
                .addAllWarnings(checks.problems(state))
                .build();
    }

    public RotateStackKeysResponse rotate() {
        transactions.commit("RotateStackKeys", this::addSeed);
        var state = transactions.read();
        var response = RotateStackKeysResponse.newBuilder();
        EncryptedStacks.usedKeys(state)
                .keySet()
                .forEach(stack -> response.putPublicKeys(
                        stack, of(state, stack).getFirst().publicKey()));
        return response.build();
    }

    private ChangeSetBuilder addSeed(ClusterState state, ChangeSetBuilder changes) {
        if (seeds(state).size() >= MAX_SEEDS) {
            throw ControlFailure.exhausted(
                    "a stack has at most " + MAX_SEEDS + " keys: first run `muster stack key --retire`");
        }
        var seed = new byte[AgeKey.BYTES];
        random.nextBytes(seed);
        return changes.update(Lookup.cluster(state).toBuilder()
                .addStackKeySeeds(ByteString.copyFrom(seed))
                .build());
    }

    public RetireStackKeysResponse retire(RetireStackKeysRequest request) {
        transactions.commit("RetireStackKeys", (state, changes) -> {
            if (seeds(state).size() < 2) {
                throw ControlFailure.precondition(
                        "there are no old keys to retire: `muster stack key --rotate` makes new ones");
            }
            var behind = EncryptedStacks.usedKeys(state).entrySet().stream()
                    .filter(stack -> needsOldKey(state, stack.getKey(), stack.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (!behind.isEmpty() && !request.getForce()) {
                throw ControlFailure.precondition(
                        "the last deploy of " + Words.few(behind)
                                + " had files that only an old key opens: encrypt them for the new key and deploy them, or use --force");
            }
            return changes.update(Lookup.cluster(state).toBuilder()
                    .clearStackKeySeeds()
                    .addStackKeySeeds(seeds(state).getLast())
                    .build());
        });
        return RetireStackKeysResponse.getDefaultInstance();
    }

    /** The caller gets the content only after the audit log has recorded that. */
    public DecryptFileResponse decrypt(DecryptFileRequest request) {
        StackCheck.namespace(request.getName());
        try {
            var response = sops.decrypt(transactions.read(), request);
            if (!response.getPublicKey().isEmpty()) {
                transactions.note(AuditEntry.newBuilder()
                        .setAction("DecryptFile")
                        .setCategory(AuditEntry.Category.READ)
                        .addSubjects(AuditSubject.newBuilder()
                                .setType(ObjectType.STACK.word())
                                .setName(request.getName()))
                        .setDetail(AuditText.shortened(request.getPath()))
                        .build());
            }
            return response;
        } catch (IOException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** For a stack that is read on this manager, so that the contents go only into its deploy. */
    public Decryption decryption(String stack) {
        return new Decryption(request -> {
            if (stack.isEmpty()) {
                throw new IOException("it is encrypted, and its key depends on the stack's name: enter that first");
            }
            return sops.decrypt(transactions.read(), request.setName(stack).build());
        });
    }
}
