package dev.muster.stack.document;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects problems, in the order found. Confined to one reading; keeps at most {@value #MAX}. */
public final class Problems {

    /** More than this helps nobody, and a hostile file could produce millions. */
    private static final int MAX = 50;

    /** Remarks are limited too: this is enough for a file with many thousand variables. */
    private static final int MAX_REMARKS = 10_000;

    private final List<Problem> found = new ArrayList<>();
    private final Map<Position, String> remarks = new HashMap<>();

    private final Map<Position, Problem> ifUsed = new HashMap<>();

    public void add(Position at, String message) {
        add(at, message, "");
    }

    public void add(Position at, String message, String hint) {
        add(new Problem(at, message, hint));
    }

    public void add(Position at, String message, String hint, Problem.Missing missing) {
        add(new Problem(at, message, hint, Optional.of(missing)));
    }

    public void add(Problem problem) {
        if (found.size() < MAX) {
            found.add(new Problem(
                    problem.at(), problem.message(), explained(problem.at(), problem.hint()), problem.missing()));
        }
    }

    /** Adds that a file could not be read, with a message that gives the reason. */
    public void addUnread(Position at, String message, String path, IOException failure) {
        if (failure instanceof NoSuchFileException) {
            add(at, message, "", new Problem.MissingFile(path));
        } else {
            add(at, message);
        }
    }

    /**
     * Notes something unusual about a place, or about a whole line if the column is 0. A remark is not a problem by
     * itself. If a problem is found there later, its hint ends with this text.
     */
    public void remark(Position at, String text) {
        if (remarks.size() < MAX_REMARKS) {
            remarks.merge(at, text, (earlier, later) -> earlier.contains(later) ? earlier : earlier + ", " + later);
        }
    }

    /** Notes a problem that counts only if no later file replaces its value, and no profile leaves it out. */
    public void addIfUsed(Problem problem) {
        if (ifUsed.size() < MAX_REMARKS) {
            ifUsed.putIfAbsent(problem.at(), problem);
        }
    }

    /** Adds those of {@link #addIfUsed} whose places are part of the value. */
    public void use(Value value) {
        Optional.ofNullable(ifUsed.remove(value.at())).ifPresent(this::add);
        switch (value) {
            case Value.Mapping mapping -> mapping.fields().values().forEach(field -> use(field.value()));
            case Value.Sequence sequence -> sequence.items().forEach(this::use);
            case Value.Scalar _ -> {}
        }
    }

    private String explained(Position at, String hint) {
        List<String> parts = new ArrayList<>(hint.isEmpty() ? List.of() : List.of(hint));
        for (Position place : List.of(at, new Position(at.file(), at.line(), 0))) {
            String remark = remarks.get(place);
            if (remark != null) {
                parts.add(remark);
            }
        }
        return String.join("; ", parts);
    }

    public boolean none() {
        return found.isEmpty();
    }

    public List<Problem> all() {
        return List.copyOf(found);
    }
}
