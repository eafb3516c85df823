package dev.muster.cli.stack;

import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.RetireStackKeysRequest;
import dev.muster.api.RotateStackKeysRequest;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.stack.Decryption;
import java.io.IOException;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code stack key}, and the decryption of a stack's files by a manager. */
final class StackKey {
    private StackKey() {}

    static Flags flags() {
        return new Flags()
                .bool("rotate", "Give all stacks new keys; the old keys keep working")
                .bool("retire", "Delete the old keys of all stacks")
                .bool("force", "With --retire: also if a stack's last deploy needed an old key");
    }

    static void run(Invocation invocation) {
        if (invocation.is("force") && !invocation.is("retire")) {
            throw new CommandFailure("--force needs --retire");
        }
        if (Stream.of(
                                invocation.is("rotate"),
                                invocation.is("retire"),
                                !invocation.operands().isEmpty())
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new CommandFailure(
                    "specify one of these: a stack, --rotate or --retire. The two flags act on all stacks");
        }
        if (invocation.is("rotate")) {
            var keys = invocation.call(StackKeyCalls.rotate(), RotateStackKeysRequest.getDefaultInstance());
            new TreeMap<>(keys.getPublicKeysMap()).forEach((stack, key) -> invocation.print(stack + " " + key));
            invocation.warn(
                    "All stacks have new keys, which earlier backups do not have. Encrypt their files for the new keys and deploy them."
                            + " Then run `muster stack key --retire`.");
        } else if (invocation.is("retire")) {
            invocation.call(
                    StackKeyCalls.retire(),
                    RetireStackKeysRequest.newBuilder()
                            .setForce(invocation.is("force"))
                            .build());
            invocation.print("The old keys are deleted");
        } else {
            var key = invocation.call(
                    StackKeyCalls.get(),
                    GetStackKeyRequest.newBuilder()
                            .setName(StackDeploy.checkedName(invocation.first()))
                            .build());
            key.getWarningsList().forEach(invocation::warn);
            invocation.print(key.getPublicKey());
        }
    }

    /** A refusal of one file is a problem of that file. Any other failure ends the command. */
    static Decryption decryption(Invocation invocation, String stack) {
        return new Decryption(request -> {
            try {
                return invocation.call(
                        StackKeyCalls.decrypt(), request.setName(stack).build());
            } catch (DaemonFailure failure) {
                if (failure.code().equals("invalid_argument")) {
                    throw new IOException(failure.daemonMessage(), failure);
                }
                throw new CommandFailure("could not decrypt " + request.getPath() + ": " + failure.getMessage());
            }
        });
    }
}
