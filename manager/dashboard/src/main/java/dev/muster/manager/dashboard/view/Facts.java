package dev.muster.manager.dashboard.view;

import java.util.ArrayList;
import java.util.List;

/** Builds a list of names and values, without those that have no value. One thread. */
public final class Facts {
    public record Fact(String name, String value) {}

    private final List<Fact> facts = new ArrayList<>();

    public Facts add(String name, String value) {
        if (!value.isBlank()) {
            facts.add(new Fact(name, value));
        }
        return this;
    }

    public List<Fact> list() {
        return List.copyOf(facts);
    }
}
