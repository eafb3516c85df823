package dev.muster.manager.state;

import dev.muster.api.Kind;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Optional;

/** Why the reducer left a change set out. The same on every manager. */
public sealed interface Rejection {
    /** A human-readable description of the problem. */
    String message();

    /** The object that somebody else has written in between, if that is the reason. Trying again is then likely to succeed. */
    default Optional<ObjectKey> conflict() {
        return switch (this) {
            case VersionConflict conflict -> Optional.of(conflict.key());
            case RequirementFailed failed -> Optional.of(failed.key());
            default -> Optional.empty();
        };
    }

    /** The object was written since it was read: read again and decide again. */
    record VersionConflict(ObjectKey key, long read, long stored) implements Rejection {
        @Override
        public String message() {
            return "update out of sequence: " + key + " was read at version " + read + " and is at " + stored;
        }
    }

    /** There is an object with this id. */
    record AlreadyExists(ObjectKey key) implements Rejection {
        @Override
        public String message() {
            return key + " already exists";
        }
    }

    /** Another object of the kind has the name, compared without regard to case. */
    record NameTaken(Kind kind, String name, String byId) implements Rejection {
        @Override
        public String message() {
            return "name conflicts with an existing object: " + ObjectKey.word(kind) + " " + name + " is " + byId;
        }
    }

    /** The object to update or delete does not exist. */
    record Missing(ObjectKey key) implements Rejection {
        @Override
        public String message() {
            return key + " not found";
        }
    }

    /** An object would refer to something that does not exist or is being removed. */
    record MissingReference(ObjectKey from, ObjectKey to) implements Rejection {
        @Override
        public String message() {
            return from + " refers to " + to + ", which does not exist or is being removed";
        }
    }

    /** The object to delete is still referred to by another one. */
    record InUse(ObjectKey key, ObjectKey by) implements Rejection {
        @Override
        public String message() {
            return key + " is in use by " + by;
        }
    }

    /** Something the change set relies on is not as it was read. */
    record RequirementFailed(ObjectKey key, String problem) implements Rejection {
        @Override
        public String message() {
            return "the change relied on " + key + ", which " + problem;
        }
    }

    /** The change set was proposed by a leadership that is over, or in a cluster that was replaced by force. */
    record StaleFence(long epoch, long term, long currentEpoch, long entryTerm) implements Rejection {
        @Override
        public String message() {
            return "proposed in epoch " + epoch + " term " + term + ", but committed in epoch " + currentEpoch
                    + " term " + entryTerm;
        }
    }

    /** The change breaks a rule that no state may break, such as a task going backwards. */
    record Illegal(ObjectKey key, String rule) implements Rejection {
        @Override
        public String message() {
            return key + ": " + rule;
        }
    }
}
