package dev.muster.manager.dashboard.view;

/**
 * The summary at the top of a page: one sentence, and an explanation.
 *
 * @param mark the worst state on the page
 * @param title a short form, for the browser's tab
 */
public record Summary(Mark mark, String sentence, String more, String title) {}
