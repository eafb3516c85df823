package dev.muster.manager.control.service;

import dev.muster.api.TrustRule;
import dev.muster.manager.control.service.ImageResolver.Resolution;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The latest answers of registries. A form asks for its plan after each edit, and registries limit their requests. Only
 * previews take an answer from here: a change asks again, and its answer replaces the old one. Any thread.
 */
public final class RecentLookups {
    /** Short, because a user who is told that an image is missing pushes it and tries again. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private static final int MAX_ENTRIES = 64;

    private record Answer(Resolution resolution, Instant at) {}

    private final SequencedMap<List<String>, Answer> answers = new LinkedHashMap<>();
    private final InstantSource clock;

    public RecentLookups(InstantSource clock) {
        this.clock = clock;
    }

    /** @param reuses whether a recent answer is taken instead of asking */
    ImageResolver around(ImageResolver resolver, boolean reuses) {
        return new ImageResolver() {
            @Override
            public Resolution resolve(String image, String registryAuth) {
                var key = List.of(image, registryAuth);
                var recent = recent(key);
                return reuses && recent.isPresent() ? recent.get() : note(key, resolver.resolve(image, registryAuth));
            }

            @Override
            public Optional<String> localId(String image) {
                return resolver.localId(image);
            }

            @Override
            public Optional<Shared> shared(String image) {
                return resolver.shared(image);
            }

            @Override
            public Optional<TrustRule> trustRule(String image) {
                return resolver.trustRule(image);
            }
        };
    }

    private synchronized Optional<Resolution> recent(List<String> key) {
        Instant now = clock.instant();
        answers.values()
                .removeIf(answer -> Duration.between(answer.at(), now).abs().compareTo(MAX_AGE) > 0);
        return Optional.ofNullable(answers.get(key)).map(Answer::resolution);
    }

    private synchronized Resolution note(List<String> key, Resolution resolution) {
        answers.putLast(key, new Answer(resolution, clock.instant()));
        if (answers.size() > MAX_ENTRIES) {
            answers.pollFirstEntry();
        }
        return resolution;
    }
}
