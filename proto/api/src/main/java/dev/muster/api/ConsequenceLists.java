package dev.muster.api;

import dev.muster.api.text.ShownText;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Selects and rewrites the consequences of a change for those who show them. Pure. */
public final class ConsequenceLists {
    private ConsequenceLists() {}

    public static List<String> lossTexts(List<Consequence> all) {
        return all.stream()
                .filter(Consequence::getLoss)
                .map(Consequence::getText)
                .toList();
    }

    /** For a plan, which says in its own way which tasks restart, start and stop. Warnings about tasks stay. */
    public static List<Consequence> withoutTaskCounts(List<Consequence> all) {
        return all.stream()
                .filter(one -> one.getType() != Consequence.Type.TASKS || one.getLoss())
                .toList();
    }

    /** For a caller that says this part in its own way. */
    public static List<Consequence> without(Consequence.Type type, List<Consequence> all) {
        return all.stream().filter(one -> one.getType() != type).toList();
    }

    /** Those for which a request that accepts these names is refused. */
    public static List<Consequence> refused(List<Consequence> all, List<String> accepted) {
        return all.stream()
                .filter(one -> !one.getAccept().isEmpty() && !accepted.contains(one.getAccept()))
                .toList();
    }

    /** The names that a request has to accept. */
    public static List<String> toAccept(List<Consequence> all) {
        return all.stream()
                .map(Consequence::getAccept)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The text, and then the advice if there is one. Without the last full stop. */
    public static String withAdvice(Consequence one) {
        return one.getText() + (one.getAdvice().isEmpty() ? "" : ". " + one.getAdvice());
    }

    /** A line for each of the refused ones, and a last line with the outcome and the way forward. */
    public static String refusal(List<Consequence> refused, String outcome, String way) {
        return refused.stream()
                        .map(one -> ShownText.line(withAdvice(one)) + ".\n")
                        .collect(Collectors.joining()) + outcome + ". To go ahead anyway, " + ShownText.line(way);
    }

    /** The way forward for a user of {@code muster}. */
    public static String byOptions(List<Consequence> refused) {
        return toAccept(refused).stream()
                .map(name -> name.matches("[\\w@%+=:,./-]+") ? name : "'" + name.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" --accept ", "add --accept ", ""));
    }

    /** A host name or a path may come from an encrypted file, so the texts need the same care as warnings. */
    public static ApplyStackResponse hiding(UnaryOperator<String> hidden, ApplyStackResponse response) {
        var shown = response.toBuilder()
                .clearWarnings()
                .addAllWarnings(response.getWarningsList().stream().map(hidden).toList());
        shown.getConsequencesBuilderList()
                .forEach(one -> one.setText(hidden.apply(one.getText()))
                        .setObject(hidden.apply(one.getObject()))
                        .setMount(hidden.apply(one.getMount()))
                        .setAccept(hidden.apply(one.getAccept()))
                        .setAdvice(hidden.apply(one.getAdvice())));
        return shown.build();
    }
}
