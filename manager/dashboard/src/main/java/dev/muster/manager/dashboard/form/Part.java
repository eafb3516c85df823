package dev.muster.manager.dashboard.form;

/** A part of a spec that the form can change. */
sealed interface Part permits Setting, Table, NewestImage {
    /** Takes its fields from those that were sent. */
    void apply(Edit edit);
}
