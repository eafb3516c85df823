package dev.muster.api;

import java.util.List;
import java.util.function.UnaryOperator;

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

    /** A host name or a path may come from an encrypted file, so the texts need the same care as warnings. */
    public static ApplyStackResponse hiding(UnaryOperator<String> hidden, ApplyStackResponse response) {
        var shown = response.toBuilder()
                .clearWarnings()
                .addAllWarnings(response.getWarningsList().stream().map(hidden).toList());
        shown.getConsequencesBuilderList()
                .forEach(one -> one.setText(hidden.apply(one.getText()))
                        .setObject(hidden.apply(one.getObject()))
                        .setMount(hidden.apply(one.getMount())));
        return shown.build();
    }
}
