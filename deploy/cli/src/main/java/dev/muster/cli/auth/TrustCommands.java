package dev.muster.cli.auth;

import dev.muster.api.ListTrustRulesRequest;
import dev.muster.api.RemoveTrustRuleRequest;
import dev.muster.api.SetTrustRuleRequest;
import dev.muster.api.TrustedKey;
import dev.muster.api.call.TrustCalls;
import dev.muster.api.image.SigningKeys;
import dev.muster.api.text.FileText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** The commands of {@code muster registry} that say which images must be signed. */
final class TrustCommands {
    private static final Listing LISTING = Listing.columns("Pattern", "Keys", "Services");

    private TrustCommands() {}

    static Command trust() {
        return Command.of(
                "trust",
                "[OPTIONS] [PATTERN]",
                "Require cosign signatures for matching images, or list the rules",
                () -> new Flags()
                        .format()
                        .list("key", "File with a public key, or - for standard input; replaces the rule's keys")
                        .quiet("Show patterns only"),
                TrustCommands::listOrSet);
    }

    static Command untrust() {
        return Command.of(
                "untrust",
                "PATTERN [PATTERN...]",
                "Remove trust rules, so that their images need no signature",
                Flags::none,
                invocation -> EachOf.run(
                        invocation,
                        pattern -> invocation.print(invocation
                                .call(
                                        TrustCalls.remove(),
                                        RemoveTrustRuleRequest.newBuilder()
                                                .setName(pattern)
                                                .build())
                                .getPattern())));
    }

    private static void listOrSet(Invocation invocation) {
        if (invocation.operands().isEmpty() && invocation.list("key").isEmpty()) {
            list(invocation);
            return;
        }
        if (invocation.operands().isEmpty() || invocation.list("key").isEmpty()) {
            throw new CommandFailure("a rule needs both a pattern and --key cosign.pub. To list the rules, omit both");
        }
        if (invocation.arguments().hasAny("format", "quiet")) {
            throw new CommandFailure("--format and --quiet are only for listing the rules");
        }
        var request = SetTrustRuleRequest.newBuilder().setName(invocation.first());
        for (var file : invocation.list("key")) {
            keys(invocation, file).forEach(key -> request.addKeys(SigningKeys.pem(key)));
        }
        var response = invocation.call(TrustCalls.set(), request.build());
        var rule = response.getRule();
        invocation.print("Images of " + rule.getPattern() + " must be signed with "
                + (rule.getKeysCount() == 1 ? "the key " : "one of the keys ")
                + SigningKeys.shortIds(rule.getKeysList()) + ".");
        invocation.print(
                response.getServicesCount() == 0
                        ? "No service uses a matching image."
                        : "These services keep running, and are checked when their image changes: "
                                + String.join(", ", response.getServicesList()));
        response.getWarningsList().forEach(invocation::warn);
    }

    /** Only what was read as a public key leaves this host. */
    private static List<TrustedKey> keys(Invocation invocation, String file) {
        if (file.contains("-----")) {
            throw new CommandFailure("--key takes the name of a file, or - to read the key from standard input");
        }
        var console = invocation.console();
        try (var in = file.equals("-")
                ? console.in()
                : Files.newInputStream(console.directory().resolve(file))) {
            return SigningKeys.parse(FileText.decode(in.readNBytes(SigningKeys.MAX_FILE_BYTES + 1)));
        } catch (NoSuchFileException e) {
            throw new CommandFailure("--key " + file + ": no such file");
        } catch (IOException e) {
            throw new CommandFailure("--key " + file + " cannot be read: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("--key " + file + ": " + e.getMessage() + ". Nothing was sent");
        }
    }

    private static void list(Invocation invocation) {
        var found = invocation.call(TrustCalls.list(), ListTrustRulesRequest.getDefaultInstance());
        found.getWarningsList().forEach(invocation::warn);
        LISTING.list(
                invocation,
                "",
                found.getEntriesList(),
                entry -> entry.getRule().getPattern(),
                entry -> Row.of(
                        "Pattern", entry.getRule().getPattern(),
                        "Keys", SigningKeys.shortIds(entry.getRule().getKeysList()),
                        "Services", String.join(", ", entry.getServicesList())));
    }
}
