package dev.muster.api.gotemplate;

/** The value of one of the {@link Fields} that is not set. It is false, and equal to null. */
public enum Nil {
    /** A pointer to nothing. */
    POINTER,
    /** What a map gives for a key that it does not have. */
    NO_VALUE
}
