/**
 * Charts of traffic and usage over time, with marks for what was changed. The browser draws them ({@code charts.js})
 * from the values of their legends. Start at {@link dev.muster.manager.dashboard.view.chart.ChartPanel}.
 */
@NullMarked
package dev.muster.manager.dashboard.view.chart;

import org.jspecify.annotations.NullMarked;
