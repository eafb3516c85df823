/**
 * Pure rules about services, which the loops and the control API share: where tasks may run ({@code placement}), which
 * tasks a change makes outdated ({@code revision}), which services wait for others ({@code dependency}), and when jobs
 * run ({@code schedule}).
 */
@NullMarked
package dev.muster.manager.service;

import org.jspecify.annotations.NullMarked;
