/**
 * An empty cluster goes into production by the browser alone. Each step builds on those before it, and checks its
 * result from outside the cluster.
 */
import "./console/editor.js";
import "./console/stack.js";
import "./console/https.js";
import "./console/backups.js";
import "./console/job.js";
import "./console/notifications.js";
import "./console/unchanged.js";
import "./console/canary.js";
import "./console/restore.js";
import "./console/charts.js";
