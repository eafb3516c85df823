package dev.muster.api.service;

import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Generates names for services that have none: an adjective and the surname of a pioneer of computing. Pure. */
public final class GeneratedNames {
    private static final List<String> ADJECTIVES = words("""
            agile amber brave bright calm candid cheerful clever cosy curious daring eager earnest fair fearless
            gentle glad golden graceful hardy honest jolly keen kind lively lucid mellow merry mindful neat
            nimble patient plucky polite proud quick quiet rapid serene sincere steady sunny swift tidy upbeat
            vivid warm wise witty zesty
            """);
    private static final List<String> SURNAMES = words("""
            allen babbage backus bartik boole church codd dijkstra easley engelbart erlang floyd goldberg
            hamilton hamming hoare hopper huffman johnson kay keller kernighan kleene knuth lamarr lamport
            liskov lovelace mccarthy meyer milner naur neumann noether perlman postel ritchie shannon spence
            stroustrup tarjan thompson turing vaughan wilkes wilkinson wing wirth yao zuse
            """);

    /** There are a few thousand names. If this many in a row are taken, most names are. */
    private static final int ATTEMPTS = 10;

    private GeneratedNames() {}

    /** Returns a name that is not taken. If free names are hard to find, a number is appended. */
    public static String free(Predicate<String> taken, RandomGenerator random) {
        for (var attempt = 1; attempt < ATTEMPTS; attempt++) {
            var name = generate(random);
            if (!taken.test(name)) {
                return name;
            }
        }
        var name = generate(random);
        var number = 2;
        while (taken.test(name + number)) {
            number++;
        }
        return name + number;
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    private static String generate(RandomGenerator random) {
        return ADJECTIVES.get(random.nextInt(ADJECTIVES.size())) + "_" + SURNAMES.get(random.nextInt(SURNAMES.size()));
    }
}
